# One release in each city's cluster, in the namespace siaga-system; only city and quorum differ from city to city.

# The name of this city, as FailoverPolicy.spec.cities and the CityCluster call it. Required.
city: ""

# true installs only the member of the quorum, for an estate of two cities (docs/two-cities.md). city is then the name
# of the witness, quorum.member must be enabled, and quorum.endpoints is not needed.
witness: false

quorum:
  # The members of the quorum, this city's own first. Required.
  endpoints: []
  # The Secret with ca.crt, tls.crt and tls.key: this city's client certificate for the quorum.
  certificateSecret: siaga-quorum
  # This city's member of the quorum, if it isn't run apart from the operator (docs/quorum.md). Needs cert-manager.
  member:
    enabled: false
    # How each city's member is reached from the others: jakarta: quorum.jakarta.example.org
    hosts: {}
    # The cities' networks, this one's included, as the network plugin sees them.
    networks: []
    # Signs in every city by the same authority.
    issuerRef: {group: cert-manager.io, kind: ClusterIssuer, name: siaga-quorum}
    # "existing" only while a lost member is replaced.
    state: new
    image: ETCD
    storageClass: ""
    size: 10Gi
    # For the load balancer through which the other cities reach it, for example to make that internal.
    serviceAnnotations: {}
    # The member takes the operator's priorityClassName and tolerations, unless you set them here. It doesn't take the
    # operator's nodeSelector and affinity: its volume may exist on one Node only. Change one city at a time, because the member restarts.
    priorityClassName: ""
    tolerations: []
    nodeSelector: {}
    affinity: {}
    annotations: {}
    podLabels: {}
    podAnnotations: {}
  # The CronJob for snapshots and the Job for users. They run the member's image, and their values work as the member's do.
  jobs:
    # A static busybox, because etcd's image has no shell.
    shellImage: BUSYBOX
    priorityClassName: ""
    tolerations: []
    nodeSelector: {}
    affinity: {}
    annotations: {}
    podLabels: {}
    podAnnotations: {}
  # Users and roles of the quorum, for all cities, by a Job after each install and upgrade: in one city's release only, once that city's
  # member runs and the Secrets siaga-quorum-users and siaga-quorum-user are there (docs/quorum.md).
  users:
    enabled: false
    # All cities of the quorum.
    cities: []
    # Each FailoverPolicy, as namespace/name.
    estates: []

# Where Siaga may change Pods, claims, ConfigMaps and Services: "*" is everywhere. Name the namespaces with its
# resources, which must exist; or none, if their own manifests have the RoleBinding that kubectl siaga init writes
# (docs/security.md).
namespaces: ["*"]

# The ConfigMap siaga-guards, with the programs that the database's Pods mount (docs/discard.md). Name the namespaces of
# your databases, unless they get it from kubectl siaga init.
guards:
  namespaces: []

image:
  # A placeholder, which the project doesn't own. Always set your own image (docs/install.md).
  repository: ghcr.io/siaga-dev/siaga
  # The chart's own version if nothing is named.
  tag: ""
  # Such as sha256:0123...
  digest: ""
# For the Pods of the operator and of the quorum.
imagePullSecrets: []
# For every object and every Pod.
commonLabels: {}

# As a subchart, Siaga also takes imagePullSecrets, commonLabels, priorityClassName, tolerations and nodeSelector from
# global, and accepts enabled for the parent's condition. With namespaceOverride it runs outside the parent's namespace.
namespaceOverride: ""

# Every replica renews primacy, one of them decides.
replicas: 2

# The names of further operator Deployments. Each runs the namespaces whose label siaga.dev/shard has its name, and has
# the same values as the first (docs/sizing.md#shards). settings.SIAGA_MAX_ESTATES limits each of them, to 100 by default.
shards: []

# A quarter of the memory limit is heap: enough for a hundred estates. On a Node with no processor time to spare the request is what an operator gets, and who gets
# none can't renew primacy.
resources:
  requests: {cpu: 250m, memory: 256Mi}
  limits: {memory: 512Mi}
# If it is empty, the operator has the chart's own class siaga, and the quorum has none.
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
# For the operator's Deployment, and for its Pods.
annotations: {}
podLabels: {}
podAnnotations: {}

# More settings, as environment variables, such as SIAGA_PAGE_ENABLED: "false". config/samples/settings.env lists them. A list such as
# SIAGA_REACH_FORBIDDEN replaces the default: repeat what is to stay.
# OTEL_EXPORTER_OTLP_ENDPOINT: "http://otel-collector.observability:4317" switches traces on (docs/tracing.md).
settings: {}

# The admission policy and the rights for cities that run CloudNativePG (docs/cloudnativepg.md).
cloudNativePG:
  enabled: false

# A ServiceMonitor and a PrometheusRule, where the Prometheus Operator is.
monitoring:
  enabled: false
  # kube-prometheus-stack selects only those with its label, such as release: kube-prometheus-stack
  labels: {}

# ConfigMaps that Grafana's sidecar finds by the label grafana_dashboard.
dashboards:
  enabled: false
