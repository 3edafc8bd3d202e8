# Exposed through a load balancer, with access limited to one application and one IP range.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: gateway
spec:
  replicas: 3
  services:
    type: LoadBalancer
    loadBalancerSourceRanges: [10.20.0.0/16]
    annotations:
      # Targets are Kubernetes nodes. With pods as targets, use all-nodes.yaml.
      service.beta.kubernetes.io/aws-load-balancer-nlb-target-type: instance
      service.beta.kubernetes.io/aws-load-balancer-scheme: internal
  networkPolicy:
    enabled: true
    clientNamespaces: [web]
    clientPodLabels:
      app: storefront
    clientCidrs: [10.20.0.0/16]
  podTemplate:
    imagePullSecrets: [registry]
