# A read-only replica of an external Redis, until `kubectl rrs cutover profiles` moves the writes here.
# The source may also be the Service of a set in another cluster. More in docs/import.md.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: profiles
spec:
  replicas: 3
  source:
    host: redis.legacy.example.com
    port: 6380
    username: importer
    secretRef: {name: legacy-redis} # reads the key `password`
    tls: {caSecretName: legacy-ca}  # reads the key `ca.crt`
