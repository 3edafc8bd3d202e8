/// Connections between servers: replication, heartbeats, Sentinel and MIGRATE.
///
/// | file | responsibility |
/// |---|---|
/// | [SourceNetwork] | connects to an external replication source |
/// | [UpstreamConnector], `UpstreamChannel` | connects a replica to its upstream; one such connection |
/// | [ReplicaFeed] | the output to one replica |
/// | [PeerLinks], `PeerLink` | heartbeats to the other members; one heartbeat connection |
/// | [MigrateConnectionPool], `MigrateConnection` | the MIGRATE connection pool; one connection |
/// | [SentinelLinks] | a Sentinel's connections to servers and to other Sentinels |
/// | [ShardChannel] | a connection to a data node of another shard |
@NullMarked
package io.redisreplicaset.datanode.transport.link;

import org.jspecify.annotations.NullMarked;
