---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  name: "failoverpolicies.siaga.dev"
spec:
  group: "siaga.dev"
  names:
    kind: "FailoverPolicy"
    categories:
    - "siaga"
    plural: "failoverpolicies"
    shortNames:
    - "fop"
    singular: "failoverpolicy"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.holder"
      name: "Holder"
      priority: 0
      type: "string"
    - jsonPath: ".status.epoch"
      name: "Epoch"
      priority: 0
      type: "integer"
    - jsonPath: ".status.phase"
      name: "Phase"
      priority: 0
      type: "string"
    - jsonPath: ".status.level"
      name: "Level"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Fenced\")].status"
      name: "Fenced"
      priority: 1
      type: "string"
    - jsonPath: ".status.lastDecision.reason"
      name: "Reason"
      priority: 1
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "One estate: which cities it spans, which of them is primary,\
          \ and when it fails over. An estate is one database with its standbys, and\
          \ a city is one Kubernetes cluster. The same manifest is applied in every\
          \ city."
        properties:
          spec:
            description: "Who the cities are, how fast a loss must be noticed, and\
              \ what may be lost. Durations are text such as 8s or 1m30s."
            properties:
              cities:
                description: "The cities of the estate: an odd number from three on,\
                  \ or an even number and a witness. Each is the name of a CityCluster\
                  \ in the same namespace. The order breaks ties when a new primary\
                  \ is chosen. A city that is added or removed here counts once all\
                  \ cities agree: see the condition CitiesAgreed."
                items:
                  maxLength: 32
                  minLength: 1
                  pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                  type: "string"
                maxItems: 7
                minItems: 1
                type: "array"
              cloudNativePG:
                description: "For cities that run CloudNativePG: the timing of their\
                  \ fencing agents. It takes the place of patroni. Left out: a retryTimeout\
                  \ of 5s."
                properties:
                  retryTimeout:
                    description: "How long a primary goes on while its API server\
                      \ doesn't answer: the agent's --retry-timeout. An asynchronous\
                      \ failover waits that much longer while an instance is not known\
                      \ to be guarded. A city whose agents have a longer one may not\
                      \ become primary."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                required:
                - "retryTimeout"
                type: "object"
                x-kubernetes-validations:
                - message: "cloudNativePG.retryTimeout must be at least 3s: the agent\
                    \ asks the API server once a second"
                  rule: "(self.retryTimeout.endsWith('d') ? timestamp(int(self.retryTimeout.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.retryTimeout))\
                    \ >= duration('3s')"
              coolDown:
                default: "10m"
                description: "How long after a change of primary no automatic failback\
                  \ happens. It never holds up a failover from a primary that dies."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              databaseDownAfter:
                default: "30s"
                description: "How long the primary city's Patroni cluster may be without\
                  \ a running primary, its own failover included, before the city\
                  \ releases the primary role. If a failover follows the previous\
                  \ one within four times this duration, the duration doubles, up\
                  \ to eightfold. That prevents endless failovers when the databases\
                  \ of all cities fail."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              discard:
                description: "What Siaga does before it rewinds a member or deletes\
                  \ its data. Keep, also if left out: it keeps a copy and goes on,\
                  \ and asks only if no copy can be made. Ask: it waits for kubectl\
                  \ siaga discard. Delete: it goes on without a copy. A pause holds\
                  \ all of these acts."
                pattern: "^(Keep|Ask|Delete)$"
                type: "string"
              dryRun:
                default: false
                description: "True changes nothing anywhere: what would be done is\
                  \ shown in status and as an Event. An estate that Siaga already\
                  \ manages keeps its leases, and its -rw and -ro Services go on following\
                  \ its database."
                type: "boolean"
              failback:
                default: "Manual"
                description: "Whether the primary returns to preferredPrimary by itself,\
                  \ by a switchover, once that city is a standby again and the cool-down\
                  \ has passed. Manual: ask with switchover."
                pattern: "^(Manual|Automatic)$"
                type: "string"
              fence:
                default: {}
                description: "When the old primary counts as certainly fenced."
                properties:
                  alwaysWait:
                    description: "True makes a synchronous failover wait for the fence\
                      \ too, as an asynchronous one does. Writes then stop for longer,\
                      \ but two cities never accept writes at once, even if commits\
                      \ have stopped waiting unnoticed. Set it alike in all cities."
                    type: "boolean"
                  stopMargin:
                    default: "2s"
                    description: "What an immediate stop of PostgreSQL may take."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  watchdogRequired:
                    default: false
                    description: "True when every Patroni member runs with a required\
                      \ watchdog, which resets a frozen machine. The fence grace is\
                      \ then Patroni's ttl. False: it is stopMargin."
                    type: "boolean"
                type: "object"
              lease:
                default:
                  duration: "15s"
                  renewEvery: "3s"
                  margin: "2s"
                description: "How long the primary role lasts, and how often it is\
                  \ renewed."
                properties:
                  duration:
                    default: "15s"
                    description: "How long the primary role lasts without a renewal.\
                      \ A city that can't renew stops accepting writes before another\
                      \ may be promoted."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  margin:
                    default: "2s"
                    description: "How much earlier the permit inside the city expires\
                      \ than the quorum's lease can: the largest difference allowed\
                      \ between the clocks of the operator and of Patroni in one city."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  renewEvery:
                    default: "3s"
                    description: "How often the primary city renews it, and each city\
                      \ sends a heartbeat."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "lease.duration must lie between 5s and 5m: shorter is\
                    \ lost to an election of the quorum, longer keeps an estate without\
                    \ writes"
                  rule: "(self.duration.endsWith('d') ? timestamp(int(self.duration.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.duration)) >= duration('5s')\
                    \ && (self.duration.endsWith('d') ? timestamp(int(self.duration.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.duration)) <= duration('5m')"
                - message: "lease.renewEvery must be at least 500ms"
                  rule: "(self.renewEvery.endsWith('d') ? timestamp(int(self.renewEvery.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.renewEvery)) >=\
                    \ duration('500ms')"
                - message: "lease.margin must be at least 1s: it covers the difference\
                    \ of clocks inside a city"
                  rule: "(self.margin.endsWith('d') ? timestamp(int(self.margin.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.margin)) >= duration('1s')"
                - message: "lease.duration - lease.margin must be a whole number of\
                    \ seconds: the permit's Lease counts in seconds"
                  rule: "((self.duration.endsWith('d') ? timestamp(int(self.duration.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.duration)) - (self.margin.endsWith('d')\
                    \ ? timestamp(int(self.margin.replace('d', '')) * 86400) - timestamp(0)\
                    \ : duration(self.margin))).getMilliseconds() % 1000 == 0"
              onReplicasLost:
                default: "Wait"
                description: "What a synchronous estate does when too few other cities\
                  \ receive its commits. Wait: commits wait until enough do. Degrade:\
                  \ replication is asynchronous until then."
                pattern: "^(Wait|Degrade)$"
                type: "string"
              onRpoBreach:
                default: "Hold"
                description: "What to do when even the best candidate has more replication\
                  \ lag than the RPO allows. Hold: stay read-only and open an Incident.\
                  \ Promote: go on and report the loss."
                pattern: "^(Hold|Promote)$"
                type: "string"
              onServicesDown:
                default: "ReadOnly"
                description: "What to do when all services of the primary city have\
                  \ been down for servicesDownAfter. ReadOnly: its database refuses\
                  \ writes until one works again, and its users read in the nearest\
                  \ city. MovePrimary: the primary moves to the nearest city whose\
                  \ services work, by a switchover, at most once after each change\
                  \ of primary and not before coolDown has passed."
                pattern: "^(ReadOnly|MovePrimary)$"
                type: "string"
              patroni:
                default:
                  ttl: "30s"
                  loopWait: "10s"
                  retryTimeout: "10s"
                description: "The timing that Patroni is configured with in every\
                  \ city. Without the fencing agent, a city whose Patroni is slower\
                  \ than this may not become primary."
                properties:
                  loopWait:
                    default: "10s"
                    description: "Patroni's loop_wait."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  retryTimeout:
                    default: "10s"
                    description: "Patroni's retry_timeout."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                  ttl:
                    default: "30s"
                    description: "Patroni's ttl."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "Patroni accepts no ttl below 20s, loopWait below 1s or\
                    \ retryTimeout below 3s: raise it"
                  rule: "(self.ttl.endsWith('d') ? timestamp(int(self.ttl.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.ttl)) >= duration('20s')\
                    \ && (self.loopWait.endsWith('d') ? timestamp(int(self.loopWait.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.loopWait)) >= duration('1s')\
                    \ && (self.retryTimeout.endsWith('d') ? timestamp(int(self.retryTimeout.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.retryTimeout))\
                    \ >= duration('3s')"
              paused:
                default: false
                description: "True pauses failovers, switchovers, rewinds and deletions:\
                  \ what would have been done is shown in status and as an Event.\
                  \ Leases go on being renewed, so the primary keeps working."
                type: "boolean"
              placement:
                default: {}
                description: "How the members of each city's Patroni cluster are kept\
                  \ apart."
                properties:
                  minAvailable:
                    default: 1
                    description: "How many members of a city a drain or an eviction\
                      \ must leave running. Siaga keeps a PodDisruptionBudget that\
                      \ says so, unless the members have one already."
                    maximum: 15.0
                    minimum: 1.0
                    type: "integer"
                  repair:
                    default: "Evict"
                    description: "What is done about members that share a place. Evict:\
                      \ one that can be spared is evicted through the Eviction API,\
                      \ which honours budgets, while all others work and a Node has\
                      \ room. Report: it is only said."
                    pattern: "^(Evict|Report)$"
                    type: "string"
                  topologyKey:
                    default: "kubernetes.io/hostname"
                    description: "The Node label that names a failure domain. No two\
                      \ members may be in the same one."
                    maxLength: 316
                    minLength: 1
                    pattern: "^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$"
                    type: "string"
                type: "object"
              preferredPrimary:
                description: "The city that is primary when nothing is wrong."
                maxLength: 32
                type: "string"
              publicNames:
                description: "Names by which users outside of the clusters find the\
                  \ estate. Siaga writes a DNSEndpoint for ExternalDNS in each city.\
                  \ Left out: none."
                properties:
                  names:
                    description: "The names, each of a host of its own."
                    items:
                      properties:
                        city:
                          description: "The city whose users this name is for: that\
                            \ city publishes it, and it resolves to where its users\
                            \ are sent, also if that is another city. Left out: the\
                            \ name is the estate's, published by the primary city,\
                            \ and resolves to where that city's users are sent."
                          maxLength: 32
                          minLength: 1
                          type: "string"
                        host:
                          description: "The full host name, such as orders.example.org.\
                            \ It must lie in a zone that ExternalDNS manages."
                          maxLength: 253
                          minLength: 3
                          pattern: "^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)+[a-z]([-a-z0-9]{0,61}[a-z0-9])?$"
                          type: "string"
                        service:
                          description: "With to: Service the name of the service in\
                            \ spec.services of the CityClusters."
                          maxLength: 32
                          minLength: 1
                          pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: "string"
                        to:
                          description: "Primary: where writes go, the publicAddresses.primary\
                            \ of the primary city. Readers: where reads go. Service:\
                            \ the gateway of the city that serves."
                          pattern: "^(Primary|Readers|Service)$"
                          type: "string"
                      required:
                      - "host"
                      - "to"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "service says which service a name resolves to: give\
                          \ it with to: Service, and only there"
                        rule: "(self.to == 'Service') == has(self.service)"
                      - message: "the primary has no city of its own: only the primary\
                          \ city may publish where writes go; remove city"
                        rule: "self.to != 'Primary' || !has(self.city)"
                    maxItems: 32
                    minItems: 1
                    type: "array"
                  ttl:
                    default: "30s"
                    description: "How long resolvers may remember the records. Some\
                      \ providers have a minimum of their own."
                    maxLength: 16
                    minLength: 2
                    pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                    type: "string"
                required:
                - "names"
                type: "object"
                x-kubernetes-validations:
                - message: "publicNames names a host twice: a name has one target,\
                    \ and one city publishes it"
                  rule: "self.names.all(n, self.names.exists_one(m, m.host == n.host))"
                - message: "publicNames.ttl must lie between 5s and 1h: users go to\
                    \ a city that is gone for as long as they remember its address"
                  rule: "(self.ttl.endsWith('d') ? timestamp(int(self.ttl.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.ttl)) >= duration('5s')\
                    \ && (self.ttl.endsWith('d') ? timestamp(int(self.ttl.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.ttl)) <= duration('1h')"
                - message: "publicNames.ttl must be a whole number of seconds: so\
                    \ the domain name system counts"
                  rule: "(self.ttl.endsWith('d') ? timestamp(int(self.ttl.replace('d',\
                    \ '')) * 86400) - timestamp(0) : duration(self.ttl)).getMilliseconds()\
                    \ % 1000 == 0"
              replication:
                default: "Asynchronous"
                description: "The replication mode between cities. Asynchronous: a\
                  \ failover may lose the last writes. Synchronous: each commit waits\
                  \ until half of all cities, rounded down, have received it. No failover\
                  \ then loses an acknowledged write, and each commit takes one more\
                  \ network round trip."
                pattern: "^(Asynchronous|Synchronous)$"
                type: "string"
              rpo:
                default: "10s"
                description: "Recovery point objective: at most how many seconds of\
                  \ acknowledged writes a failover may lose. That includes the replication\
                  \ lag, and what the primary acknowledges in a network partition\
                  \ until its operator stops the commits. The condition RpoCovered\
                  \ says whether the timeouts can keep it."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              rpoBytes:
                description: "A further bound on the same loss, in bytes of WAL between\
                  \ the last known position of the primary and the candidate. Left\
                  \ out: only rpo counts."
                minimum: 0.0
                type: "integer"
              rto:
                default: "3m"
                description: "Recovery time objective: how long writes may be impossible.\
                  \ A failover that took longer is reported."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              servicesBackAfter:
                default: "1m"
                description: "How long a better instance must have worked without\
                  \ a break before users go back to it, so that an unstable instance\
                  \ doesn't get them."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              servicesDownAfter:
                default: "3m"
                description: "How long all instances of a service, main and backup,\
                  \ may be down before the city's users are sent to another city.\
                  \ Counts for onServicesDown as well."
                maxLength: 16
                minLength: 2
                pattern: "^([0-9]+d|([0-9]+([.][0-9]{1,2})?h)?([0-9]+([.][0-9]{1,2})?m)?([0-9]+([.][0-9]{1,3})?s)?([0-9]+ms)?)$"
                type: "string"
              switchover:
                description: "A request for a switchover. Each id is carried out once."
                properties:
                  acceptSlotLoss:
                    description: "Whether to go on although logical replication slots\
                      \ are lost whose consumers have unread changes. Left out: the\
                      \ switchover waits."
                    type: "boolean"
                  id:
                    description: "Any text that is new for each request: a request\
                      \ with a known id is not repeated."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                  to:
                    description: "The city that shall be primary."
                    maxLength: 32
                    minLength: 1
                    type: "string"
                required:
                - "id"
                - "to"
                type: "object"
              witness:
                description: "With two, four or six cities: the place that runs one\
                  \ more member of the quorum, but no database and no operator. Its\
                  \ etcd member has this name."
                maxLength: 32
                minLength: 1
                pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                type: "string"
            required:
            - "cities"
            - "preferredPrimary"
            type: "object"
            x-kubernetes-validations:
            - message: "cities must name at least three cities, or two cities and\
                \ a witness: with fewer, no majority survives the loss of one"
              rule: "self.cities.size() >= 3 || self.cities.size() == 2 && has(self.witness)"
            - message: "cities must name an odd number of cities, unless there is\
                \ a witness: set witness, or add or remove a city"
              rule: "self.cities.size() % 2 == 1 || has(self.witness)"
            - message: "witness is only for an even number of cities: remove it, because\
                \ an odd number has a majority without it"
              rule: "!has(self.witness) || self.cities.size() % 2 == 0"
            - message: "witness must not be one of cities: name a third place, which\
                \ doesn't fail together with a city"
              rule: "!has(self.witness) || !(self.witness in self.cities)"
            - message: "cities names a city twice: list each city once"
              rule: "self.cities.all(c, self.cities.exists_one(d, d == c))"
            - message: "preferredPrimary is not one of cities: name a listed city,\
                \ or add it to cities"
              rule: "self.preferredPrimary in self.cities"
            - message: "switchover.to is not one of cities: name a listed city"
              rule: "!has(self.switchover) || self.switchover.to in self.cities"
            - message: "publicNames gives a name to a city that is not one of cities:\
                \ name a listed city"
              rule: "!has(self.publicNames) || self.publicNames.names.all(n, !has(n.city)\
                \ || n.city in self.cities)"
            - message: "rto must be more than zero: no failover takes no time; 3m\
                \ is usual"
              rule: "(self.rto.endsWith('d') ? timestamp(int(self.rto.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.rto)) > duration('0s')"
            - message: "rpo must be more than zero: 10s is usual; to lose no acknowledged\
                \ write, set replication: Synchronous"
              rule: "(self.rpo.endsWith('d') ? timestamp(int(self.rpo.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.rpo)) > duration('0s')"
            - message: "lease.duration is shorter than Patroni's timing allows: it\
                \ must be at least lease.renewEvery + lease.margin + patroni.retryTimeout,\
                \ so that a pause which Patroni tolerates doesn't cause a failover"
              rule: "has(self.cloudNativePG) || (self.lease.duration.endsWith('d')\
                \ ? timestamp(int(self.lease.duration.replace('d', '')) * 86400) -\
                \ timestamp(0) : duration(self.lease.duration)) >= (self.lease.renewEvery.endsWith('d')\
                \ ? timestamp(int(self.lease.renewEvery.replace('d', '')) * 86400)\
                \ - timestamp(0) : duration(self.lease.renewEvery)) + (self.lease.margin.endsWith('d')\
                \ ? timestamp(int(self.lease.margin.replace('d', '')) * 86400) - timestamp(0)\
                \ : duration(self.lease.margin)) + (self.patroni.retryTimeout.endsWith('d')\
                \ ? timestamp(int(self.patroni.retryTimeout.replace('d', '')) * 86400)\
                \ - timestamp(0) : duration(self.patroni.retryTimeout))"
            - message: "lease.duration must be at least lease.renewEvery + lease.margin\
                \ + cloudNativePG.retryTimeout: raise it, or lower the others"
              rule: "!has(self.cloudNativePG) || (self.lease.duration.endsWith('d')\
                \ ? timestamp(int(self.lease.duration.replace('d', '')) * 86400) -\
                \ timestamp(0) : duration(self.lease.duration)) >= (self.lease.renewEvery.endsWith('d')\
                \ ? timestamp(int(self.lease.renewEvery.replace('d', '')) * 86400)\
                \ - timestamp(0) : duration(self.lease.renewEvery)) + (self.lease.margin.endsWith('d')\
                \ ? timestamp(int(self.lease.margin.replace('d', '')) * 86400) - timestamp(0)\
                \ : duration(self.lease.margin)) + (self.cloudNativePG.retryTimeout.endsWith('d')\
                \ ? timestamp(int(self.cloudNativePG.retryTimeout.replace('d', ''))\
                \ * 86400) - timestamp(0) : duration(self.cloudNativePG.retryTimeout))"
            - message: "patroni.ttl must be at least patroni.loopWait + 2 * patroni.retryTimeout,\
                \ as Patroni itself demands: raise ttl or lower the others"
              rule: "(self.patroni.ttl.endsWith('d') ? timestamp(int(self.patroni.ttl.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.patroni.ttl)) >= (self.patroni.loopWait.endsWith('d')\
                \ ? timestamp(int(self.patroni.loopWait.replace('d', '')) * 86400)\
                \ - timestamp(0) : duration(self.patroni.loopWait)) + (self.patroni.retryTimeout.endsWith('d')\
                \ ? timestamp(int(self.patroni.retryTimeout.replace('d', '')) * 86400)\
                \ - timestamp(0) : duration(self.patroni.retryTimeout)) + (self.patroni.retryTimeout.endsWith('d')\
                \ ? timestamp(int(self.patroni.retryTimeout.replace('d', '')) * 86400)\
                \ - timestamp(0) : duration(self.patroni.retryTimeout))"
            - message: "servicesDownAfter must lie between 1s and 24h: users must\
                \ not leave the city for a single lost answer"
              rule: "(self.servicesDownAfter.endsWith('d') ? timestamp(int(self.servicesDownAfter.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.servicesDownAfter))\
                \ >= duration('1s') && (self.servicesDownAfter.endsWith('d') ? timestamp(int(self.servicesDownAfter.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.servicesDownAfter))\
                \ <= duration('24h')"
            - message: "servicesBackAfter must lie between 1s and 24h: without it,\
                \ what comes and goes would take users along"
              rule: "(self.servicesBackAfter.endsWith('d') ? timestamp(int(self.servicesBackAfter.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.servicesBackAfter))\
                \ >= duration('1s') && (self.servicesBackAfter.endsWith('d') ? timestamp(int(self.servicesBackAfter.replace('d',\
                \ '')) * 86400) - timestamp(0) : duration(self.servicesBackAfter))\
                \ <= duration('24h')"
          status:
            description: "What the operator of this city knows of the estate, what\
              \ it decided last and why, and how earlier failovers and switchovers\
              \ went."
            properties:
              comparison:
                description: "How each city's PostgreSQL differs from the primary's;\
                  \ without the cities that haven't reported. It is up to a minute\
                  \ old."
                items:
                  properties:
                    city:
                      description: "The city."
                      type: "string"
                    differences:
                      description: "What differs, the gravest first; absent if nothing\
                        \ is known to."
                      items:
                        properties:
                          message:
                            description: "What was found, and the remedy."
                            maxLength: 1000
                            type: "string"
                          severity:
                            description: "Unfit: as primary the city would fail or\
                              \ corrupt indexes, so it ranks last. Warning: it works\
                              \ now, and will cause trouble. Harmless: it changes\
                              \ no level."
                            type: "string"
                        type: "object"
                      maxItems: 6
                      type: "array"
                    freeDiskPercent:
                      description: "How much of that member's fullest volume is free;\
                        \ absent without the fencing agent."
                      type: "integer"
                    version:
                      description: "PostgreSQL's version in the member that leads\
                        \ there, such as 18.6."
                      type: "string"
                  type: "object"
                maxItems: 7
                type: "array"
              conditions:
                description: "Ready: the estate has one writing primary and streaming\
                  \ standbys. Valid: the spec and its CityClusters are valid. QuorumReachable.\
                  \ QuorumSpread: no one city has so many members of the quorum that\
                  \ its loss takes the majority, and the witness answers. CitiesAgreed:\
                  \ spec.cities is in force, and the same in every city. QuorumSound:\
                  \ the quorum's members answer, have users and space, raise no alarm\
                  \ and are new enough, and nothing there is too long to be Siaga's.\
                  \ Fenced: fencing works in this city, so it is True on a healthy\
                  \ primary too. ShardAssigned, if shards are used: the shard that\
                  \ the namespace's label names runs the estate. FreezeCovered and\
                  \ PromotionCovered: the fencing agents guard every member, so a\
                  \ primary or a promotion stops even if the engine is frozen and\
                  \ the operator is dead. WritesOpen: nothing in Patroni's configuration\
                  \ closes writes here. Synchronous, while spec.replication asks for\
                  \ that: PostgreSQL is seen to make commits wait, so no failover\
                  \ loses an acknowledged write. CitiesCompatible: every city has\
                  \ the settings, extensions, collations and disk that a primary needs.\
                  \ LoginsAccepted: each member's next replication connection would\
                  \ be accepted. DnsHealthy, if the quorum or a city has a host name:\
                  \ DNS answers for it. DiscardPending, while a rewind or a deletion\
                  \ of data waits. NamesPublished, while spec.publicNames asks for\
                  \ any: what this city is to publish is in its DNSEndpoints. Applied,\
                  \ from the first refusal on: the API server takes all that Siaga\
                  \ does for the policy."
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
              copies:
                description: "The copies that were kept in this city before data was\
                  \ rewound or deleted, newest first."
                items:
                  properties:
                    createdAt:
                      description: "When it was made (RFC 3339)."
                      type: "string"
                    epoch:
                      description: "The epoch whose primary lacks this data; absent\
                        \ if that is unknown."
                      type: "integer"
                    expiresAt:
                      description: "When it is removed (RFC 3339). Absent for a PersistentVolume,\
                        \ which stays until you delete it."
                      type: "string"
                    kind:
                      description: "WAL: a folder on the member's own volume. VolumeSnapshot.\
                        \ PersistentVolume: a volume that was retained."
                      type: "string"
                    member:
                      description: "The member whose data it is."
                      type: "string"
                    name:
                      description: "The path of the folder, or the name of the object."
                      type: "string"
                    report:
                      description: "Of WAL: the ConfigMap that lists those transactions."
                      type: "string"
                    timeline:
                      description: "Of WAL: the timeline on which it ends, for recovery_target_timeline."
                      type: "integer"
                    transactions:
                      description: "Of WAL: how many transactions it has that the\
                        \ primary lacks; absent if they could not be read."
                      type: "integer"
                  required:
                  - "createdAt"
                  - "kind"
                  - "member"
                  - "name"
                  type: "object"
                type: "array"
              discard:
                description: "Data that Siaga would rewind or delete in this city;\
                  \ absent unless that waits."
                properties:
                  claims:
                    description: "The PersistentVolumeClaims whose data would go."
                    items:
                      type: "string"
                    type: "array"
                  id:
                    description: "What kubectl siaga discard --approve takes; absent\
                      \ if no approval is asked for."
                    type: "string"
                  members:
                    description: "The members whose data would go."
                    items:
                      type: "string"
                    type: "array"
                  message:
                    description: "What would go, why, and what it waits for."
                    type: "string"
                type: "object"
              epoch:
                description: "The highest epoch this city has seen. It grows by one\
                  \ with every change of primary."
                type: "integer"
              history:
                description: "The last ten changes of epoch, and ten outages that\
                  \ began no epoch, newest first."
                items:
                  properties:
                    completedAt:
                      description: "When clients could commit again (RFC 3339); absent\
                        \ while they can't, and if the next epoch came first."
                      type: "string"
                    divergedBytes:
                      description: "Bytes of WAL that only the old primary had when\
                        \ it came back; absent until then. They were given up."
                      type: "integer"
                    divergedFrom:
                      description: "When the last transaction before those bytes was\
                        \ committed, by the old primary's clock (RFC 3339)."
                      type: "string"
                    divergedUntil:
                      description: "When the last transaction in those bytes was committed,\
                        \ by the old primary's clock (RFC 3339)."
                      type: "string"
                    epoch:
                      description: "The epoch that began, or in which the outage happened."
                      type: "integer"
                    from:
                      description: "The previous primary city."
                      type: "string"
                    incident:
                      description: "The Incident that this city declared for the failover.\
                        \ If you delete that Incident, it is not declared again."
                      type: "string"
                    lostBytes:
                      description: "Bytes of WAL that only the old primary had. Absent\
                        \ as long as that isn't certain: after a failover, also inside\
                        \ a city, until the old primary itself is measured."
                      type: "integer"
                    lostBytesAtLeast:
                      description: "While lostBytes is absent: bytes of WAL that the\
                        \ old primary is known to have had and the new one never received."
                      type: "integer"
                    lostBytesAtMost:
                      description: "While lostBytes is absent: what may be lost, at\
                        \ the rate at which WAL was written in the minute before;\
                        \ once the old primary is back, up to the end of the segment\
                        \ in which its WAL ended."
                      type: "integer"
                    lostSecondsAtMost:
                      description: "While the old primary has not come back: only\
                        \ what it acknowledged in its last so many seconds may be\
                        \ lost."
                      type: "number"
                    lostTransactions:
                      description: "How many transactions only the old primary had\
                        \ committed; absent until its WAL is kept. kubectl siaga lost\
                        \ lists them."
                      type: "integer"
                    reason:
                      description: "Why. An epoch begins with Adopted, SwitchedOver,\
                        \ HolderLost, HolderSealed or QuorumWiped. An outage inside\
                        \ an epoch is LocalFailover, PrimaryDown, Switching, SwitchoverCalledOff,\
                        \ CommitsWaited, WritesClosed or PrimarySilent."
                      type: "string"
                    rtoSeconds:
                      description: "Seconds from startedAt to completedAt: the outage\
                        \ that clients saw, to a second or two. Absent for an adoption,\
                        \ and if it isn't known."
                      type: "number"
                    startedAt:
                      description: "When writes stopped or, if no operator saw that,\
                        \ when the old primary's city sent its last heartbeat (RFC\
                        \ 3339)."
                      type: "string"
                    to:
                      description: "The city that took over, or went on."
                      type: "string"
                    traceID:
                      description: "The OpenTelemetry trace of this change of primary,\
                        \ where this city's operator sends traces."
                      type: "string"
                  type: "object"
                maxItems: 20
                type: "array"
              holder:
                description: "The city that has the primary role, as this city sees\
                  \ it; absent when nobody does or the quorum can't be asked."
                type: "string"
              ifLost:
                description: "What would be decided if a city were lost now, for each\
                  \ city and the witness; absent while the quorum can't be asked.\
                  \ The next primary is calculated again every half minute."
                items:
                  properties:
                    at:
                      description: "When this was found (RFC 3339)."
                      type: "string"
                    city:
                      description: "The city."
                      type: "string"
                    message:
                      description: "A sentence for a human."
                      maxLength: 1000
                      type: "string"
                    primary:
                      description: "Who would be primary then; absent when nobody\
                        \ would."
                      type: "string"
                    reason:
                      description: "One word for why."
                      type: "string"
                    scaling:
                      description: "Which city would scale up for its users; absent\
                        \ where no service says what scales it."
                      items:
                        properties:
                          city:
                            description: "The city to which its users would go; absent\
                              \ when none has the capacity."
                            type: "string"
                          from:
                            description: "How many replicas work there now."
                            type: "integer"
                          needed:
                            description: "How many are needed."
                            type: "integer"
                          service:
                            description: "The service."
                            type: "string"
                          to:
                            description: "How many there would be."
                            type: "integer"
                        type: "object"
                      maxItems: 8
                      type: "array"
                    withinSeconds:
                      description: "After how many seconds at most it would be promoted;\
                        \ absent when nothing would move."
                      type: "integer"
                  type: "object"
                maxItems: 7
                type: "array"
              lastDecision:
                description: "What was decided last, and why."
                properties:
                  action:
                    description: "The act: Hold, AwaitFence, Contend, Promote, Serve,\
                      \ CloseWrites, OpenWrites, Demote, Note, CallOff, StepDown,\
                      \ Expel, Release, RecordStopped, Follow, Reclone, MarkStandby,\
                      \ CloneAnew, AwaitReceipts, WriteReceipts, RecordCities, StopReceiving,\
                      \ TellSeal, NameLeader, Reinitialize, Restart, AwaitDiscard\
                      \ or AllowRewind."
                    type: "string"
                  message:
                    description: "A sentence for a human: what happened, why, and\
                      \ what comes next."
                    type: "string"
                  reason:
                    description: "One word for why."
                    type: "string"
                  since:
                    description: "Since when (RFC 3339)."
                    type: "string"
                type: "object"
              lastHolder:
                description: "The city that held the highest epoch this city has seen,\
                  \ kept in case the quorum loses its data."
                type: "string"
              level:
                description: "Readiness of the estate: Normal, Siaga 3 (degraded,\
                  \ writes are safe), Siaga 2 (one more failure stops writes or loses\
                  \ more than the RPO), Siaga 1 (writes stopped or data at risk)."
                type: "string"
              levelHistory:
                description: "The last ten levels as this city saw them, newest first.\
                  \ Normal is listed too, and shows when the estate recovered."
                items:
                  properties:
                    level:
                      description: "Normal, Siaga 3, Siaga 2 or Siaga 1."
                      type: "string"
                    reasons:
                      description: "Why, as it was then."
                      items:
                        type: "string"
                      maxItems: 4
                      type: "array"
                    since:
                      description: "From when on (RFC 3339)."
                      type: "string"
                  type: "object"
                maxItems: 10
                type: "array"
              levelReasons:
                description: "Why the level is not Normal."
                items:
                  type: "string"
                maxItems: 16
                type: "array"
              levelSince:
                description: "Since when the level is what it is (RFC 3339)."
                type: "string"
              logicalSlots:
                description: "The primary's logical replication slots, and those that\
                  \ were lost lately. The fencing agent reports them."
                items:
                  properties:
                    database:
                      description: "Its database; absent if it was lost."
                      type: "string"
                    name:
                      description: "Its name in PostgreSQL."
                      type: "string"
                    problem:
                      description: "Why it would not survive in every other city,\
                        \ or when it was lost; absent if all is well."
                      maxLength: 1000
                      type: "string"
                    survivesIn:
                      description: "The cities in which its consumer would go on without\
                        \ a gap, if the primary moved there now."
                      items:
                        type: "string"
                      maxItems: 6
                      type: "array"
                  type: "object"
                maxItems: 64
                type: "array"
              observedGeneration:
                description: "The generation of the spec that this status describes."
                type: "integer"
              phase:
                description: "Adopting, Primary, Standby, Fencing, AwaitingFence,\
                  \ Promoting, Rejoining, Recloning, Switching, ReadOnly, Paused or\
                  \ Invalid: what this city is doing."
                type: "string"
              publicNames:
                description: "What this city publishes of spec.publicNames; absent\
                  \ while that is nothing."
                items:
                  properties:
                    host:
                      description: "The host name."
                      type: "string"
                    targets:
                      description: "The addresses, or the one other name, that it\
                        \ resolves to."
                      items:
                        type: "string"
                      maxItems: 8
                      type: "array"
                    type:
                      description: "A, AAAA or CNAME."
                      type: "string"
                  type: "object"
                maxItems: 64
                type: "array"
              quorumID:
                description: "The cluster ID of the quorum that this city uses. If\
                  \ a starting operator finds another ID, the quorum was created again\
                  \ or restored from a backup. It then waits for a heartbeat from\
                  \ every city."
                maxLength: 64
                type: "string"
              replication:
                description: "The replication mode that is in effect, whatever the\
                  \ spec asks for; absent while the quorum can't be asked."
                properties:
                  commitWait:
                    description: "How long each commit waits for other cities, such\
                      \ as 12ms: the round trip to the farthest one that is needed.\
                      \ Absent while replication is asynchronous, or for a city that\
                      \ doesn't receive."
                    type: "string"
                  inStep:
                    description: "The other cities that receive the primary's WAL\
                      \ now."
                    items:
                      type: "string"
                    maxItems: 6
                    type: "array"
                  mode:
                    description: "Synchronous while a failover loses no acknowledged\
                      \ write, else Asynchronous."
                    type: "string"
                type: "object"
              summary:
                description: "Whether clients can write, whether a failover is possible,\
                  \ and the open incidents of other cities; absent while the operator\
                  \ doesn't run the estate."
                properties:
                  city:
                    description: "The city whose operator wrote this."
                    type: "string"
                  failover:
                    description: "Possible, Impossible or Unknown: whether another\
                      \ city would take over without a human, if the primary city\
                      \ were lost now."
                    type: "string"
                  failoverReason:
                    description: "One word for why a failover is impossible or unknown."
                    type: "string"
                  incidentsElsewhere:
                    description: "The open incidents of other cities, as the quorum\
                      \ last showed them: the most severe first, and at most 32."
                    items:
                      properties:
                        city:
                          description: "The city that works on it."
                          type: "string"
                        name:
                          description: "Its name in the city that declared it."
                          type: "string"
                        openedAt:
                          description: "When it was opened (RFC 3339); absent if that\
                            \ city doesn't report it."
                          type: "string"
                        phase:
                          description: "Declared, Reopened, Acknowledged or Mitigated."
                          type: "string"
                        severity:
                          description: "SEV1 to SEV4; absent if that city doesn't\
                            \ report it."
                          type: "string"
                        title:
                          description: "What is wrong; absent if that city doesn't\
                            \ report it."
                          type: "string"
                      type: "object"
                    maxItems: 32
                    type: "array"
                  incidentsUnknownIn:
                    description: "The cities that may have open incidents which incidentsElsewhere\
                      \ lacks, because they or the quorum are silent, or the list\
                      \ is full."
                    items:
                      type: "string"
                    maxItems: 7
                    type: "array"
                  pausedIn:
                    description: "The cities whose policy is paused."
                    items:
                      type: "string"
                    maxItems: 7
                    type: "array"
                  writer:
                    description: "The city that accepts writes; absent unless writes\
                      \ is Accepted."
                    type: "string"
                  writes:
                    description: "Accepted while clients can write. Switching, NoPrimary,\
                      \ PrimaryDown, CommitsWait or Closed while they can't. PrimarySilent,\
                      \ NoQuorum, Unmanaged or Unknown while this city doesn't know."
                    type: "string"
                type: "object"
              switchoverId:
                description: "The id of the last switchover that was carried out or\
                  \ given up."
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "metadata.name must begin with a letter and have no dot and at\
            \ most 60 characters, for the Services <name>-rw and <name>-ro are called\
            \ after it: give the policy another name"
          optionalOldSelf: true
          rule: "oldSelf.hasValue() || self.metadata.name.matches('^[a-z][-a-z0-9]{0,59}$')"
    served: true
    storage: true
    subresources:
      status: {}
