# TLS for clients and between the nodes, from a CA that the operator creates and renews. Applications find ca.crt and a
# rediss:// uri in the Secret payments-connection. More in docs/tls.md.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: payments
spec:
  replicas: 3
  tls:
    dnsNames: [payments.example.com] # besides those of the Services and pods
    # secretName: payments-tls       # instead of dnsNames: your own certificate, for example from cert-manager
    # allowPlain: true               # while applications move to TLS
