/// Import of a Redis Cluster (the source) into a new sharded set. Pure. See `docs/import.md`.
///
/// ```
///   discover ──► follow ─────────► check ──► close ─────────► cut over ──► first round
///   masters      shard n imports   every     every node, and  each shard   the shards
///   and slots    from master n     node      reread its slots catches up   begin to serve
/// ```
///
/// A shard serves no slot before its first round, and that round waits until every shard has cut over. So no shard
/// opens while a node of the source accepts writes, and no slot record enters a stream that relays the source's.
///
/// Start with [ImportPlanner].
@NullMarked
package io.redisreplicaset.operator.clusterimport;

import org.jspecify.annotations.NullMarked;
