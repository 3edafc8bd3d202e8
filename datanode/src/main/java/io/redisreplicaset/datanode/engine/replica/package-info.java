/// The replica side of replication: the link to the upstream, the full sync and the replication stream.
///
/// ```
///   bytes of the link --> UpstreamFollower --stream----> UpstreamStream --> keyspace, and this node's own stream
///                           |         '------RDB-------> UpstreamLoad ----> keyspace
///   upstream <-- UpstreamWriter
/// ```
/// [io.redisreplicaset.datanode.replication.replica.UpstreamLink] decides, and these classes execute its decisions.
///
/// Start with [UpstreamFollower].
@NullMarked
package io.redisreplicaset.datanode.engine.replica;

import org.jspecify.annotations.NullMarked;
