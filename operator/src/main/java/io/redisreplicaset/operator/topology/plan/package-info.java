/// Plans the actions that bring a replica set to its desired state.
///
/// | file | responsibility |
/// |---|---|
/// | [TopologyPlanner], [Plan] | plans node creation and deletion, and labels; its result |
/// | `PeerLists` | the addresses that each data node has of the others |
/// | `Upstreams`, `VoterPlan` | each replica's upstream; the next voter change |
/// | `ReattachCheck` | when a replica may reattach to a relay that it bypassed |
/// | `TreeLayout` | the zone-aware layout of a replication tree |
/// | `CanaryStart`, `RollingUpdate` | a canary tests the user's configuration; nodes are replaced one by one |
/// | [StopCheck] | whether the data survives a planned stop |
/// | [BrokenNodes] | replaces outdated data nodes that cannot run or load their data |
/// | [SwitchoverTargets] | the candidates for a switchover |
/// | [SpreadTargets] | the replicas to which a sharded set may move the master |
/// | [PreferredMaster] | the switchover that honours `replica-priority` |
/// | [BusyRestart] | restarts a data node that stays busy |
/// | [VolumeSnapshotSource] | chooses the data node for a VolumeSnapshot |
/// | [EpochChangeRequest] | a request for a new epoch, which only the state machine in `failover` grants |
/// | [ObservedChanges] | Events for the changes between two observations |
@NullMarked
package io.redisreplicaset.operator.topology.plan;

import org.jspecify.annotations.NullMarked;
