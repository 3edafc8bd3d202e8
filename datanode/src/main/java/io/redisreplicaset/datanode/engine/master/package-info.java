/// The master side of replication: tracks this node's replicas and sends them data.
///
/// ```
///   REPLCONF --> ReplconfHandler --> ReplicaPeer      the replica's address and capabilities
///   PSYNC -----> PsyncHandler
///                  partial resync --> ReplicaRegistry: the replication stream
///                  full sync -------> ReplicaSnapshots: an RDB, then the stream
/// ```
///
/// Start with [ReplicaRegistry].
@NullMarked
package io.redisreplicaset.datanode.engine.master;

import org.jspecify.annotations.NullMarked;
