# Backed up to Azure Blob Storage with AKS's workload identity. Create the ServiceAccount first:
#   kubectl create serviceaccount redis-backups
#   kubectl annotate serviceaccount redis-backups azure.workload.identity/client-id=<the managed identity's client ID>
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: reviews
spec:
  backup:
    schedule: "0 3 * * *"
    store:
      azure:
        account: shopbackups
        container: redis
        serviceAccountName: redis-backups
