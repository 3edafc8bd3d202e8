/// The master side of replication: tracks this node's replicas and sends them data.
///
/// ```
///   REPLCONF --> ReplconfHandler --> ReplicaPeer      the replica's address and capabilities
///   PSYNC -----> PsyncHandler
///                  partial resync --> ReplicaRegistry: the replication stream
///                  full sync -------> ReplicaSnapshots: an RDB, then the stream
/// ```
///
/// | file | what |
/// |---|---|
/// | [ReplicaRegistry] | all replicas: sends the stream, records acks, disconnects lagging replicas |
/// | [ReplicaBackPressure] | flow control: the offset at which writes wait for replicas |
/// | [ReplicaPeer] | one replica |
/// | [ReplicaOutput] | a replica's output channel |
/// | [ReplconfHandler] | REPLCONF |
/// | [PsyncHandler] | PSYNC and SYNC |
/// | [ReplicaSnapshots] | full syncs: assigns snapshots to replicas |
/// | [ReplicaGroup] | the replicas that share one snapshot |
/// | [FullSyncTransfer] | the RDB transfer to one replica |
/// | [FunctionsOnlyRdb] | an RDB without keys, for `redis-cli --functions-rdb` |
/// | `StreamSender` | writes the replication stream to the replicas' connections |
@NullMarked
package io.redisreplicaset.datanode.engine.master;

import org.jspecify.annotations.NullMarked;
