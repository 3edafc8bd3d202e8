# A new set restored from a backup. Passwords, TLS and settings are not restored.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: ledger-again
spec:
  replicas: 2
  tls: {}
  persistence: {enabled: true, size: 1Gi, reclaimPolicy: Delete}
  bootstrap:
    fromBackup: {name: before-the-upgrade}
