---
apiVersion: "scheduling.k8s.io/v1"
kind: "PriorityClass"
metadata:
  name: "siaga"
value: 1000000
preemptionPolicy: "Never"
description: "Siaga's operator, which renews the permits of the primaries."
