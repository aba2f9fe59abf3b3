---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "cityclusters.siaga.dev"
spec:
  group: "siaga.dev"
  names:
    kind: "CityCluster"
    categories:
    - "siaga"
    plural: "cityclusters"
    shortNames:
    - "city"
    singular: "citycluster"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.role"
      name: "Role"
      priority: 0
      type: "string"
    - jsonPath: ".status.members"
      name: "Members"
      priority: 0
      type: "string"
    - jsonPath: ".status.timeline"
      name: "Timeline"
      priority: 0
      type: "integer"
    - jsonPath: ".status.lagBytes"
      name: "Lag"
      priority: 0
      type: "integer"
    - jsonPath: ".status.lagSeconds"
      name: "Lag-Seconds"
      priority: 1
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"ServicesAvailable\")].reason"
      name: "Services"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Reachable\")].status"
      name: "Reachable"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Fenceable\")].status"
      name: "Fenceable"
      priority: 1
      type: "string"
    - jsonPath: ".status.maker"
      name: "Maker"
      priority: 1
      type: "string"
    - jsonPath: ".status.position"
      name: "Position"
      priority: 1
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "One city of an estate. Its name is the city's name. The same\
          \ manifest is applied in every city; only the status differs."
        properties:
          spec:
            description: "Where the city's Patroni cluster is, and where other cities\
              \ stream from."
            properties:
              backups:
                description: "How it is known when the city was last backed up. Left\
                  \ out: nobody watches its backups."
                properties:
                  cronJob:
                    description: "Name of the CronJob in the same namespace that makes\
                      \ the backup: its status.lastSuccessfulTime counts."
                    maxLength: 52
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: "string"
                  maxAge:
                    default: "26h"
                    description: "How old the last full backup may be."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  metric:
                    description: "The time of the last success as Prometheus has it."
                    properties:
                      prometheus:
                        description: "Where this city's Prometheus is."
                        properties:
                          basicSecret:
                            description: "Name of a Secret in the same namespace with\
                              \ the keys username and password for basic authentication."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          bearerSecret:
                            description: "Name of a Secret in the same namespace whose\
                              \ key token holds a bearer token."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          caSecret:
                            description: "Name of a Secret in the same namespace whose\
                              \ key ca.crt holds the certificate authority of the\
                              \ urls."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          headers:
                            additionalProperties:
                              maxLength: 253
                              pattern: "^[!-~]([ -~]*[!-~])?$"
                              type: "string"
                            description: "What each request carries besides, such\
                              \ as X-Scope-OrgID: orders for a tenant of Mimir. No\
                              \ credentials: those come from bearerSecret or basicSecret."
                            maxProperties: 8
                            type: "object"
                          urls:
                            description: "Where it answers, such as http://prometheus.monitoring.svc:9090.\
                              \ Several are replicas: the next is asked when one can't\
                              \ answer."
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
                        - message: "prometheus has both bearerSecret and basicSecret:\
                            \ remove one"
                          rule: "!has(self.bearerSecret) || !has(self.basicSecret)"
                        - message: "prometheus.headers has a key that is no name of\
                            \ a header, such as X-Scope-OrgID"
                          rule: "!has(self.headers) || self.headers.all(k, k.size()\
                            \ <= 64 && k.matches('^[A-Za-z0-9][A-Za-z0-9-]*$'))"
                        - message: "prometheus.headers must hold no credentials: put\
                            \ a token, or a username and a password, into a Secret,\
                            \ and name it as bearerSecret or basicSecret"
                          rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(proxy-)?authorization$|cookie|token|secret|passw|credential|api-?key|access-?key|private-?key'))"
                        - message: "prometheus.headers has a key that each request\
                            \ sets by itself, such as Host: remove it"
                          rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(host|te|trailer|upgrade|expect|connection|keep-alive|transfer-encoding|accept|accept-encoding|content-.*|proxy-.*)$'))"
                        - message: "prometheus.caSecret is set but not every url is\
                            \ https: change the urls, or remove caSecret"
                          rule: "!has(self.caSecret) || self.urls.all(u, u.startsWith('https:'))"
                      query:
                        description: "PromQL for the time of the last success in seconds\
                          \ since 1970, as one value, such as max(backup_last_success_timestamp_seconds)."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                    required:
                    - "prometheus"
                    - "query"
                    type: "object"
                  wal:
                    description: "The WAL archive. Left out: only full backups are\
                      \ watched."
                    properties:
                      maxAge:
                        default: "15m"
                        description: "How old the last archived segment may be: longer\
                          \ than PostgreSQL's archive_timeout, which makes an idle\
                          \ primary archive too."
                        maxLength: 16
                        minLength: 2
                        pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                        type: "string"
                      prometheus:
                        description: "Where this city's Prometheus is."
                        properties:
                          basicSecret:
                            description: "Name of a Secret in the same namespace with\
                              \ the keys username and password for basic authentication."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          bearerSecret:
                            description: "Name of a Secret in the same namespace whose\
                              \ key token holds a bearer token."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          caSecret:
                            description: "Name of a Secret in the same namespace whose\
                              \ key ca.crt holds the certificate authority of the\
                              \ urls."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          headers:
                            additionalProperties:
                              maxLength: 253
                              pattern: "^[!-~]([ -~]*[!-~])?$"
                              type: "string"
                            description: "What each request carries besides, such\
                              \ as X-Scope-OrgID: orders for a tenant of Mimir. No\
                              \ credentials: those come from bearerSecret or basicSecret."
                            maxProperties: 8
                            type: "object"
                          urls:
                            description: "Where it answers, such as http://prometheus.monitoring.svc:9090.\
                              \ Several are replicas: the next is asked when one can't\
                              \ answer."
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
                        - message: "prometheus has both bearerSecret and basicSecret:\
                            \ remove one"
                          rule: "!has(self.bearerSecret) || !has(self.basicSecret)"
                        - message: "prometheus.headers has a key that is no name of\
                            \ a header, such as X-Scope-OrgID"
                          rule: "!has(self.headers) || self.headers.all(k, k.size()\
                            \ <= 64 && k.matches('^[A-Za-z0-9][A-Za-z0-9-]*$'))"
                        - message: "prometheus.headers must hold no credentials: put\
                            \ a token, or a username and a password, into a Secret,\
                            \ and name it as bearerSecret or basicSecret"
                          rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(proxy-)?authorization$|cookie|token|secret|passw|credential|api-?key|access-?key|private-?key'))"
                        - message: "prometheus.headers has a key that each request\
                            \ sets by itself, such as Host: remove it"
                          rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(host|te|trailer|upgrade|expect|connection|keep-alive|transfer-encoding|accept|accept-encoding|content-.*|proxy-.*)$'))"
                        - message: "prometheus.caSecret is set but not every url is\
                            \ https: change the urls, or remove caSecret"
                          rule: "!has(self.caSecret) || self.urls.all(u, u.startsWith('https:'))"
                      query:
                        description: "PromQL for the time of the last archived segment\
                          \ in seconds since 1970, as one value."
                        maxLength: 1024
                        minLength: 1
                        type: "string"
                    required:
                    - "prometheus"
                    - "query"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "backups.wal.maxAge must be more than zero: longer\
                        \ than archive_timeout"
                      rule: "!has(self.maxAge) || (self.maxAge.endsWith('d') ? timestamp(int(self.maxAge.replace('d',\
                        \ '')) * 86400) - timestamp(0) : duration(self.maxAge)) >\
                        \ duration('0s')"
                type: "object"
                x-kubernetes-validations:
                - message: "backups needs exactly one of metric and cronJob: by which\
                    \ of them is the last success known?"
                  rule: "has(self.metric) != has(self.cronJob)"
                - message: "backups.maxAge must be more than zero: 26h suits a backup\
                    \ a day"
                  rule: "!has(self.maxAge) || (self.maxAge.endsWith('d') ? timestamp(int(self.maxAge.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.maxAge)) > duration('0s')"
              capacity:
                description: "How many requests the city can take. Left out: nobody\
                  \ checks before users are sent there."
                properties:
                  headroomPercent:
                    default: 50
                    description: "By how many percent more than the peak the city\
                      \ can take. Peak and headroom together are the city's capacity:\
                      \ 3000 and 50 make 4500."
                    maximum: 500.0
                    minimum: 0.0
                    type: "integer"
                  latencyBound:
                    default: "300ms"
                    description: "Beyond this p95 the city is slow."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  p50Query:
                    description: "PromQL for the time in seconds within which 50 of\
                      \ 100 requests are answered, as one value, for the status page.\
                      \ Left out: it isn't shown."
                    maxLength: 1024
                    minLength: 1
                    type: "string"
                  p95Query:
                    description: "PromQL for the time in seconds within which 95 of\
                      \ 100 requests are answered, as one value. Left out: nobody\
                      \ watches whether the city is slow."
                    maxLength: 1024
                    minLength: 1
                    type: "string"
                  p99Query:
                    description: "The same for 99 of 100 requests."
                    maxLength: 1024
                    minLength: 1
                    type: "string"
                  peakRequestsPerSecond:
                    description: "Requests per second of the busiest time that the\
                      \ city is built for."
                    maximum: 1.0E8
                    minimum: 1.0
                    type: "integer"
                  prometheus:
                    description: "Where this city's Prometheus is."
                    properties:
                      basicSecret:
                        description: "Name of a Secret in the same namespace with\
                          \ the keys username and password for basic authentication."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      bearerSecret:
                        description: "Name of a Secret in the same namespace whose\
                          \ key token holds a bearer token."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      caSecret:
                        description: "Name of a Secret in the same namespace whose\
                          \ key ca.crt holds the certificate authority of the urls."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      headers:
                        additionalProperties:
                          maxLength: 253
                          pattern: "^[!-~]([ -~]*[!-~])?$"
                          type: "string"
                        description: "What each request carries besides, such as X-Scope-OrgID:\
                          \ orders for a tenant of Mimir. No credentials: those come\
                          \ from bearerSecret or basicSecret."
                        maxProperties: 8
                        type: "object"
                      urls:
                        description: "Where it answers, such as http://prometheus.monitoring.svc:9090.\
                          \ Several are replicas: the next is asked when one can't\
                          \ answer."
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
                    - message: "prometheus has both bearerSecret and basicSecret:\
                        \ remove one"
                      rule: "!has(self.bearerSecret) || !has(self.basicSecret)"
                    - message: "prometheus.headers has a key that is no name of a\
                        \ header, such as X-Scope-OrgID"
                      rule: "!has(self.headers) || self.headers.all(k, k.size() <=\
                        \ 64 && k.matches('^[A-Za-z0-9][A-Za-z0-9-]*$'))"
                    - message: "prometheus.headers must hold no credentials: put a\
                        \ token, or a username and a password, into a Secret, and\
                        \ name it as bearerSecret or basicSecret"
                      rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(proxy-)?authorization$|cookie|token|secret|passw|credential|api-?key|access-?key|private-?key'))"
                    - message: "prometheus.headers has a key that each request sets\
                        \ by itself, such as Host: remove it"
                      rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(host|te|trailer|upgrade|expect|connection|keep-alive|transfer-encoding|accept|accept-encoding|content-.*|proxy-.*)$'))"
                    - message: "prometheus.caSecret is set but not every url is https:\
                        \ change the urls, or remove caSecret"
                      rule: "!has(self.caSecret) || self.urls.all(u, u.startsWith('https:'))"
                  query:
                    description: "PromQL for the requests per second that all services\
                      \ of the city get, as one value, such as sum(rate(http_requests_total[1m]))."
                    maxLength: 1024
                    minLength: 1
                    type: "string"
                  spikePercent:
                    default: 200
                    description: "From how many percent of the usual requests on slowness\
                      \ comes from a spike, and is an incident of its own."
                    maximum: 10000.0
                    minimum: 101.0
                    type: "integer"
                  usualQuery:
                    description: "PromQL for the usual number of requests per second,\
                      \ as one value. Left out: the average of query over the day\
                      \ that ended ten minutes ago."
                    maxLength: 1024
                    minLength: 1
                    type: "string"
                required:
                - "peakRequestsPerSecond"
                - "prometheus"
                - "query"
                type: "object"
                x-kubernetes-validations:
                - message: "capacity.usualQuery is set without p95Query: it only explains\
                    \ why a city is slow; set p95Query, or remove it"
                  rule: "!has(self.usualQuery) || has(self.p95Query)"
                - message: "capacity.latencyBound must be more than zero: 300ms is\
                    \ usual"
                  rule: "!has(self.latencyBound) || (self.latencyBound.endsWith('d')\
                    \ ? timestamp(int(self.latencyBound.replace('d', '')) * 86400)\
                    \ - timestamp(0) : duration(self.latencyBound)) > duration('0s')"
              cloudNativePG:
                description: "The city's Cluster of CloudNativePG. Set this or patroni,\
                  \ the same in every city."
                properties:
                  cluster:
                    description: "Name of the Cluster in the same namespace. Synchronous\
                      \ replication needs another name in each city. It can't be changed\
                      \ while Siaga manages the estate."
                    maxLength: 50
                    minLength: 1
                    pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                    type: "string"
                required:
                - "cluster"
                type: "object"
              costs:
                description: "How it is known what the city costs. Left out: nobody\
                  \ reckons it."
                properties:
                  currency:
                    description: "The currency of all its prices, such as IDR or USD."
                    maxLength: 3
                    minLength: 3
                    pattern: "^[A-Z]{3}$"
                    type: "string"
                  exchange:
                    description: "The currency in which all cities are added up, and\
                      \ its rate. Left out: this one. Nobody fetches rates: write\
                      \ a new one when it matters."
                    properties:
                      currency:
                        description: "The other currency, the same in every city,\
                          \ such as IDR."
                        maxLength: 3
                        minLength: 3
                        pattern: "^[A-Z]{3}$"
                        type: "string"
                      rate:
                        description: "How much of it one unit of costs.currency is,\
                          \ such as 16250."
                        type: "number"
                    required:
                    - "currency"
                    - "rate"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "costs.exchange.rate must be more than zero"
                      rule: "self.rate > 0.0"
                  nodes:
                    description: "What Nodes cost, where nothing measures it."
                    items:
                      properties:
                        instanceType:
                          description: "The Nodes whose label node.kubernetes.io/instance-type\
                            \ has this value. Left out: all that no other price is\
                            \ for."
                          maxLength: 63
                          minLength: 1
                          type: "string"
                        perHour:
                          description: "What one costs an hour."
                          type: "number"
                      required:
                      - "perHour"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "perHour must not be negative"
                        rule: "self.perHour >= 0.0"
                    maxItems: 64
                    minItems: 1
                    type: "array"
                  perGigabyteOut:
                    description: "What a gigabyte costs that leaves the city for another\
                      \ one. Left out: what OpenCost says, or else the cost of a switchover\
                      \ is unknown."
                    type: "number"
                  prometheus:
                    description: "The Prometheus that scrapes OpenCost in this city's\
                      \ cluster, with honor_labels."
                    properties:
                      basicSecret:
                        description: "Name of a Secret in the same namespace with\
                          \ the keys username and password for basic authentication."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      bearerSecret:
                        description: "Name of a Secret in the same namespace whose\
                          \ key token holds a bearer token."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      caSecret:
                        description: "Name of a Secret in the same namespace whose\
                          \ key ca.crt holds the certificate authority of the urls."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                      headers:
                        additionalProperties:
                          maxLength: 253
                          pattern: "^[!-~]([ -~]*[!-~])?$"
                          type: "string"
                        description: "What each request carries besides, such as X-Scope-OrgID:\
                          \ orders for a tenant of Mimir. No credentials: those come\
                          \ from bearerSecret or basicSecret."
                        maxProperties: 8
                        type: "object"
                      urls:
                        description: "Where it answers, such as http://prometheus.monitoring.svc:9090.\
                          \ Several are replicas: the next is asked when one can't\
                          \ answer."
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
                    - message: "prometheus has both bearerSecret and basicSecret:\
                        \ remove one"
                      rule: "!has(self.bearerSecret) || !has(self.basicSecret)"
                    - message: "prometheus.headers has a key that is no name of a\
                        \ header, such as X-Scope-OrgID"
                      rule: "!has(self.headers) || self.headers.all(k, k.size() <=\
                        \ 64 && k.matches('^[A-Za-z0-9][A-Za-z0-9-]*$'))"
                    - message: "prometheus.headers must hold no credentials: put a\
                        \ token, or a username and a password, into a Secret, and\
                        \ name it as bearerSecret or basicSecret"
                      rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(proxy-)?authorization$|cookie|token|secret|passw|credential|api-?key|access-?key|private-?key'))"
                    - message: "prometheus.headers has a key that each request sets\
                        \ by itself, such as Host: remove it"
                      rule: "!has(self.headers) || !self.headers.exists(k, k.matches('(?i)^(host|te|trailer|upgrade|expect|connection|keep-alive|transfer-encoding|accept|accept-encoding|content-.*|proxy-.*)$'))"
                    - message: "prometheus.caSecret is set but not every url is https:\
                        \ change the urls, or remove caSecret"
                      rule: "!has(self.caSecret) || self.urls.all(u, u.startsWith('https:'))"
                required:
                - "currency"
                type: "object"
                x-kubernetes-validations:
                - message: "costs must have either prometheus, where OpenCost's metrics\
                    \ are, or nodes, which is a price list, and not both"
                  rule: "has(self.prometheus) != has(self.nodes)"
                - message: "costs.nodes has two prices for the same Nodes: keep one;\
                    \ the one without an instanceType is for all others"
                  rule: "!has(self.nodes) || self.nodes.all(n, self.nodes.exists_one(m,\
                    \ has(m.instanceType) == has(n.instanceType) && (!has(n.instanceType)\
                    \ || m.instanceType == n.instanceType)))"
                - message: "costs.exchange is to the same currency: remove it, or\
                    \ name the one that all cities are added up in"
                  rule: "!has(self.exchange) || self.exchange.currency != self.currency"
                - message: "costs.perGigabyteOut must not be negative: 0 if the network\
                    \ link costs nothing by volume"
                  rule: "!has(self.perGigabyteOut) || self.perGigabyteOut >= 0.0"
              gateway:
                description: "Where the other cities send their users when their own\
                  \ services are down."
                properties:
                  address:
                    description: "Host name or IP address of the gateway, reachable\
                      \ from every other city."
                    maxLength: 253
                    minLength: 2
                    type: "string"
                required:
                - "address"
                type: "object"
                x-kubernetes-validations:
                - message: "gateway.address must be a host name or an IP address:\
                    \ write a port that differs as gatewayPort of the service"
                  rule: "self.address.matches('^([A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f.:]*)$')"
              nearest:
                description: "The other cities in the order in which this city's users\
                  \ are sent to them, nearest first. Each must be a city of the FailoverPolicy."
                items:
                  maxLength: 32
                  type: "string"
                maxItems: 6
                type: "array"
              patroni:
                description: "The city's Patroni cluster. Set this or cloudNativePG."
                properties:
                  caSecret:
                    description: "Name of a Secret in the same namespace whose key\
                      \ ca.crt holds the certificate authority of Patroni's REST interface.\
                      \ Where Patroni asks for a client certificate (verify_client),\
                      \ the keys tls.crt and tls.key beside it hold Siaga's."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  credentialsSecret:
                    description: "Name of a Secret in the same namespace with the\
                      \ keys username and password of Patroni's REST interface. Leave\
                      \ it out only where Patroni asks for none."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  dataClaims:
                    default:
                    - "data"
                    - "pgdata"
                    description: "The volumeClaimTemplates of the members' StatefulSet\
                      \ that hold the database. Siaga deletes their PVCs to clone\
                      \ the city again, if its WAL has diverged and can't be rewound,\
                      \ or if it needs WAL that the primary has removed. It never\
                      \ deletes another PVC."
                    items:
                      maxLength: 63
                      minLength: 1
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    maxItems: 8
                    minItems: 1
                    type: "array"
                  maker:
                    description: "Whose operator made the Patroni cluster: None, Zalando,\
                      \ Percona, Crunchy or StackGres. Left out: Siaga recognises\
                      \ it by the labels of its Pods."
                    pattern: "^(None|Zalando|Percona|Crunchy|StackGres)$"
                    type: "string"
                  port:
                    default: 8008
                    description: "Port of Patroni's REST interface on each member."
                    maximum: 65535.0
                    minimum: 1.0
                    type: "integer"
                  postgresSecret:
                    description: "It has no effect, because the fencing agent reads\
                      \ PostgreSQL's settings and runs the checkpoint. Remove it,\
                      \ its Secret and that role."
                    maxLength: 253
                    minLength: 1
                    type: "string"
                  scheme:
                    default: "http"
                    description: "http or https: how Patroni's REST interface is reached."
                    pattern: "^https?$"
                    type: "string"
                  scope:
                    description: "Patroni's scope: the name of the cluster, the same\
                      \ in every city. It can't be changed while Siaga manages the\
                      \ estate."
                    maxLength: 63
                    minLength: 1
                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  scopeLabel:
                    default: "cluster-name"
                    description: "The label that Patroni puts on its Pods and on its\
                      \ lock and configuration objects, with the scope as value (Patroni's\
                      \ kubernetes.scope_label). It can't be changed while Siaga manages\
                      \ the estate."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                required:
                - "scope"
                type: "object"
                x-kubernetes-validations:
                - message: "caSecret is set but scheme is http: set scheme: https,\
                    \ or remove caSecret"
                  rule: "!has(self.caSecret) || self.scheme == 'https'"
              poolers:
                description: "The city's PgBouncers. Siaga pauses their databases\
                  \ whose host is the Service <policy>-rw during a switchover, and\
                  \ reconnects them when the primary changes. Left out: it does neither."
                items:
                  properties:
                    credentialsSecret:
                      description: "Name of a Secret in the same namespace with the\
                        \ keys username and password of one of PgBouncer's admin_users."
                      maxLength: 253
                      minLength: 1
                      type: "string"
                    matchLabels:
                      additionalProperties:
                        maxLength: 63
                        pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$"
                        type: "string"
                      description: "Labels of the Pods."
                      maxProperties: 8
                      minProperties: 1
                      type: "object"
                    port:
                      default: 6432
                      description: "PgBouncer's listen_port."
                      maximum: 65535.0
                      minimum: 1.0
                      type: "integer"
                  required:
                  - "credentialsSecret"
                  - "matchLabels"
                  type: "object"
                maxItems: 4
                minItems: 1
                type: "array"
              publicAddresses:
                description: "This city's addresses for the public names of the FailoverPolicy,\
                  \ if they differ from those that the other cities use."
                properties:
                  gateway:
                    description: "The address of the city's services. Left out: gateway.address."
                    items:
                      maxLength: 253
                      minLength: 2
                      pattern: "^((25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]*(:[0-9.]+)?|([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\\
                        .)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?)$"
                      type: "string"
                    maxItems: 8
                    minItems: 1
                    type: "array"
                  primary:
                    description: "The address of the city's primary database. Left\
                      \ out: streaming.host, if that is an IP address or a full host\
                      \ name."
                    items:
                      maxLength: 253
                      minLength: 2
                      pattern: "^((25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]*(:[0-9.]+)?|([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\\
                        .)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?)$"
                      type: "string"
                    maxItems: 8
                    minItems: 1
                    type: "array"
                  readers:
                    description: "The address of the city's readable members. Left\
                      \ out: streaming.readHost."
                    items:
                      maxLength: 253
                      minLength: 2
                      pattern: "^((25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]*(:[0-9.]+)?|([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\\
                        .)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?)$"
                      type: "string"
                    maxItems: 8
                    minItems: 1
                    type: "array"
                type: "object"
                x-kubernetes-validations:
                - message: "publicAddresses holds IP addresses or one single host\
                    \ name: a CNAME record can have no second target"
                  rule: "!has(self.primary) || self.primary.size() == 1 || self.primary.all(a,\
                    \ a.contains(':') || a.matches('^[0-9.]+$'))"
                - message: "publicAddresses holds IP addresses or one single host\
                    \ name: a CNAME record can have no second target"
                  rule: "!has(self.readers) || self.readers.size() == 1 || self.readers.all(a,\
                    \ a.contains(':') || a.matches('^[0-9.]+$'))"
                - message: "publicAddresses holds IP addresses or one single host\
                    \ name: a CNAME record can have no second target"
                  rule: "!has(self.gateway) || self.gateway.size() == 1 || self.gateway.all(a,\
                    \ a.contains(':') || a.matches('^[0-9.]+$'))"
              reporting:
                description: "The city's reporting database. Left out: it has none\
                  \ that is watched."
                properties:
                  memberLabels:
                    additionalProperties:
                      maxLength: 63
                      pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$"
                      type: "string"
                    description: "Labels that distinguish the reporting members from\
                      \ the city's other Patroni members. Tag them nofailover in Patroni.\
                      \ One that answers is enough."
                    maxProperties: 8
                    minProperties: 1
                    type: "object"
                  server:
                    description: "A PostgreSQL server outside the Patroni cluster."
                    properties:
                      host:
                        description: "IP address of the server."
                        maxLength: 45
                        minLength: 2
                        type: "string"
                      port:
                        default: 5432
                        description: "Port of PostgreSQL there."
                        maximum: 65535.0
                        minimum: 1.0
                        type: "integer"
                    required:
                    - "host"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "reporting.server.host must be the IP address of a\
                        \ server, not a name, nor a loopback or link-local address"
                      rule: "isIP(self.host) && !ip(self.host).isLoopback() && !ip(self.host).isLinkLocalUnicast()\
                        \ && !ip(self.host).isLinkLocalMulticast() && !ip(self.host).isUnspecified()"
                type: "object"
                x-kubernetes-validations:
                - message: "reporting needs exactly one of memberLabels and server:\
                    \ where is the reporting database?"
                  rule: "has(self.memberLabels) != has(self.server)"
              services:
                description: "The services of the city, each with a main and perhaps\
                  \ a backup. Siaga keeps a Service <policy>-<name> for each that\
                  \ routes to the instances that work. Name the same ones in every\
                  \ city."
                items:
                  properties:
                    backup:
                      description: "The instances that serve when no main one works."
                      properties:
                        matchLabels:
                          additionalProperties:
                            maxLength: 63
                            pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$"
                            type: "string"
                          description: "Labels that all of them carry, and nobody\
                            \ else in the namespace."
                          maxProperties: 8
                          minProperties: 1
                          type: "object"
                        port:
                          description: "Port on which they listen."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                      required:
                      - "matchLabels"
                      - "port"
                      type: "object"
                    check:
                      description: "How an instance is asked whether it works. Left\
                        \ out: it works when its Pod is ready."
                      properties:
                        every:
                          default: "2s"
                          description: "How often each instance is asked."
                          maxLength: 16
                          minLength: 2
                          pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                          type: "string"
                        failures:
                          default: 2
                          description: "After how many bad answers in a row an instance\
                            \ counts as failed, and after how many good ones as working\
                            \ again."
                          maximum: 10.0
                          minimum: 1.0
                          type: "integer"
                        path:
                          default: "/"
                          description: "Path that is asked for with GET, at each Pod's\
                            \ own address. Redirects are not followed."
                          maxLength: 256
                          minLength: 1
                          pattern: "^/([-A-Za-z0-9._~!$&'()*+,;=:@/?]|%[0-9A-Fa-f]{2})*$"
                          type: "string"
                        status:
                          default: 200
                          description: "The status code of an instance that works."
                          maximum: 599.0
                          minimum: 100.0
                          type: "integer"
                        within:
                          default: "1s"
                          description: "An instance that answers later doesn't work."
                          maxLength: 16
                          minLength: 2
                          pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                          type: "string"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "check.within must lie between 10ms and check.every:\
                          \ a question must end before the next is asked"
                        rule: "(self.within.endsWith('d') ? timestamp(int(self.within.replace('d',\
                          \ '')) * 86400) - timestamp(0) : duration(self.within))\
                          \ >= duration('10ms') && (self.within.endsWith('d') ? timestamp(int(self.within.replace('d',\
                          \ '')) * 86400) - timestamp(0) : duration(self.within))\
                          \ <= (self.every.endsWith('d') ? timestamp(int(self.every.replace('d',\
                          \ '')) * 86400) - timestamp(0) : duration(self.every))"
                      - message: "check.every must lie between 500ms and 1m"
                        rule: "(self.every.endsWith('d') ? timestamp(int(self.every.replace('d',\
                          \ '')) * 86400) - timestamp(0) : duration(self.every)) >=\
                          \ duration('500ms') && (self.every.endsWith('d') ? timestamp(int(self.every.replace('d',\
                          \ '')) * 86400) - timestamp(0) : duration(self.every)) <=\
                          \ duration('1m')"
                    gatewayPort:
                      description: "Port of the service at this city's gateway. Left\
                        \ out: port."
                      maximum: 65535.0
                      minimum: 1.0
                      type: "integer"
                    main:
                      description: "The instances that serve when nothing is wrong."
                      properties:
                        matchLabels:
                          additionalProperties:
                            maxLength: 63
                            pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$"
                            type: "string"
                          description: "Labels that all of them carry, and nobody\
                            \ else in the namespace."
                          maxProperties: 8
                          minProperties: 1
                          type: "object"
                        port:
                          description: "Port on which they listen."
                          maximum: 65535.0
                          minimum: 1.0
                          type: "integer"
                      required:
                      - "matchLabels"
                      - "port"
                      type: "object"
                    name:
                      description: "Name of the service, the same in every city."
                      maxLength: 32
                      minLength: 1
                      pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                      type: "string"
                    port:
                      default: 80
                      description: "Port of the Service that users connect to."
                      maximum: 65535.0
                      minimum: 1.0
                      type: "integer"
                    scale:
                      description: "What scales the main instances. Before users of\
                        \ another city come, and before the city's own return, Siaga\
                        \ raises the lowest number of replicas to what they need;\
                        \ after they left it puts back what it found, step by step.\
                        \ Left out: Siaga doesn't scale the service."
                      properties:
                        apiVersion:
                          description: "Its API version. Needed for kinds that Kubernetes\
                            \ itself doesn't have."
                          maxLength: 253
                          minLength: 2
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?/v[0-9][a-z0-9]*$"
                          type: "string"
                        kind:
                          default: "HorizontalPodAutoscaler"
                          description: "HorizontalPodAutoscaler, or where there is\
                            \ none the kind that has the replicas: Deployment, StatefulSet,\
                            \ or another with a scale subresource."
                          maxLength: 63
                          minLength: 1
                          pattern: "^[A-Z][A-Za-z0-9]*$"
                          type: "string"
                        maxReplicas:
                          description: "Siaga never asks for more replicas than this,\
                            \ nor for more than the maxReplicas of a HorizontalPodAutoscaler.\
                            \ Choose what the city's Nodes have room for."
                          maximum: 10000.0
                          minimum: 1.0
                          type: "integer"
                        name:
                          description: "Its name, in the same namespace."
                          maxLength: 253
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: "string"
                        requestsPerReplica:
                          description: "How many requests per second one replica carries."
                          maximum: 1000000.0
                          minimum: 1.0
                          type: "integer"
                      required:
                      - "name"
                      - "requestsPerReplica"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "scale.maxReplicas is missing: only a HorizontalPodAutoscaler\
                          \ has a limit of its own; set how many replicas there may\
                          \ be"
                        rule: "self.kind == 'HorizontalPodAutoscaler' || has(self.maxReplicas)"
                      - message: "scale.apiVersion is missing: set the API version\
                          \ of this kind, such as argoproj.io/v1alpha1"
                        rule: "self.kind in ['HorizontalPodAutoscaler', 'Deployment',\
                          \ 'StatefulSet'] || has(self.apiVersion)"
                  required:
                  - "main"
                  - "name"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "a service can't be named rw, ro or anything that ends\
                      \ in -local: Siaga keeps Services of those names for the database\
                      \ and for gateways"
                    rule: "self.name != 'rw' && self.name != 'ro' && !self.name.endsWith('-local')"
                maxItems: 8
                minItems: 1
                type: "array"
              streaming:
                description: "The address from which the other cities stream this\
                  \ city's database when it is primary."
                properties:
                  host:
                    description: "Host name or IP address at which every other city\
                      \ reaches this city's primary. Siaga resolves a name again regularly."
                    maxLength: 253
                    minLength: 1
                    pattern: "^[A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?$"
                    type: "string"
                  linkMegabitsPerSecond:
                    description: "How many megabits per second of WAL the city's network\
                      \ link may carry in each direction. A standby city receives\
                      \ the WAL once, and the primary city sends it to each of the\
                      \ others. Left out: the link isn't checked."
                    maximum: 1000000.0
                    minimum: 1.0
                    type: "integer"
                  port:
                    default: 5432
                    description: "Port of PostgreSQL at that address."
                    maximum: 65535.0
                    minimum: 1.0
                    type: "integer"
                  readHost:
                    description: "Host name or IP address at which every other city\
                      \ reaches this city's readable members, at the same port. Readers\
                      \ of a city whose own members lag or are gone are sent there\
                      \ before they are sent to the primary. Left out: nobody reads\
                      \ here from elsewhere."
                    maxLength: 253
                    minLength: 2
                    type: "string"
                  slot:
                    description: "The permanent physical replication slot that each\
                      \ other city's Patroni keeps for this city while it is primary,\
                      \ so that no WAL is removed before this city has it. Siaga declares\
                      \ it there."
                    maxLength: 63
                    minLength: 1
                    pattern: "^[a-z0-9_]+$"
                    type: "string"
                required:
                - "host"
                type: "object"
                x-kubernetes-validations:
                - message: "streaming.host must be a host name or an IP address: write\
                    \ the port as streaming.port, and one address, no list, such as\
                    \ that of a load balancer"
                  rule: "self.host.matches('^([A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f.:]*)$')"
                - message: "streaming.readHost must be a host name or an IP address:\
                    \ write the port as streaming.port, it is the same for both"
                  rule: "!has(self.readHost) || self.readHost.matches('^([A-Za-z0-9]([-A-Za-z0-9.]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f.:]*)$')"
            required:
            - "streaming"
            type: "object"
            x-kubernetes-validations:
            - message: "services names a service twice: give each a name of its own"
              rule: "!has(self.services) || self.services.all(s, self.services.exists_one(t,\
                \ t.name == s.name))"
            - message: "nearest names a city twice: list each city once, nearest first"
              rule: "!has(self.nearest) || self.nearest.all(c, self.nearest.exists_one(d,\
                \ d == c))"
            - message: "set exactly one of patroni and cloudNativePG: it says what\
                \ runs the city's database"
              rule: "has(self.patroni) != has(self.cloudNativePG)"
            - message: "a city can't change between patroni and cloudNativePG: delete\
                \ the FailoverPolicy and its CityClusters, and apply new ones"
              rule: "has(self.patroni) == has(oldSelf.patroni)"
            - message: "CloudNativePG keeps no replication slots between clusters:\
                \ remove streaming.slot, and raise wal_keep_size or use a WAL archive"
              rule: "!has(self.cloudNativePG) || !has(self.streaming.slot)"
          status:
            description: "What is known of the city: observed in the city itself,\
              \ read from its heartbeat elsewhere."
            properties:
              conditions:
                description: "Reachable: the city is polled or sends heartbeats. Fenceable:\
                  \ fencing works there, so it may become primary. Placed: no two\
                  \ members of its Patroni cluster share a place. ServicesAvailable:\
                  \ the users of every service are served, here or elsewhere; of another\
                  \ city: its own instances serve. Replicating: its replication lag\
                  \ is within the RPO. With spec.capacity CapacityHeadroom: its requests\
                  \ are within its capacity, and the other cities could take them;\
                  \ Responsive: its p95 is within its bound. With spec.streaming.linkMegabitsPerSecond\
                  \ LinkHeadroom: the WAL fits through its network link. With spec.backups\
                  \ BackupFresh. With spec.reporting ReportingAvailable. With spec.costs\
                  \ CostsKnown. Unknown is what couldn't be measured. Reported only\
                  \ for the operator's own city: ServicesPlaced: the main and the\
                  \ backup instances of each service are on as many Nodes as there\
                  \ are for them. Budgeted: which PodDisruptionBudgets keep enough\
                  \ of them running. ServicesScaled, where a service has scale: there\
                  \ are as many replicas as the users who come need."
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
              costs:
                description: "What a day of the city costs as it runs now; absent\
                  \ while nobody knows."
                properties:
                  currency:
                    description: "The currency of all amounts here."
                    type: "string"
                  database:
                    description: "The members of its Patroni cluster."
                    type: "number"
                  leading:
                    description: "What being primary adds, or would add: the WAL that\
                      \ is sent to the other cities. A switchover changes the costs\
                      \ by the difference of two cities."
                    type: "number"
                  perDay:
                    description: "Everything in the city's cluster."
                    type: "number"
                  services:
                    description: "The instances of each service."
                    items:
                      properties:
                        name:
                          description: "Name of the service."
                          type: "string"
                        perDay:
                          description: "What a day of its instances costs."
                          type: "number"
                      type: "object"
                    type: "array"
                type: "object"
              lagBytes:
                description: "Replication lag in bytes: how far the WAL that this\
                  \ city has replayed is behind the primary city's last known position."
                type: "integer"
              lagSeconds:
                description: "How old the data may be that this city's readers see,\
                  \ in seconds: since when the primary's known position has been beyond\
                  \ what this city has replayed, counted at the place that shows it.\
                  \ Known to within two renewals; absent until positions have been\
                  \ followed for long enough."
                type: "integer"
              lastSeen:
                description: "When this city was last polled, or sent a heartbeat\
                  \ (RFC 3339). Updated at most every half minute while nothing changes."
                type: "string"
              maker:
                description: "Whose operator made the city's Patroni cluster, such\
                  \ as Zalando; None where it is nobody's that Siaga knows."
                type: "string"
              members:
                description: "Healthy members of all members, such as 2/2."
                type: "string"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              permitUntil:
                description: "Until when this city has the primary role (RFC 3339),\
                  \ if it does."
                type: "string"
              placement:
                description: "What was done about members that share a place; absent\
                  \ while none do."
                properties:
                  evictions:
                    description: "How many were evicted for it."
                    type: "integer"
                  lastEviction:
                    description: "When the last of them was (RFC 3339)."
                    type: "string"
                  since:
                    description: "Since when they do (RFC 3339)."
                    type: "string"
                  surplus:
                    description: "How many Pods more there were then than places they\
                      \ were in."
                    type: "integer"
                type: "object"
              position:
                description: "Position in the write-ahead log as PostgreSQL prints\
                  \ it: written on a primary, received elsewhere."
                type: "string"
              role:
                description: "Primary, Standby, ReadOnly (no leader, not standby)\
                  \ or Unknown."
                type: "string"
              servicePlacement:
                description: "The same for instances of services, of those kinds of\
                  \ which any do."
                items:
                  properties:
                    name:
                      description: "The service and the kind, such as shop-main."
                      type: "string"
                    placement:
                      description: "What was done about them."
                      properties:
                        evictions:
                          description: "How many were evicted for it."
                          type: "integer"
                        lastEviction:
                          description: "When the last of them was (RFC 3339)."
                          type: "string"
                        since:
                          description: "Since when they do (RFC 3339)."
                          type: "string"
                        surplus:
                          description: "How many Pods more there were then than places\
                            \ they were in."
                          type: "integer"
                      type: "object"
                  type: "object"
                type: "array"
              services:
                description: "The city's services, as many as are known."
                items:
                  properties:
                    message:
                      description: "Why they are sent there, and what would change\
                        \ that."
                      type: "string"
                    name:
                      description: "Name of the service."
                      type: "string"
                    route:
                      description: "Main, Backup, Nowhere, or the city whose gateway\
                        \ they go to: where this city's users are sent. Reported only\
                        \ for the operator's own city."
                      type: "string"
                    serving:
                      description: "Main, Backup or None: which of the city's own\
                        \ instances work."
                      type: "string"
                    since:
                      description: "Since when they are sent there (RFC 3339)."
                      type: "string"
                  type: "object"
                type: "array"
              systemIdentifier:
                description: "PostgreSQL's system identifier: equal in all cities\
                  \ of an estate."
                type: "string"
              timeline:
                description: "PostgreSQL's timeline."
                type: "integer"
              ways:
                description: "The round-trip times from this city to the others, measured\
                  \ while PostgreSQL answered at their streaming addresses. With synchronous\
                  \ replication a commit waits for the nearest."
                items:
                  properties:
                    city:
                      description: "The other city."
                      type: "string"
                    roundTrip:
                      description: "The round-trip time, such as 12ms; absent until\
                        \ PostgreSQL has answered, which it does where the primary\
                        \ is."
                      type: "string"
                  type: "object"
                maxItems: 7
                type: "array"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
