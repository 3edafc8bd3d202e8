/// Notifies clients of changes: Pub/Sub, WATCH, blocked keys, client-side caching.
///
/// | file | responsibility |
/// |---|---|
/// | [PubSub] | all channels and their subscribers |
/// | [RecentMessages] | messages that subscribers miss during a handoff to a new master |
/// | [WatchTable] | all observers, by key |
/// | [BlockingKeys] | clients blocked on keys, as in BLPOP |
/// | [Invalidations] | sends invalidation messages |
/// | `TrackingTable`, `BroadcastTracking` | which clients have read which keys; BCAST clients by prefix |
/// | [KeyspaceEvents] | keyspace notifications |
@NullMarked
package io.redisreplicaset.datanode.command.notify;

import org.jspecify.annotations.NullMarked;
