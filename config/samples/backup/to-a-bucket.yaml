# Nightly backups to S3; the last 14 are kept. Create the credentials first:
#   kubectl create secret generic backup-keys --from-file=AWS_ACCESS_KEY_ID --from-file=AWS_SECRET_ACCESS_KEY
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: carts
spec:
  backup:
    schedule: "0 3 * * *"
    keep: 14
    store:
      s3: {bucket: shop-backups, prefix: prod, region: eu-central-1, secretName: backup-keys}
