apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: cache
spec:
  replicas: 3
  durability: Quorum
  failover: {detectionTimeoutMillis: 5000}
  config: {enable-debug-command: "yes", appendonly: "yes"}
