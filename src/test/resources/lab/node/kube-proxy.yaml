apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: iptables
clientConnection: {kubeconfig: /run/node/kube-proxy.kubeconfig}
clusterCIDR: "{{pods}}" # what comes from elsewhere is masqueraded, so its answer returns through this Node
oomScoreAdj: 0
conntrack: {maxPerCore: 0} # the limit belongs to the machine
