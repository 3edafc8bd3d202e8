# Each data node has its own PVC, which is kept when the set is deleted.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: sessions
spec:
  replicas: 3
  durability: Quorum # or QuorumFsync: slower, but acknowledged writes survive a power loss on all nodes
  persistence:
    enabled: true
    size: 1Gi
  resources:
    requests:
      cpu: 250m
      memory: 512Mi
    limits:
      memory: 512Mi
