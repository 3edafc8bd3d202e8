/// The operator's half of the sharding protocol: decisions without sockets, Kubernetes or a clock.
///
/// The masters run a slot migration by themselves; the operator only orders it. It decides owners only in a *round*,
/// which starts a sharded set, adds or removes shards, and confirms a shard that may have lost its slot record:
///
/// ```
///   save the term and      FREEZE every     save the     ASSIGN to every     save the end, and
///   the masters' epochs ─► master        ─► owners    ─► master that stays ─► retire the empty shards
/// ```
///
/// Each save is a compare-and-swap, so any operator process can continue a round. `docs/development/sharding-proof.md`
/// gives the reasons for the rules.
///
/// Start with [ShardingMachine].
@NullMarked
package io.redisreplicaset.operator.sharding;

import org.jspecify.annotations.NullMarked;
