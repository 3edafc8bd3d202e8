# Rolling updates wait for approval before updating the master, and PVCs expand before they are full.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: invoices
spec:
  replicas: 3
  durability: Quorum
  update:
    master: Supervised
    stabilizationSeconds: 30
    maxLagBytes: 1048576
  persistence:
    enabled: true
    size: 1Gi
    autoGrow:
      maxSize: 10Gi
  hibernated: false # true deletes the pods and keeps the data
