apiVersion: v2
name: redisreplicaset-operator
description: Keeps replicated Redis-protocol data alive - master, replicas, failover - on Kubernetes.
type: application
version: 0.5.0-SNAPSHOT
appVersion: 0.5.0-SNAPSHOT
# The rules of the CRD use CEL's quantity library.
kubeVersion: ">=1.29.0-0"
keywords:
  - redis
  - operator
  - replication
  - failover
