# Those who may view, edit or administer a namespace may do so with its sets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: redisreplicaset-operator-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasets, redisreplicasets/status, redisreplicasetbackups, redisreplicasetbackups/status]
    verbs: [get, list, watch]
  - apiGroups: [redisreplicaset.io]
    resources: [redisshardedsets, redisshardedsets/status]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: redisreplicaset-operator-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasets, redisreplicasets/scale, redisreplicasetbackups]
    verbs: [create, delete, deletecollection, get, patch, update]
  - apiGroups: [redisreplicaset.io]
    resources: [redisshardedsets, redisshardedsets/scale]
    verbs: [create, delete, deletecollection, get, patch, update]
