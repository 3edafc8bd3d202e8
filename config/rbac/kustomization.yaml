apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - service-account.yaml
  - operator.yaml
  - hosts.yaml
  - leader.yaml
  - aggregate.yaml
