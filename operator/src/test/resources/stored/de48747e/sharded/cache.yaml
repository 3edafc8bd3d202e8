apiVersion: redisreplicaset.io/v1alpha1
kind: RedisShardedSet
metadata:
  name: cache
spec:
  shards: 2
  template:
    replicas: 1
    failover: {detectionTimeoutMillis: 30000}
    config: {enable-debug-command: "yes", appendonly: "yes"}
