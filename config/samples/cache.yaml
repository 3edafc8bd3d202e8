apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: cache
spec:
  replicas: 3          # a master and two replicas
  durability: Async    # reply without waiting for replicas, as Redis does
