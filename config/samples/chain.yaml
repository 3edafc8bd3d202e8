# Chained replication: each replica replicates from the previous one, which saves the master's network bandwidth.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: feed
spec:
  replicas: 4
  topology:
    type: Chain
