# Backed up to Google Cloud Storage with GKE's workload identity. Create the ServiceAccount first, and grant it
# roles/storage.objectUser on the bucket:
#   kubectl create serviceaccount redis-backups
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: ratings
spec:
  backup:
    schedule: "0 3 * * *"
    store:
      gcs:
        bucket: shop-backups
        serviceAccountName: redis-backups
