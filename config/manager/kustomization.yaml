apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - operator.yaml
  - disruption-budget.yaml
images:
  - name: docker.io/redisreplicaset/operator
    newTag: 0.5.0-SNAPSHOT
