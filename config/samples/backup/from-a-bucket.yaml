# A new set restored without a backup object, for example in another cluster. List the bucket to find the path.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: carts-again
spec:
  bootstrap:
    fromBackup:
      store:
        s3: {bucket: shop-backups, region: eu-central-1, secretName: backup-keys}
      path: prod/shop/carts/20261224T030000Z-carts-202612240300-5e1f09ab-1.rdb
