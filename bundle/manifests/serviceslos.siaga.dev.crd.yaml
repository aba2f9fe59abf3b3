---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "serviceslos.siaga.dev"
spec:
  group: "siaga.dev"
  names:
    kind: "ServiceSLO"
    categories:
    - "siaga"
    plural: "serviceslos"
    shortNames:
    - "slo"
    singular: "serviceslo"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.service"
      name: "Service"
      priority: 0
      type: "string"
    - jsonPath: ".spec.scope"
      name: "Scope"
      priority: 0
      type: "string"
    - jsonPath: ".spec.objective"
      name: "Objective"
      priority: 0
      type: "number"
    - jsonPath: ".status.budget.remainingRatio"
      name: "Budget"
      priority: 0
      type: "number"
    - jsonPath: ".status.conditions[?(@.type==\"Burning\")].status"
      name: "Burning"
      priority: 0
      type: "string"
    - jsonPath: ".status.firing.severity"
      name: "Severity"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"ReleaseAllowed\")].status"
      name: "Release"
      priority: 0
      type: "string"
    - jsonPath: ".status.firing.tier"
      name: "Tier"
      priority: 1
      type: "string"
    - jsonPath: ".status.exhaustedIn"
      name: "Exhausted"
      priority: 1
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Evaluated\")].reason"
      name: "Evaluated"
      priority: 1
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "What is promised of a service: an objective with its error budget,\
          \ or a limit that a gauge must not reach. The same manifest is applied in\
          \ every city."
        properties:
          spec:
            description: "What is measured, how good it must be over which period,\
              \ and how fast the budget may burn before somebody is called. Durations\
              \ are text such as 5m or 720h."
            properties:
              blindAfter:
                default: "10m"
                description: "How long nothing may be known of the service before\
                  \ an Incident is declared: because Prometheus doesn't answer, because\
                  \ the query is wrong, or because there are no such series. A service\
                  \ without traffic is known to have none."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              canary:
                description: "Which requests go to a canary: CanaryHealthy compares\
                  \ them with this city's others."
                properties:
                  label:
                    description: "A label of each series that the indicator counts,\
                      \ such as role."
                    maxLength: 64
                    minLength: 1
                    pattern: "^[a-zA-Z_][a-zA-Z0-9_]*$"
                    type: "string"
                  minimumRequests:
                    default: 300
                    description: "The canary and the others need so many requests\
                      \ each before CanaryHealthy can be True: 300 without a failure\
                      \ rule out that one in a hundred fails."
                    maximum: 1.0E9
                    minimum: 1.0
                    type: "integer"
                  value:
                    description: "Its value for the canary, such as canary. All other\
                      \ series are the others."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[!-~]([ -~]*[!-~])?$"
                    type: "string"
                required:
                - "label"
                - "value"
                type: "object"
                x-kubernetes-validations:
                - message: "canary.label must be a label that distinguishes the canary's\
                    \ series from the others, such as role or version"
                  rule: "!self.label.startsWith('__') && !(self.label in ['le', 'quantile'])"
              evaluateEvery:
                default: "30s"
                description: "How often short windows are measured. Long ones are\
                  \ measured less often."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              indicator:
                description: "What is measured: one of ratio, latency, probe, saturation\
                  \ and queries."
                properties:
                  latency:
                    description: "Requests answered within a time, from a histogram."
                    properties:
                      buckets:
                        default: "Classic"
                        description: "Classic: buckets with fixed boundaries. Native:\
                          \ Prometheus' native histograms, where any threshold works."
                        pattern: "^(Classic|Native)$"
                        type: "string"
                      histogram:
                        description: "Name of the histogram without _bucket, such\
                          \ as http_request_duration_seconds or istio_request_duration_milliseconds."
                        maxLength: 200
                        minLength: 1
                        pattern: "^[a-zA-Z_:][a-zA-Z0-9_:]*$"
                        type: "string"
                      matchers:
                        description: "Label matchers without braces, such as job=\"\
                          api\"."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                      threshold:
                        description: "Requests that took at most so long are good,\
                          \ such as 300ms or 0.268435456s. For a classic histogram\
                          \ it must be one of its bucket boundaries."
                        maxLength: 16
                        minLength: 2
                        pattern: "^([0-9]+h)?([0-9]+m)?([0-9]+([.][0-9]{1,9})?s)?([0-9]+([.][0-9]{1,6})?ms)?([0-9]+us)?$"
                        type: "string"
                      unit:
                        description: "What the histogram counts in. Left out: what\
                          \ its name ends with, such as _milliseconds or _ms, else\
                          \ seconds."
                        pattern: "^(Seconds|Milliseconds|Microseconds|Nanoseconds)$"
                        type: "string"
                    required:
                    - "histogram"
                    - "threshold"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "indicator.latency.threshold must be more than zero;\
                        \ 300ms is usual"
                      rule: "(self.threshold.endsWith('d') ? timestamp(int(self.threshold.replace('d',\
                        \ '')) * 86400) - timestamp(0) : duration(self.threshold))\
                        \ > duration('0s')"
                  probe:
                    description: "A gauge that is 1 when all is well and 0 otherwise:\
                      \ each sample is an event."
                    properties:
                      selector:
                        description: "Selector of the gauge, such as up{job=\"api\"\
                          } or probe_success{job=\"api\"}."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                    required:
                    - "selector"
                    type: "object"
                  queries:
                    description: "Two queries of your own, for what no other kind\
                      \ can express."
                    properties:
                      bad:
                        description: "PromQL of the bad events. Siaga replaces {{.window}}\
                          \ with the length of each window, and sums the resulting\
                          \ series. No series means no bad event, as long as total\
                          \ has some."
                        maxLength: 4096
                        minLength: 1
                        type: "string"
                      perSecond:
                        description: "true if both queries give events per second,\
                          \ as rate does. Left out: they give the number of events\
                          \ in the window, as increase does."
                        type: "boolean"
                      total:
                        description: "PromQL of all events, with {{.window}} as in\
                          \ bad."
                        maxLength: 4096
                        minLength: 1
                        type: "string"
                    required:
                    - "bad"
                    - "total"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "indicator.queries.bad must contain {{.window}}, as\
                        \ in sum(increase(errors_total[{{.window}}]))"
                      rule: "self.bad.contains('{{.window}}')"
                  ratio:
                    description: "Bad or good events of all events, each a counter."
                    properties:
                      bad:
                        description: "Selector of the counters of bad events, such\
                          \ as http_requests_total{job=\"api\",code=~\"5..\"}. No\
                          \ series means no bad event, as long as total has some."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                      good:
                        description: "Selector of the counters of good events."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                      total:
                        description: "Selector of the counters of all events."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                    required:
                    - "total"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "indicator.ratio must have either bad or good, not\
                        \ both"
                      rule: "has(self.bad) != has(self.good)"
                  saturation:
                    description: "A gauge against a limit, with the time predicted\
                      \ until it is reached."
                    properties:
                      gauge:
                        description: "PromQL of one value, such as sum(rate(http_requests_total{job=\"\
                          api\"}[5m])) or sum(pg_database_size_bytes)."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                      levels:
                        description: "When somebody is called, most urgent first.\
                          \ Left out: SEV2 at the limit, SEV3 when it is predicted\
                          \ within an hour."
                        items:
                          properties:
                            name:
                              description: "Name of the level."
                              maxLength: 32
                              minLength: 1
                              pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                              type: "string"
                            ratio:
                              description: "Fires at this share of the limit, such\
                                \ as 0.8."
                              type: "number"
                              x-kubernetes-validations:
                              - message: "ratio is a share of the limit: 0.8, not\
                                  \ 80"
                                rule: "self < 10.0"
                            reachedWithin:
                              description: "Fires when the limit is predicted to be\
                                \ reached within this time."
                              maxLength: 16
                              minLength: 2
                              pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                              type: "string"
                            resolveWithin:
                              description: "Within what time it must be settled. Left\
                                \ out: what is usual for the severity."
                              maxLength: 16
                              minLength: 2
                              pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                              type: "string"
                            respondWithin:
                              description: "Within what time somebody must answer.\
                                \ Left out: what is usual for the severity."
                              maxLength: 16
                              minLength: 2
                              pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                              type: "string"
                            severity:
                              description: "SEV1 (most urgent) to SEV4, or Report:\
                                \ shown and no more."
                              pattern: "^(SEV1|SEV2|SEV3|SEV4|Report)$"
                              type: "string"
                          required:
                          - "name"
                          - "severity"
                          type: "object"
                          x-kubernetes-validations:
                          - message: "each of indicator.saturation.levels must have\
                              \ either ratio or reachedWithin, not both"
                            rule: "has(self.ratio) != has(self.reachedWithin)"
                          - message: "ratio must be more than zero: 1 is the limit\
                              \ itself"
                            rule: "!has(self.ratio) || self.ratio > 0.0"
                        maxItems: 8
                        minItems: 1
                        type: "array"
                      limit:
                        description: "The limit, in the gauge's unit."
                        type: "number"
                      limitQuery:
                        description: "PromQL of one value: the limit, where it is\
                          \ measured."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                      trend:
                        default: "1h"
                        description: "How far back the slope is taken that the prediction\
                          \ follows."
                        maxLength: 16
                        minLength: 2
                        pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                        type: "string"
                    required:
                    - "gauge"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "indicator.saturation must have either limit or limitQuery,\
                        \ not both"
                      rule: "has(self.limit) != has(self.limitQuery)"
                    - message: "indicator.saturation.limit must be more than zero"
                      rule: "!has(self.limit) || self.limit > 0.0"
                    - message: "indicator.saturation.trend must be at least 1m: a\
                        \ shorter slope is noise; 1h is usual"
                      rule: "(self.trend.endsWith('d') ? timestamp(int(self.trend.replace('d',\
                        \ '')) * 86400) - timestamp(0) : duration(self.trend)) >=\
                        \ duration('1m')"
                    - message: "indicator.saturation.levels names a level twice: give\
                        \ each a name of its own"
                      rule: "!has(self.levels) || self.levels.all(l, self.levels.exists_one(m,\
                        \ m.name == l.name))"
                type: "object"
                x-kubernetes-validations:
                - message: "indicator must have exactly one of ratio, latency, probe,\
                    \ saturation and queries"
                  rule: "(has(self.ratio) ? 1 : 0) + (has(self.latency) ? 1 : 0) +\
                    \ (has(self.probe) ? 1 : 0) + (has(self.saturation) ? 1 : 0) +\
                    \ (has(self.queries) ? 1 : 0) == 1"
              maintenance:
                description: "Announced maintenances: what happens in them counts\
                  \ neither as good nor as bad, and nobody is called."
                items:
                  properties:
                    end:
                      description: "When it ends (RFC 3339)."
                      maxLength: 35
                      minLength: 20
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      type: "string"
                    reason:
                      description: "What is done, for humans."
                      maxLength: 200
                      type: "string"
                    start:
                      description: "When it starts (RFC 3339), such as 2026-11-22T01:00:00+07:00."
                      maxLength: 35
                      minLength: 20
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      type: "string"
                  required:
                  - "end"
                  - "start"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "maintenance must end after it starts"
                    rule: "timestamp(self.start) < timestamp(self.end)"
                maxItems: 16
                type: "array"
              objective:
                description: "How many percent of the events must be good, such as\
                  \ 99.95. Left out for a saturation, which has a limit instead."
                type: "number"
                x-kubernetes-validations:
                - message: "objective is in percent: 99.9, not 0.999"
                  rule: "self <= 0.0 || self > 1.0"
              prometheus:
                description: "Where this city's Prometheus is."
                properties:
                  basicSecret:
                    description: "Name of a Secret in the same namespace with the\
                      \ keys username and password for basic authentication."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  bearerSecret:
                    description: "Name of a Secret in the same namespace whose key\
                      \ token holds a bearer token."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  caSecret:
                    description: "Name of a Secret in the same namespace whose key\
                      \ ca.crt holds the certificate authority of the urls."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  headers:
                    additionalProperties:
                      maxLength: 253
                      pattern: "^[!-~]([ -~]*[!-~])?$"
                      type: "string"
                    description: "What each request carries besides, such as X-Scope-OrgID:\
                      \ orders for a tenant of Mimir. No credentials: those come from\
                      \ bearerSecret or basicSecret."
                    maxProperties: 8
                    type: "object"
                  urls:
                    description: "Where it answers, such as http://prometheus.monitoring.svc:9090.\
                      \ Several are replicas: the next is asked when one can't answer."
                    items:
                      maxLength: 253
                      minLength: 8
                      pattern: "^https?://[A-Za-z0-9.:_\\[\\]-]+(/[A-Za-z0-9._~:/-]*)?$"
                      type: "string"
                    maxItems: 5
                    minItems: 1
                    type: "array"
                required:
                - "urls"
                type: "object"
                x-kubernetes-validations:
                - message: "prometheus has both bearerSecret and basicSecret: remove\
                    \ one"
                  rule: "!has(self.bearerSecret) || !has(self.basicSecret)"
                - message: "prometheus.headers has a key that is no name of a header,\
                    \ such as X-Scope-OrgID"
                  rule: "!has(self.headers) || self.headers.all(k, k.size() <= 64\
                    \ && k.matches('^[A-Za-z0-9][A-Za-z0-9-]*$'))"
                - message: "prometheus.headers must hold no credentials: put a token,\
                    \ or a username and a password, into a Secret, and name it as\
                    \ bearerSecret or basicSecret"
                  rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(proxy-)?authorization$|cookie|token|secret|passw|credential|api-?key|access-?key|private-?key'))"
                - message: "prometheus.headers has a key that each request sets by\
                    \ itself, such as Host: remove it"
                  rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(host|te|trailer|upgrade|expect|connection|keep-alive|transfer-encoding|accept|accept-encoding|content-.*|proxy-.*)$'))"
                - message: "prometheus.caSecret is set but not every url is https:\
                    \ change the urls, or remove caSecret"
                  rule: "!has(self.caSecret) || self.urls.all(u, u.startsWith('https:'))"
              recording:
                default: "None"
                description: "PrometheusRule: recording rules for the Prometheus Operator\
                  \ are kept in a PrometheusRule siaga-<name> beside this, and long\
                  \ windows are read from what they record, once that is old enough;\
                  \ None: they are calculated each time, which is expensive over 30\
                  \ days."
                pattern: "^(None|PrometheusRule)$"
                type: "string"
              recordingLabels:
                additionalProperties:
                  maxLength: 63
                  pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$"
                  type: "string"
                description: "Labels that the PrometheusRule carries, such as release:\
                  \ prometheus, for the ruleSelector of the Prometheus that should\
                  \ load it."
                maxProperties: 8
                type: "object"
              scope:
                default: "City"
                description: "City: every city has a budget of its own. Global: one\
                  \ budget over all cities of the namespace's FailoverPolicy, whose\
                  \ counts are summed through the quorum; one Incident for all. It\
                  \ can't be changed."
                pattern: "^(City|Global)$"
                type: "string"
              service:
                description: "The service that is measured, as humans know it."
                maxLength: 63
                minLength: 1
                pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                type: "string"
              tiers:
                description: "How fast the budget may burn before somebody is called,\
                  \ most urgent first. Left out: burn rates of 240, 24 and 14.4 over\
                  \ 1h, 6 over 6h, 2, 1 and 0.5 over 24h, as far as they can fire\
                  \ with the objective and fit into the window."
                items:
                  properties:
                    budgetFraction:
                      description: "Fires when this share of the budget is used within\
                        \ longWindow, such as 0.02."
                      type: "number"
                    burnRate:
                      description: "Fires when the budget burns so many times faster\
                        \ than allowed, such as 14.4."
                      type: "number"
                    longWindow:
                      description: "The window whose burn counts."
                      maxLength: 16
                      minLength: 2
                      pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                      type: "string"
                    minimumBadEvents:
                      default: 10
                      description: "How many bad events longWindow must hold at least."
                      maximum: 1000000.0
                      minimum: 1.0
                      type: "integer"
                    name:
                      description: "Name of the tier."
                      maxLength: 32
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    resolveWithin:
                      description: "Within what time it must be settled. Left out:\
                        \ what is usual for the severity."
                      maxLength: 16
                      minLength: 2
                      pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                      type: "string"
                    respondWithin:
                      description: "Within what time somebody must answer. Left out:\
                        \ what is usual for the severity."
                      maxLength: 16
                      minLength: 2
                      pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                      type: "string"
                    severity:
                      description: "SEV1 (most urgent) to SEV4, or Report: shown and\
                        \ no more."
                      pattern: "^(SEV1|SEV2|SEV3|SEV4|Report)$"
                      type: "string"
                    shortWindow:
                      description: "The window that must burn too, so that the tier\
                        \ ends soon after the trouble does. Left out: a twelfth of\
                        \ longWindow."
                      maxLength: 16
                      minLength: 2
                      pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                      type: "string"
                  required:
                  - "longWindow"
                  - "name"
                  - "severity"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "each of tiers must have either burnRate or budgetFraction,\
                      \ not both"
                    rule: "has(self.burnRate) != has(self.budgetFraction)"
                  - message: "burnRate must be more than zero: at 1 the budget lasts\
                      \ exactly the window"
                    rule: "!has(self.burnRate) || self.burnRate > 0.0"
                  - message: "budgetFraction must be more than 0 and at most 1: 0.02\
                      \ is 2 % of the budget"
                    rule: "!has(self.budgetFraction) || (self.budgetFraction > 0.0\
                      \ && self.budgetFraction <= 1.0)"
                  - message: "longWindow must be at least 30s: Prometheus needs several\
                      \ samples in its twelfth part"
                    rule: "(self.longWindow.endsWith('d') ? timestamp(int(self.longWindow.replace('d',\
                      \ '')) * 86400) - timestamp(0) : duration(self.longWindow))\
                      \ >= duration('30s')"
                  - message: "shortWindow must be shorter than longWindow: a twelfth\
                      \ of it is usual"
                    rule: "!has(self.shortWindow) || (self.shortWindow.endsWith('d')\
                      \ ? timestamp(int(self.shortWindow.replace('d', '')) * 86400)\
                      \ - timestamp(0) : duration(self.shortWindow)) < (self.longWindow.endsWith('d')\
                      \ ? timestamp(int(self.longWindow.replace('d', '')) * 86400)\
                      \ - timestamp(0) : duration(self.longWindow))"
                  - message: "shortWindow must be at least 2s"
                    rule: "!has(self.shortWindow) || (self.shortWindow.endsWith('d')\
                      \ ? timestamp(int(self.shortWindow.replace('d', '')) * 86400)\
                      \ - timestamp(0) : duration(self.shortWindow)) >= duration('2s')"
                maxItems: 8
                minItems: 1
                type: "array"
              window:
                default:
                  type: "Rolling"
                  length: "720h"
                  timeZone: "UTC"
                description: "The period that the budget is for."
                properties:
                  length:
                    default: "720h"
                    description: "Length of a rolling window."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  timeZone:
                    default: "UTC"
                    description: "Where a calendar's day begins, such as Asia/Jakarta,\
                      \ or WIB, WITA or WIT."
                    maxLength: 64
                    minLength: 1
                    pattern: "^[A-Za-z0-9_/+-]+$"
                    type: "string"
                  type:
                    default: "Rolling"
                    description: "Rolling: the last length. CalendarMonth, CalendarWeek\
                      \ (from Monday): since it began; the budget is whole again when\
                      \ the next begins."
                    pattern: "^(Rolling|CalendarMonth|CalendarWeek)$"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "window.length must lie between 1h and 8784h (a year);\
                    \ 720h is usual"
                  rule: "(self.length.endsWith('d') ? timestamp(int(self.length.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.length)) >= duration('1h')\
                    \ && (self.length.endsWith('d') ? timestamp(int(self.length.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.length)) <= duration('8784h')"
            required:
            - "indicator"
            - "prometheus"
            - "service"
            type: "object"
            x-kubernetes-validations:
            - message: "objective is missing: say how many percent of the events must\
                \ be good, such as 99.9"
              rule: "has(self.indicator.saturation) || has(self.objective)"
            - message: "objective and tiers have no meaning for a saturation: remove\
                \ them; indicator.saturation.levels says when somebody is called"
              rule: "!has(self.indicator.saturation) || (!has(self.objective) && !has(self.tiers))"
            - message: "scope Global has no meaning for a saturation: a gauge of one\
                \ city isn't summed with another's; remove scope, and each city watches\
                \ its own limit"
              rule: "!has(self.indicator.saturation) || self.scope == 'City'"
            - message: "scope can't be changed, because it decides what is counted\
                \ and which city opens the incident: delete the ServiceSLO and create\
                \ it again"
              rule: "self.scope == oldSelf.scope"
            - message: "objective must lie between 0 and 100, both excluded: with\
                \ 100 there is no error budget, with 0 nothing can be bad; 99.9 is\
                \ usual"
              rule: "!has(self.objective) || (self.objective > 0.0 && self.objective\
                \ < 100.0)"
            - message: "tiers has a longWindow that is longer than the window of the\
                \ budget: shorten it, or lengthen window.length"
              rule: "!has(self.tiers) || self.tiers.all(t, (t.longWindow.endsWith('d')\
                \ ? timestamp(int(t.longWindow.replace('d', '')) * 86400) - timestamp(0)\
                \ : duration(t.longWindow)) <= (self.window.type == 'Rolling' ? (self.window.length.endsWith('d')\
                \ ? timestamp(int(self.window.length.replace('d', '')) * 86400) -\
                \ timestamp(0) : duration(self.window.length)) : self.window.type\
                \ == 'CalendarWeek' ? duration('168h') : duration('720h')))"
            - message: "tiers has a burnRate that can never be reached: at most 100\
                \ % of the events can be bad, so burnRate * (100 - objective) must\
                \ be at most 100; with an objective of 99.9 that is a burn rate of\
                \ 1000, with 95 of 20"
              rule: "!has(self.tiers) || !has(self.objective) || self.tiers.all(t,\
                \ !has(t.burnRate) || t.burnRate * (100.0 - self.objective) <= 100.000001)"
            - message: "tiers has a budgetFraction that can never be used up in its\
                \ longWindow: budgetFraction * window / longWindow * (100 - objective)\
                \ must be at most 100"
              rule: "!has(self.tiers) || !has(self.objective) || self.tiers.all(t,\
                \ !has(t.budgetFraction) || t.budgetFraction * double((self.window.type\
                \ == 'Rolling' ? (self.window.length.endsWith('d') ? timestamp(int(self.window.length.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.window.length)) : self.window.type\
                \ == 'CalendarWeek' ? duration('168h') : duration('720h')).getSeconds())\
                \ * (100.0 - self.objective) <= 100.000001 * double((t.longWindow.endsWith('d')\
                \ ? timestamp(int(t.longWindow.replace('d', '')) * 86400) - timestamp(0)\
                \ : duration(t.longWindow)).getSeconds()))"
            - message: "tiers names a tier twice: give each a name of its own"
              rule: "!has(self.tiers) || self.tiers.all(t, self.tiers.exists_one(u,\
                \ u.name == t.name))"
            - message: "evaluateEvery must lie between 1s and 10m; 30s is usual"
              rule: "(self.evaluateEvery.endsWith('d') ? timestamp(int(self.evaluateEvery.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.evaluateEvery)) >=\
                \ duration('1s') && (self.evaluateEvery.endsWith('d') ? timestamp(int(self.evaluateEvery.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.evaluateEvery)) <=\
                \ duration('10m')"
            - message: "blindAfter must lie between evaluateEvery and 24h: one failed\
                \ evaluation should open no Incident; 10m is usual"
              rule: "(self.blindAfter.endsWith('d') ? timestamp(int(self.blindAfter.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.blindAfter)) >= (self.evaluateEvery.endsWith('d')\
                \ ? timestamp(int(self.evaluateEvery.replace('d', '')) * 86400) -\
                \ timestamp(0) : duration(self.evaluateEvery)) && (self.blindAfter.endsWith('d')\
                \ ? timestamp(int(self.blindAfter.replace('d', '')) * 86400) - timestamp(0)\
                \ : duration(self.blindAfter)) <= duration('24h')"
            - message: "recording has no meaning for a saturation, which has no counts\
                \ to record: remove it"
              rule: "!has(self.indicator.saturation) || self.recording == 'None'"
            - message: "canary has no meaning for a saturation, which counts no requests,\
                \ or for queries: remove it"
              rule: "!has(self.canary) || !(has(self.indicator.saturation) || has(self.indicator.queries))"
            - message: "recordingLabels without recording: PrometheusRule: add it,\
                \ or remove recordingLabels"
              rule: "!has(self.recordingLabels) || self.recording == 'PrometheusRule'"
            - message: "recordingLabels has a key that is no name of a label, such\
                \ as release or example.org/team"
              rule: "!has(self.recordingLabels) || self.recordingLabels.all(k, k.size()\
                \ <= 317 && k.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))"
            - message: "recordingLabels must not set app.kubernetes.io/managed-by,\
                \ which is siaga: remove it"
              rule: "!has(self.recordingLabels) || !('app.kubernetes.io/managed-by'\
                \ in self.recordingLabels)"
          status:
            description: "What this city, or for the scope Global all cities, measured\
              \ last, what is left of the budget, and which tier fires since when."
            properties:
              blind:
                description: "Why it can't be evaluated, and since when; absent while\
                  \ everything can. One that is over stays for as long as blindAfter."
                items:
                  properties:
                    message:
                      description: "What was said last."
                      type: "string"
                    overSince:
                      description: "Since when it has been seen no more (RFC 3339):\
                        \ it is over when that has lasted for half of blindAfter."
                      type: "string"
                    reason:
                      description: "QueryFailed: Prometheus can't be asked or doesn't\
                        \ answer. QueryWrong: it says that the query makes no sense.\
                        \ NoData: there are no such series."
                      type: "string"
                    since:
                      description: "Since when (RFC 3339). When it has lasted for\
                        \ blindAfter, an Incident is declared."
                      type: "string"
                  type: "object"
                maxItems: 3
                type: "array"
              budget:
                description: "What is left of the error budget; the last known while\
                  \ Prometheus can't say."
                properties:
                  remainingMinutes:
                    description: "What is left, as minutes of total failure."
                    type: "number"
                  remainingRatio:
                    description: "The share that is left: 1 is all of it, negative\
                      \ is overdrawn."
                    type: "number"
                  wholeMinutes:
                    description: "The whole budget, as minutes of total failure."
                    type: "number"
                type: "object"
              burn:
                description: "The burn rate of each window, shortest first; 1 uses\
                  \ the budget up in the whole period."
                items:
                  properties:
                    at:
                      description: "When it was measured (RFC 3339)."
                      type: "string"
                    bad:
                      description: "Bad events in it."
                      type: "number"
                    rate:
                      description: "The burn rate."
                      type: "number"
                    total:
                      description: "All events in it."
                      type: "number"
                    window:
                      description: "The window, such as 1h."
                      type: "string"
                  type: "object"
                maxItems: 16
                type: "array"
              canary:
                description: "The requests of the canary and of the others since it\
                  \ got its first; absent without one."
                properties:
                  againstObjective:
                    description: "The statistical evidence that it fails more often\
                      \ than the objective allows. Only Siaga reads this."
                    items:
                      type: "number"
                    maxItems: 8
                    type: "array"
                  againstOthers:
                    description: "The statistical evidence that it fails more often\
                      \ than the others. Only Siaga reads this."
                    items:
                      type: "number"
                    maxItems: 8
                    type: "array"
                  failed:
                    description: "Those that failed."
                    type: "number"
                  lastRequest:
                    description: "When it was last seen to get a request (RFC 3339).\
                      \ After five minutes without one it is over."
                    type: "string"
                  looks:
                    description: "How often they were compared."
                    type: "integer"
                  othersFailed:
                    description: "Those that failed."
                    type: "number"
                  othersRequests:
                    description: "The others' requests in the same time."
                    type: "number"
                  requests:
                    description: "Its requests."
                    type: "number"
                  since:
                    description: "When it began (RFC 3339)."
                    type: "string"
                type: "object"
              conditions:
                description: "Evaluated: everything needed could be measured. BudgetAvailable:\
                  \ some budget is left. Burning: a tier of SEV1 to SEV4 fires. ReleaseAllowed:\
                  \ it is known that budget is left and nothing burns. Recorded: the\
                  \ recording rules that spec.recording wants are there. CanaryHealthy:\
                  \ the requests of spec.canary fail no more often than the others."
                items:
                  properties:
                    lastTransitionTime:
                      description: "Since when the status is what it is (RFC 3339)."
                      type: "string"
                    message:
                      description: "A sentence for a human: what happened, why, and\
                        \ what comes next."
                      type: "string"
                    observedGeneration:
                      description: "The generation of the spec that this condition\
                        \ describes."
                      type: "integer"
                    reason:
                      description: "One word for why, stable enough for scripts."
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      type: "string"
                    type:
                      description: "The aspect: an adjective."
                      type: "string"
                  type: "object"
                type: "array"
              evidence:
                description: "What was asked and answered in the last evaluation."
                items:
                  properties:
                    answer:
                      description: "What Prometheus answered, or why it did not."
                      type: "string"
                    at:
                      description: "The time it was asked for (RFC 3339)."
                      type: "string"
                    query:
                      description: "The PromQL that was asked."
                      type: "string"
                  type: "object"
                maxItems: 8
                type: "array"
              exhaustedIn:
                description: "When the budget is used up, or the limit reached, if\
                  \ things go on as they do: a duration such as 6h30m, now, or never."
                type: "string"
              firing:
                description: "The tier or level that fires; absent when none does."
                properties:
                  calmSince:
                    description: "Since when it has been below its threshold (RFC\
                      \ 3339): it ends when that has lasted for two short windows."
                    type: "string"
                  resolveWithin:
                    description: "Within what time it must be settled."
                    type: "string"
                  respondWithin:
                    description: "Within what time somebody must answer."
                    type: "string"
                  severity:
                    description: "Its severity: SEV1 to SEV4, or Report."
                    type: "string"
                  since:
                    description: "Since when anything has been firing without a break\
                      \ (RFC 3339)."
                    type: "string"
                  threshold:
                    description: "What it fires at."
                    type: "string"
                  tier:
                    description: "Its name."
                    type: "string"
                  tierSince:
                    description: "Since when this tier (RFC 3339)."
                    type: "string"
                type: "object"
              lastEvaluation:
                description: "When this city last asked its Prometheus (RFC 3339),\
                  \ with whatever result."
                type: "string"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              saturation:
                description: "The gauge against its limit; for a saturation only."
                properties:
                  limit:
                    description: "The limit, in the same unit."
                    type: "number"
                  ratio:
                    description: "The gauge as a share of the limit."
                    type: "number"
                  value:
                    description: "The gauge, in its own unit."
                    type: "number"
                type: "object"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
