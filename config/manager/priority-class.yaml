# A primary stops when no operator renews its permit. So ordinary Pods don't preempt an operator, and a full Node evicts it last.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: siaga}
value: 1000000
preemptionPolicy: Never # the Pod that made room for it could be the database
description: Siaga's operator, which renews the permits of the primaries.
