# A fixed NodePort, dual-stack if the cluster supports it. The Secret edge-connection has the connection details.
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
