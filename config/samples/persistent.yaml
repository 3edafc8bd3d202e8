# Each node on a volume of its own, which stays when the set is deleted.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: sessions
spec:
  replicas: 3
  durability: Quorum # or QuorumFsync: slower, and a power cut of all nodes loses nothing
  persistence:
    enabled: true
    size: 1Gi
  resources:
    requests:
      cpu: 250m
      memory: 512Mi
    limits:
      memory: 512Mi
