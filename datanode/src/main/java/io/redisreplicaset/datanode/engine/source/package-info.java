/// Live import: the master of a replica set replicates from an external server, the source. The decisions are made in
/// [io.redisreplicaset.datanode.source] and [io.redisreplicaset.datanode.membership.SourceSide].
///
/// ```
///   source ══ stream ══► UpstreamFollower ──► SourceSink ────► keyspace, replication stream ──► replicas
///      ▲                                                                                             │ acks
///      └── INFO, pause, fence ── SourceControlConnection ◄── Importer ◄── REPLICASET SOURCE           ▼
/// ```
///
/// | file | what |
/// |---|---|
/// | [Importer] | the entry point: keeps a session while the replica set imports |
/// | `SourceSession` | both connections to the source during one epoch, and the cut-over |
/// | `Failback` | finds where a set that has yielded can follow its successor |
/// | [SourceCommand] | REPLICASET SOURCE and REPLICASET YIELD |
/// | `SourceSink` | applies the source's full sync and stream, and relays them to replicas |
/// | `SourceControlConnection` | the control connection, for INFO, pausing and fencing |
/// | [SourceReport] | the import status that the node reports |
/// | [SourcePorts] | dependencies on the rest of the node |
@NullMarked
package io.redisreplicaset.datanode.engine.source;

import org.jspecify.annotations.NullMarked;
