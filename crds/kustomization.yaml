apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - redisreplicasets.redisreplicaset.io.yaml
  - redisreplicasetbackups.redisreplicaset.io.yaml
  - redisshardedsets.redisreplicaset.io.yaml
