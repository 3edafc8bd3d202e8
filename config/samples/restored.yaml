# A new set restored from a VolumeSnapshot. To take one of the set in persistent.yaml:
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
