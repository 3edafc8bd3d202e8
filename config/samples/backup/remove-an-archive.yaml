# Shows what removing the archive of a deleted set would delete, with the IAM role of with-an-iam-role.yaml.
# Read the Job's log. Then delete the Job, add --yes, and apply this file again. Within an hour of the set's deletion,
# also add --set-is-deleted. docs/backup-stores.md has the options for other stores.
apiVersion: batch/v1
kind: Job
metadata:
  name: remove-wishlists-archive
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: redis-backups
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: rrs
          image: docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT
          args:
            - archive
            - remove
            - --bucket=shop-backups
            - --region=eu-central-1
            - --virtual-hosted
            - --pod-identity
            - --path=shop/wishlists/archive-0f0f0f0f
          env:
            - {name: JDK_JAVA_OPTIONS, value: -Xmx96m}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
