# Refuses copies of the master's EndpointSlice, which would lead the clients of a restored set to the original's master.
# Needs Kubernetes 1.30. The chart installs it; otherwise: kubectl apply -f <this file>
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: endpointslices.redisreplicaset.io
spec:
  # An error in the policy must never block a failover.
  failurePolicy: Ignore
  matchConstraints:
    objectSelector:
      matchLabels:
        endpointslice.kubernetes.io/managed-by: redisreplicaset-operator
    resourceRules:
      - apiGroups: [discovery.k8s.io]
        apiVersions: [v1]
        resources: [endpointslices]
        operations: [CREATE, UPDATE]
  validations:
    - expression: >-
        !has(object.endpoints) || object.endpoints == null ||
        object.endpoints.all(e, !has(e.targetRef) || e.targetRef.namespace == request.namespace)
      message: >-
        this EndpointSlice leads to the master of a RedisReplicaSet in another namespace.
        Leave it out: the operator creates the right one
    - expression: request.operation != 'CREATE' || has(object.metadata.ownerReferences)
      message: >-
        this EndpointSlice is a copy, and holds the address of a former master of a RedisReplicaSet.
        Leave it out: the operator creates the right one
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: endpointslices.redisreplicaset.io
spec:
  policyName: endpointslices.redisreplicaset.io
  validationActions: [Deny]
