/// The I/O loop around the sharding decisions, shared by Kubernetes and local mode.
///
/// ```
///   ShardedSetRuntime: the resource, and          SlotLinks: the latest reply
///   each shard's view from its SetCoordinator     of each data node
///                       └──────► ShardedSetSnapshot ◄──────┘
///                                        │
///                              ShardingMachine.step             (pure)
///                                        │
///        routing map and commands  ·  shards to create, update or delete  ·  status
/// ```
///
/// Failovers remain the job of each shard's `SetCoordinator`. This loop never waits for a data node: each request
/// runs on its own virtual thread, and a reply with news triggers the next reconcile.
///
/// Start with [ShardedSetCoordinator].
@NullMarked
package io.redisreplicaset.operator.shardcoordinator;

import org.jspecify.annotations.NullMarked;
