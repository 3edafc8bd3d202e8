# Backed up with an IAM role (IRSA) instead of access keys, and encrypted with a KMS key. Create the ServiceAccount first:
#   kubectl create serviceaccount redis-backups
#   kubectl annotate serviceaccount redis-backups eks.amazonaws.com/role-arn=arn:aws:iam::123456789012:role/redis-backups
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: wishlists
spec:
  backup:
    schedule: "0 3 * * *"
    store:
      s3:
        bucket: shop-backups
        region: eu-central-1
        virtualHosted: true
        serviceAccountName: redis-backups
        serverSideEncryption: aws:kms
        kmsKeyId: alias/redis-backups
