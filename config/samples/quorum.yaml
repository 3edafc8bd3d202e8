# No acknowledged write is lost when the master dies: the reply waits until two of three nodes have the write.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: orders
spec:
  replicas: 3
  durability: Quorum
  failover:
    detectionTimeoutMillis: 1000
