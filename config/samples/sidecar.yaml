# A sidecar that reads the data node's password and files, plus an extra volume and environment variable for the node.
apiVersion: redisreplicaset.io/v1alpha1
kind: RedisReplicaSet
metadata:
  name: audited
spec:
  replicas: 3
  podTemplate:
    initContainers:
      - name: prepare
        image: registry.example.com/tools:1
        args: [prepare, /dumps]
        volumeMounts:
          - {name: dumps, mountPath: /dumps}
    containers:
      - name: auditor
        image: registry.example.com/auditor:1
        args: [--address=localhost:6379, --password-file=/secret/password]
        ports:
          - {name: audit, containerPort: 8080}
        resources:
          limits: {memory: 64Mi}
        volumeMounts:
          - {name: password, mountPath: /secret, readOnly: true}
          - {name: data, mountPath: /data, readOnly: true}
    volumes:
      - name: dumps
        emptyDir: {sizeLimit: 1Gi}
    volumeMounts:
      - {name: dumps, mountPath: /dumps}
    env:
      - {name: TZ, value: Europe/Berlin}
