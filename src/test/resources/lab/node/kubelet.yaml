apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///var/lib/containerd.sock
clusterDNS: ["{{dns}}"]
clusterDomain: cluster.local
resolvConf: ""
authentication: {x509: {clientCAFile: /run/node/ca.crt}}
volumePluginDir: /var/lib/kubelet/volume-plugins
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
# The machine isn't the Node's own.
protectKernelDefaults: true
oomScoreAdj: 0
maxOpenFiles: {{files}}
localStorageCapacityIsolation: false
evictionHard: {memory.available: 100Mi}
imageGCHighThresholdPercent: 100 # an image that is removed can't be pulled again
containerLogMaxSize: 1Gi
