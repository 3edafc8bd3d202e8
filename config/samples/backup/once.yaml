# One backup, now, to the store of the set. The same: kubectl rrs backup ledger --name before-the-upgrade
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSetBackup
metadata:
  name: before-the-upgrade
spec:
  setName: ledger
