# An on-demand backup to the set's backup store. Equivalent to: kubectl rrs backup ledger --name before-the-upgrade
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSetBackup
metadata:
  name: before-the-upgrade
spec:
  setName: ledger
