# At a fixed port of every host, in both IP families where the cluster has them. The Secret edge-connection tells the way.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: edge
spec:
  replicas: 3
  services:
    type: NodePort
    nodePort: 30079
    announcedHost: hosts.example.com
    ipFamilyPolicy: PreferDualStack
