/// A replica set's observed state, desired state and failover record.
///
/// | file | responsibility |
/// |---|---|
/// | [ClusterView] | all inputs to a decision, at one instant |
/// | [ObservedSet], [ObservedNode] | the existing data nodes; one of them |
/// | [KubernetesNodes] | the zones of their Kubernetes nodes, and which are being drained |
/// | [Observation] | a timestamped observation: unknown does not mean absent |
/// | [NodeStatus], [DiskSpace] | a data node's reported status; its disk usage |
/// | [MasterFault] | why the master takes no writes |
/// | [Activity] | how long a data node has been busy or stalled |
/// | [SourceReport] | the master's report on replication from an external source |
/// | [PeerReport], [RejectedCommand] | a peer's heartbeat state; the last rejected command |
/// | [HistoryPosition], [Address], [NodeFailure] | epoch and offset; host and port; why a node is not running |
/// | [SetIntent], [StorageKind] | the desired state; the kind of storage |
/// | [MaintenanceIntent], [RolloutGates] | fan-out, fenced nodes and hibernation; rolling update gates |
/// | [StopFacts], [TrialSave], [RestartLimits] | the inputs of the check before a planned stop |
/// | [SetRecord] | the failover record, updated only by compare-and-swap |
/// | [MasterRecord], [MasterEndpoint] | the master and its epoch; the master Service's endpoint |
/// | [VoterGroup], [Voter] | the voters and the write quorum; one voter |
/// | [Attempt], [LastFailover], [DataLoss] | an epoch change in progress; the last failover; the last data loss |
/// | [Deadlines], [NetworkDeadlines] | shared timeouts and backoffs; those that grow with the detection timeout |
/// | [SpreadRequest] | a sharded set's request for a switchover |
/// | [Reachability] | which data nodes are unreachable |
/// | [BusyNodes] | detects busy and stalled data nodes |
/// | [Action] | the actions that both runtimes execute |
/// | [RuntimeChanges] | settings and users that clients changed on one data node, and the warning about them |
/// | [MasterSign] | when a master last responded to this coordinator |
/// | [FailoverTimeline] | a failover's duration by stage, for reports and metrics |
/// | [ReplicationReport] | a data node's full syncs, backlog and throttling |
@NullMarked
package io.redisreplicaset.operator.topology.model;

import org.jspecify.annotations.NullMarked;
