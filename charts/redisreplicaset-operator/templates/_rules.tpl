{{- /*
The operator's permissions in managed namespaces, shared by the ClusterRole and each Role.

It updates a set's status and removes processed command annotations. It gets Secrets by name and never lists them.
It deletes pods, PVCs, and disabled Services, PodDisruptionBudgets and NetworkPolicies. It cannot exec into pods.
*/}}
{{- define "rrs.rules" -}}
- apiGroups: [redisreplicaset.io]
  resources: [redisreplicasets]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [redisreplicaset.io]
  resources: [redisreplicasets/status]
  verbs: [get, patch, update]
# Some clusters require this for owner references with blockOwnerDeletion.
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
# Creates scheduled backups, annotates finished ones and deletes expired ones. A Job is deleted with its backup.
- apiGroups: [redisreplicaset.io]
  resources: [redisreplicasetbackups]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [redisreplicaset.io]
  resources: [redisreplicasetbackups/status]
  verbs: [update]
# Runs backups and restore tests, and deletes the Jobs of finished tests.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [create, delete, get, list]
# Routes the master's Service to the current master.
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [create, get, list, update, watch]
# OpenShift requires this for an EndpointSlice with a pod's address. Other clusters ignore it.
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
{{- end }}
