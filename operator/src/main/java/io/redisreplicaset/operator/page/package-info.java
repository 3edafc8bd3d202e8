/// The web dashboard: each replica set's current topology, its recent failovers by stage, and its events. It is
/// read-only in the operator; the local runtime adds [Controls].
///
/// ```
///   coordinator ──events, timelines───► SetJournal (bounded)
///        └──────────last view─────────────┐  │
///                                      DashboardSet ──► SetDto ──JSON──► SseSubscribers ──► browser
/// ```
///
/// Each subscriber's thread polls cached state four times per second. The dashboard never queries a data node, and a
/// coordinator never waits for a browser. The front end is three static files in `resources/page`.
///
/// | file | duty |
/// |---|---|
/// | [PageServer] | the HTTP server and its routes |
/// | `RequestGuard` | rejects cross-site requests and DNS rebinding |
/// | `SseSubscribers` | a bounded number of server-sent event streams |
/// | [DashboardSource], [DashboardSet] | the dashboard's data source; one replica set in it |
/// | [DashboardShardedSet] | one sharded set in it |
/// | [SetJournal] | the recent events and failovers of a replica set |
/// | `SetDto`, `NodeDto` | the JSON form of a replica set and of a data node |
/// | `ShardedSetDto` | the JSON form of a sharded set |
/// | `Selection` | which sets a browser sees |
/// | `LagGauge` | estimates replication lag from offsets sampled at different times |
/// | [Controls], [Button] | fault injection on a data node |
@NullMarked
package io.redisreplicaset.operator.page;

import org.jspecify.annotations.NullMarked;
