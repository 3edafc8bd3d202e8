# Backed up to a PVC every Sunday. Only the latest backup is kept.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: ledger
spec:
  replicas: 2
  tls: {}
  backup:
    schedule: "0 3 * * SUN"
    keep: 1
    store: {claimName: backups}
