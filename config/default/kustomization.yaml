# The operator for all namespaces, in redisreplicaset-system: kubectl apply --server-side -k config/default
# The chart under charts/ installs the same, and also the admission policy: see docs/installation.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: redisreplicaset-system
labels:
  - pairs:
      app.kubernetes.io/part-of: redisreplicaset
      app.kubernetes.io/managed-by: kustomize
resources:
  - namespace.yaml
  - ../crd
  - ../rbac
  - ../manager
