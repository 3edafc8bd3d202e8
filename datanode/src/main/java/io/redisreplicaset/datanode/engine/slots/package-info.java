/// Executes the sharding protocol on a data node. The `slots` package makes the decisions.
///
/// ```
///   source's master                                            target's master
///   snapshot -> SlotScan ----.
///                             +-> SlotExport -- ShardLink --> LinkInbox -> SlotImport -> keyspace, replicas, AOF
///   writes ---> ChangeQueue -'
/// ```
///
/// Start with [ShardMember].
@NullMarked
package io.redisreplicaset.datanode.engine.slots;

import org.jspecify.annotations.NullMarked;
