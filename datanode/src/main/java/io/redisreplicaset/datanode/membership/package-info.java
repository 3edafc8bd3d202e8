/// The data node's half of the failover protocol: a state machine without sockets, files or a clock.
///
/// ```
///             boot: writes closed, whatever the previous role
///                 │                              │ its last FOLLOW is not older than its promise
///                 ▼                              ▼
///  FENCE    ┌───────────┐      FOLLOW      ┌───────────┐   FENCE: link closed, still replica
///    ┌──────┤  JOINING  ├─────────────────►│  REPLICA  │◄──────────────────────────┐
///    │      └───────────┘                  └─────┬─────┘                           │
///    ▼                       PROMOTE, under the  │                                 │ FOLLOW:
///  ┌───────────┐             promise just made   ▼                                 │ clients dropped
///  │  FENCED   │◄──────────────────────────┌───────────┐   FOLLOW of a later epoch │
///  │ ≤ 1 s:    │  FENCE, or a peer reports │  MASTER   ├───────────────────────────┤
///  │ clients   │  a later promise          │           │                           │
///  │ blocked   ├──────────────────────────►└───────────┘                           │
///  └─────┬─────┘  PROMOTE of the same node: blocked commands run                   │
///        └─────────────────────────────────────────────────────────────────────────┘
/// ```
///
/// [NodeMembership] is the entry point. The coordinator controls it through [CoordinatorCommands], and [ReplicaSide]
/// holds the rules for a replica.
///
/// The invariants, and the classes that enforce them:
///
/// - a promise is on disk before it is reported: [CoordinatorCommands], [NodeMeta], and the order of effects;
/// - a write runs only on the master of the highest epoch that this node knows, while a majority answers its
///   heartbeats: [WriteGate];
/// - an OK is sent only once enough voters hold the write in this epoch: [QuorumGate];
/// - a node that may have lost acknowledged writes reports that until it provably holds them again: [Intactness];
/// - a full sync never replaces newer data with older data: [FullSyncGuard];
/// - a full sync replaces an earlier copy only once it is on disk: [ReceivedCopy].
///
/// **Why a fenced master may block its clients instead of disconnecting them.** After the promise it executes nothing,
/// sends no replies and counts no acks, so to the other nodes the clients might as well be gone. An unexecuted command
/// either runs after a promotion, as a write of the later epoch, or is rejected. An executed command gets its pending
/// reply only once the later epoch's marker, which comes *after* it in the same stream, is committed: every future
/// master holds that marker and so everything before it. Otherwise it never gets a reply. The wait ends within
/// [MembershipConfig#PARK_NANOS].
@NullMarked
package io.redisreplicaset.datanode.membership;

import org.jspecify.annotations.NullMarked;
