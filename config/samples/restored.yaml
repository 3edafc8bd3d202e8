# A new set with the data of a VolumeSnapshot, such as the one that this makes of persistent.yaml:
#   kubectl annotate rrs sessions redisreplicaset.io/volume-snapshot=sessions-monday
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: sessions-again
spec:
  replicas: 3
  durability: Quorum
  persistence:
    enabled: true
    size: 1Gi
    fromVolumeSnapshot: sessions-monday
