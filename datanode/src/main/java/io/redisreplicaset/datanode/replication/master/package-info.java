/// The master side of replication: replica sessions, snapshot sharing and acknowledgements. A replica with sub-replicas
/// uses the same code to act as their master.
///
/// ```
///   full sync (PSYNC or SYNC)                    partial sync
///            │                                        │
///            ▼                                        │
///    AWAITING_SNAPSHOT ──► RECEIVING_SNAPSHOT         │
///     (an empty line        │ $<length>   │ $EOF:     │
///      each second)         │             ▼           │
///                           │        AWAITING_ACK     │
///                           │             │ first ACK │
///                           ▼             ▼           ▼
///                         ONLINE ◄────────┴───────────┘
/// ```
/// The replication stream is retained from the snapshot's offset, and is sent once the replica is ONLINE.
///
/// | file | duty |
/// |---|---|
/// | [ReplicaSession] | the upstream's state for one replica |
/// | [SnapshotSharing] | when a snapshot starts, and which replicas share it |
/// | [AckLedger] | counts replicas for WAIT and `min-replicas-to-write` |
/// | [FailoverRequest] | FAILOVER: which replica takes over, and when |
/// | [CommitFeed] | when a replica is sent the commit offset |
/// | [ArchiveFeed] | when an archiver is sent the stream, and the time |
/// | [CommitWindow], [CatchUpThrottle] | how far writes may get ahead of a quorum; of one lagging replica |
/// | [ProgressWatch] | whether writers wait for a replica at all |
/// | [OutputLimitWatch] | the replica output buffer limit |
/// | [SendPacer] | when new writes are sent to a replica |
@NullMarked
package io.redisreplicaset.datanode.replication.master;

import org.jspecify.annotations.NullMarked;
