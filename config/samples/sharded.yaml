# Cluster mode: 16,384 hash slots over three replica sets, for Redis Cluster clients.
# Change `shards`, and the slots migrate online.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisShardedSet
metadata:
  name: catalog
spec:
  shards: 3
  template:
    replicas: 3
    durability: Quorum
