# Behind a load balancer that targets pods. Every data node is a target, so a failover does not change the targets.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: checkout
spec:
  replicas: 3
  inheritedMetadata:
    labels:
      team: storefront
  services:
    masterAliases: [redis-master]
    allNodes:
      type: LoadBalancer
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-type: external
        service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: ip
        service.beta.kubernetes.io/aws-load-balancer-scheme: internal
