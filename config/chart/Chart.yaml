apiVersion: v2
name: siaga
description: Automatic failover of PostgreSQL/Patroni between Kubernetes clusters, with a fence that holds when the operator is dead
type: application
version: VERSION
appVersion: VERSION
kubeVersion: ">=1.30.0-0"
home: https://placeholder.example.org/siaga
sources: [https://placeholder.example.org/siaga]
keywords: [postgresql, patroni, failover, operator, slo]
maintainers: [{name: Siaga}]
