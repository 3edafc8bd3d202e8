# What the operator may do. Of a set it changes the status, and takes annotations away that were commands; it reads a
# Secret by its name and lists none; it deletes pods, volumes, and a Service, budget or policy that is switched off; it runs
# nothing in a pod.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: redisreplicaset-operator
rules:
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasets]
    verbs: [create, delete, get, list, patch, watch]
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasets/status]
    verbs: [get, patch, update]
  # To own an object and block its owner's deletion, where a cluster asks for that.
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasets/finalizers]
    verbs: [update]
  # The shards of a RedisShardedSet are RedisReplicaSets, which the operator creates and deletes.
  - apiGroups: [redisreplicaset.io]
    resources: [redisshardedsets]
    verbs: [get, list, patch, watch]
  - apiGroups: [redisreplicaset.io]
    resources: [redisshardedsets/finalizers, redisshardedsets/status]
    verbs: [update]
  - apiGroups: [""]
    resources: [persistentvolumeclaims, pods, services]
    verbs: [create, delete, get, list, patch, watch]
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [create, get, list, patch, watch]
  # It makes the backups of a schedule, and deletes those that retention lets go. A Job goes with its backup.
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasetbackups]
    verbs: [create, delete, get, list, patch, watch]
  - apiGroups: [redisreplicaset.io]
    resources: [redisreplicasetbackups/status]
    verbs: [update]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [create, delete, get, list]
  # Through which the master's Service leads.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [create, get, list, update, watch]
  # OpenShift refuses a slice with a pod's address without this right. Other clusters ignore it.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices/restricted]
    verbs: [create]
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [create, get]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [create, delete, get, list, patch, watch]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [create, delete, get, list, patch, watch]
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, get, update]
  # Only Events say why a volume cannot be provisioned, attached or mounted.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  - apiGroups: ["", events.k8s.io]
    resources: [events]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: redisreplicaset-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: redisreplicaset-operator
subjects:
  - kind: ServiceAccount
    name: redisreplicaset-operator
    namespace: redisreplicaset-system
