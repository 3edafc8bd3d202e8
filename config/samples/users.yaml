# Users with the least rights, and settings: all of it can be changed while the set runs. A user logs in once its
# Secret exists: kubectl create secret generic carts-users --from-literal=shop=... --from-literal=reports=...
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: carts
spec:
  replicas: 3
  config:
    maxmemory-policy: volatile-lru
  auth:
    rotationGraceSeconds: 600 # a replaced password logs in for so long
    users:
      - name: shop
        rules: "~cart:* +@read +@write +@connection -@dangerous"
        secretRef: {name: carts-users, key: shop}
      - name: reports
        rules: "%R~* +@read +@connection -@dangerous"
        secretRef: {name: carts-users, key: reports}
