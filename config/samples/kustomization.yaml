apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cache.yaml
  - quorum.yaml
  - users.yaml
  - tls.yaml
  - import.yaml
  - chain.yaml
  - tree.yaml
  - exposed.yaml
  - all-nodes.yaml
  - node-port.yaml
  - sidecar.yaml
  - restored.yaml
  - supervised.yaml
  - persistent.yaml
  - sharded.yaml
