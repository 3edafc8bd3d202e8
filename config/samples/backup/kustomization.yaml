apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - to-a-bucket.yaml
  - with-an-iam-role.yaml
  - to-azure.yaml
  - to-google-cloud.yaml
  - from-a-bucket.yaml
  - from-an-archive.yaml
  - to-a-volume.yaml
  - once.yaml
  - restored.yaml
  - verify-an-archive.yaml
  - remove-an-archive.yaml
