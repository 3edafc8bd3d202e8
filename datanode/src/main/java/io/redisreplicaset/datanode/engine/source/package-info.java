/// The master of a set as the replica of a server outside. What it does is decided in
/// [io.redisreplicaset.datanode.source] and [io.redisreplicaset.datanode.membership.SourceSide].
///
/// ```
///   source ══ stream ══► UpstreamFollower ──► SourceIntake ──► the data, and the set's history ──► replicas
///      ▲                                                                                             │ acks
///      └── INFO, pause, fence ── SourceLine ◄── Importer ◄── REPLICASET SOURCE ◄── coordinator       ▼
/// ```
///
/// | file | what |
/// |---|---|
/// | [Importer] | the entrance: has a session while the set needs one |
/// | `SourceSession` | both connections of one mastership, and the cut-over on them |
/// | [SourceCommand] | REPLICASET SOURCE, and REPLICASET YIELD |
/// | `SourceIntake` | puts the source's copy and stream into the set's history |
/// | `SourceLine` | the second connection, for questions and orders |
/// | [SourceReport] | what the node tells of all that |
/// | [SourcePorts] | what it needs from the rest of the node |
@NullMarked
package io.redisreplicaset.datanode.engine.source;

import org.jspecify.annotations.NullMarked;
