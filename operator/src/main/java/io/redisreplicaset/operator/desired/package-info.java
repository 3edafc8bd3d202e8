/// Builds the desired Kubernetes objects of a replica set from its spec, one file per kind.
///
/// Pure: the same spec always gives the same objects. Only the generated password is random, and the caller supplies
/// the generator. Classes that compare with live objects, such as [PodDifference], receive them as arguments.
///
/// | file | object |
/// |---|---|
/// | [NodePods] | Pod `<set>-<n>`; [NodeArguments] builds its arguments, [PodRevision] its revision hash |
/// | [InternalPasswordFile] | keeps a pod that was copied to another namespace from starting |
/// | [Ownership], [PruneProtection] | which objects a replica set may adopt; annotations against Argo CD pruning |
/// | [NodeVolumes] | PVC `data-<set>-<n>`; [SetIdentity] identifies the replica set that owns its data |
/// | [VolumeSnapshots] | VolumeSnapshot of a PVC, on request |
/// | [NodeServices] | Services `<set>` (master), `<set>-ro` (replicas), `<set>-nodes` (headless), `<set>-sentinel` |
/// | [MasterEndpointSlice] | EndpointSlice of the master's Service, which the operator writes itself |
/// | [FormerMasters] | its unready endpoints, which keep connections open after a switchover |
/// | [NodeSecret] | Secrets `<set>-auth` (unless the user supplies one), `<set>-internal`, `<set>-profile` |
/// | [ExternalService] | Service `<set>-external` of a sharded set, with a port per shard |
/// | [ConnectionSecret] | Secret `<set>-connection` for applications; [ExternalAddress] is for external clients |
/// | [TlsSecret] | Secrets `<set>-tls-nodes` and `<set>-tls-ca`; [TlsSetup] holds a pod's TLS settings |
/// | [ArchiverPod], `TransferPod` | the archiver's pod; what it shares with the pods of backup Jobs |
/// | [BackupJobs] | backup Jobs; [BackupNames] names the Jobs and files |
/// | [RestoreContainer], `TransferContainer` | the restore init container; the part shared with backup Jobs |
/// | [NodeServiceAccount] | ServiceAccount `<set>`, without permissions |
/// | [DisruptionBudget] | PodDisruptionBudget `<set>` |
/// | [SetNetworkPolicy] | NetworkPolicy `<set>`, if enabled |
///
/// Data nodes read passwords from mounted Secrets, never from arguments or environment variables.
///
/// | supporting file | purpose |
/// |---|---|
/// | [Names], [Labels] | object names; labels and selectors |
/// | [PodResize] | whether a running pod can be resized in place |
/// | `Metadata` | namespace, owner reference and labels of an object |
/// | [Annotations], [PodFields] | read the annotations of an object, and the parts of a pod |
/// | [UserMetadata] | the labels and annotations that the spec adds to objects |
/// | [NodeContainer], [NodeImage], [NodePorts] | the data node's container, image and ports |
/// | [LimitRangeDefaults] | the resources that a pod has from a LimitRange |
/// | [PodSpread], [DefaultResources] | topology spread constraints; default resource requests |
/// | [PvcRequest], [RestartRequest] | annotations: a PVC's original request; a requested rolling restart |
/// | [PvcName], `ScratchSpace` | the names of PVCs and their replacements; the location of temporary files |
/// | `PodAdditions` | applies `spec.podTemplate` to a pod |
/// | `NodeMemory`, `NodeProbes` | the JVM's caps on heap and buffers; the kubelet's probes |
/// | [MemorySizing] | the memory limit that a `maxmemory` needs, and the reverse |
/// | [GracePeriod] | whether the termination grace period allows a final save |
/// | [ShardSets], [ShardRollout] | the replica set of each shard; which shard gets a changed template next |
/// | [ShardQuota] | which shards wait for a ResourceQuota, and which could free some |
/// | [ShardCreation] | whether a shard may be created over an existing replica set or its PVCs |
/// | [MeshProtocols], [SharedMemory] | the protocols that a service mesh sees; hides credentials from its sidecar |
/// | `Cidr` | the canonical form of an address range |
/// | [SteadyState] | whether a status allows maintenance |
/// | [EphemeralStorage] | the space that a data node without a PVC needs, and may use |
/// | [DefaultStorageRequest] | the `ephemeral-storage` request of a new set without volumes |
@NullMarked
package io.redisreplicaset.operator.desired;

import org.jspecify.annotations.NullMarked;
