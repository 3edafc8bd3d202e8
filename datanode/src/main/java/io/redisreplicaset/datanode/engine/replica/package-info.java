/// The replica side of replication: the link to the upstream, the full sync and the replication stream.
///
/// ```
///   bytes of the link --> UpstreamFollower --stream----> UpstreamStream --> keyspace, and this node's own stream
///                           |         '------RDB-------> UpstreamLoad ----> keyspace
///   upstream <-- UpstreamWriter
/// ```
/// [io.redisreplicaset.datanode.replication.replica.UpstreamLink] decides, and these classes execute its decisions.
///
/// | file | what |
/// |---|---|
/// | [UpstreamFollower] | the entry point: starts and stops replication from an upstream |
/// | [UpstreamConnection] | an open or pending connection |
/// | [ReplicationSink], [ReplicaSink] | the sink for replicated data, and a replica's implementation |
/// | [UpstreamInbox] | buffers input that cannot be processed yet |
/// | [UpstreamWriter] | writes the handshake and acks to the upstream |
/// | [UpstreamStream] | applies the stream and forwards its bytes |
/// | `StreamStall` | how long the stream has not been applied, and why |
/// | [DiskErrorHold] | pauses the stream while disk writes fail |
/// | [UpstreamLoads], [FullSyncLoadMode] | choose how a full sync is loaded |
/// | [UpstreamLoad] | a full sync being loaded |
/// | [UpstreamMemberLoad] | picks the load mode from the RDB header, in a replica set |
/// | [UpstreamMemoryLoad], [IncomingRdbBlocks] | diskless load |
/// | [UpstreamFileLoad] | disk-based load |
/// | [FullSyncListener], [UpstreamTarget] | full sync callbacks, and a replica's implementation |
/// | [LinkReport] | the link status that this node reports |
@NullMarked
package io.redisreplicaset.datanode.engine.replica;

import org.jspecify.annotations.NullMarked;
