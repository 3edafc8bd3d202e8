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
/// Start with [ReplicaSession]. [FlowControl] decides when writes wait for replicas.
@NullMarked
package io.redisreplicaset.datanode.replication.master;

import org.jspecify.annotations.NullMarked;
