apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata: {name: cache}
spec:
  replicas: 1
  failover: {detectionTimeoutMillis: 30000}
  config: {enable-debug-command: 'yes'}
