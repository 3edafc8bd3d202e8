apiVersion: apps/v1
kind: Deployment
metadata:
  name: redisreplicaset-operator
  labels:
    app.kubernetes.io/name: redisreplicaset-operator
    app.kubernetes.io/instance: redisreplicaset-operator
    app.kubernetes.io/component: operator
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: redisreplicaset-operator
      app.kubernetes.io/instance: redisreplicaset-operator
      app.kubernetes.io/component: operator
  strategy:
    rollingUpdate:
      # The new one is ready to take the lease before the old one goes.
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: redisreplicaset-operator
        app.kubernetes.io/instance: redisreplicaset-operator
        app.kubernetes.io/component: operator
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
    spec:
      serviceAccountName: redisreplicaset-operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 15
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: docker.io/redisreplicaset/operator
          imagePullPolicy: IfNotPresent
          args:
            - operator
            - --data-node-image=docker.io/redisreplicaset/node:0.5.0-SNAPSHOT
            - --leader-election-lease=redisreplicaset-operator
            # Backups run in it. Change it together with the image above: kustomize looks into no argument.
            - --operator-image=docker.io/redisreplicaset/operator:0.5.0-SNAPSHOT
          env:
            - name: JDK_JAVA_OPTIONS
              value: -XX:MinRAMPercentage=42 -XX:MaxRAMPercentage=50
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 1
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 5
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 20
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 20
      topologySpreadConstraints:
        # Only nodes that can take the pod count, so a cluster with one such node runs every replica on it. Only pods of
        # one revision count, so those that a rollout is about to remove do not push the new ones together.
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: redisreplicaset-operator
              app.kubernetes.io/instance: redisreplicaset-operator
              app.kubernetes.io/component: operator
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: redisreplicaset-operator
              app.kubernetes.io/instance: redisreplicaset-operator
              app.kubernetes.io/component: operator
