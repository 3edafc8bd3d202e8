/// Live import: the master of a replica set replicates from an external server, the source. The decisions are made in
/// [io.redisreplicaset.datanode.source] and [io.redisreplicaset.datanode.membership.SourceSide].
///
/// ```
///   source ══ stream ══► UpstreamFollower ──► SourceSink ────► keyspace, replication stream ──► replicas
///      ▲                                                                                             │ acks
///      └── INFO, pause, fence ── SourceControlConnection ◄── Importer ◄── REPLICASET SOURCE           ▼
/// ```
///
/// Start with [Importer].
@NullMarked
package io.redisreplicaset.datanode.engine.source;

import org.jspecify.annotations.NullMarked;
