# Many readers in several zones: each node feeds two replicas, and a reader stays in its own zone.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: catalog
spec:
  replicas: 7
  topology:
    type: Tree
    maxFanOut: 2
    zoneSpread: Preferred
  services:
    trafficDistribution: PreferClose
  podDisruptionBudget:
    maxUnavailable: 2
