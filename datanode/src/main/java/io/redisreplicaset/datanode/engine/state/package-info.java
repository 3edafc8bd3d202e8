/// Server state that many components share.
///
/// | file | responsibility |
/// |---|---|
/// | [Diagnostics], [NodeIdentity] | the counters and logs that INFO reports; run id, start time and certificates |
/// | [Dataset], [DatasetState] | keys, functions and cached scripts; whether they may be served and saved |
/// | [ClientState] | all clients, with their subscriptions, watched keys and ACL users |
/// | [BusyClock] | how long the main thread has been busy |
/// | [Functions] | stores the function libraries |
/// | [PauseGate] | CLIENT PAUSE and the server's own write pauses |
/// | [RuntimeState], [RuntimeStateReplicator] | `notify-keyspace-events` and loaded scripts; their replication |
/// | [HandoverRecords] | the records of a yield and a takeover, for a failback |
/// | [LoadProgress] | the progress of an RDB load |
/// | [SlotRecordStore] | a shard's slot record in the replication stream, the AOF and RDB files |
@NullMarked
package io.redisreplicaset.datanode.engine.state;

import org.jspecify.annotations.NullMarked;
