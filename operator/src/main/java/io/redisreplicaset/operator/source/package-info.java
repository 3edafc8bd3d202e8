/// Replication from an external server (the source): decides the commands for the master and the status for users.
/// Pure.
///
/// The import stage is stored in the set's replication stream, and the master executes the cut-over. This package is
/// therefore stateless: each decision depends only on the resource, with its [SourceMemory], and the master's current
/// report, so an operator may crash at any point, and two concurrent operators agree. See `docs/import.md`.
///
/// Start with [SourcePlanner].
@NullMarked
package io.redisreplicaset.operator.source;

import org.jspecify.annotations.NullMarked;
