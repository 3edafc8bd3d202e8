# Least-privilege ACL users and custom settings, all changeable without a restart. A user can log in once its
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
    rotationGraceSeconds: 600 # how long the old password stays valid after a rotation
    users:
      - name: shop
        rules: "~cart:* +@read +@write +@connection -@dangerous"
        secretRef: {name: carts-users, key: shop}
      - name: reports
        rules: "%R~* +@read +@connection -@dangerous"
        secretRef: {name: carts-users, key: reports}
