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
/// Start with [PageServer].
@NullMarked
package io.redisreplicaset.operator.page;

import org.jspecify.annotations.NullMarked;
