# Checks every file of the archives of the set `shop/carts`, in a store on a PVC. The report is in the Job's log.
# With a ReadWriteOnce PVC, add the nodeName of the set's archiver pod. docs/backup-stores.md has the options for other stores.
apiVersion: batch/v1
kind: Job
metadata:
  name: verify-carts
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: rrs
          image: docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT
          # For an encrypted archive, mount the Secret with the private key and add --identity=<its directory>.
          args: [archive, verify, --folder=/store, --path=shop/carts]
          env:
            - {name: JDK_JAVA_OPTIONS, value: -Xmx96m}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: store, mountPath: /store, readOnly: true} # --mark-damaged needs to write
      volumes:
        - name: store
          persistentVolumeClaim: {claimName: backups}
