# A new set with the data that `carts` had at one time. `kubectl rrs archive carts` lists the times and flushes.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: carts-restored
spec:
  bootstrap:
    fromArchive:
      store:
        s3: {bucket: shop-backups, region: eu-central-1, secretName: backup-keys}
      path: prod/shop/carts
      until: {time: "2026-12-29T10:41:07Z"} # or {beforeFlush: <id>}, or {latest: true}
