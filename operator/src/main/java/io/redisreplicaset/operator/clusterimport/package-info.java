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
/// | file | duty |
/// |---|---|
/// | [SourceNode] | one line of `CLUSTER NODES` |
/// | [SourceSurvey] | what all nodes of the source replied |
/// | `SourceMasters` | finds the master of each shard's slots in a survey |
/// | [ImportView], [ImportShard] | the input of one decision; its part about one shard |
/// | [ImportPlanner], [ImportPlan] | decides the next step; that decision |
/// | `ImportProgress` | what keeps the shards from following |
/// | `YieldedShards` | the other side: a sharded set that was the source |
/// | [SourceRoute] | the address and certificate name by which a node is reached |
@NullMarked
package io.redisreplicaset.operator.clusterimport;

import org.jspecify.annotations.NullMarked;
