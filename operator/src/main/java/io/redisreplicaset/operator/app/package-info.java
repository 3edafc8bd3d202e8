/// The `rrs` program: its command line and the operator process.
///
/// ```
///   RrsMain ──► subcommands                     rrs operator | rrs transfer | …
///                    │
///              OperatorCommand ──► OperatorProcess: client, reconciler, leader election, health
/// ```
///
/// Start with [RrsMain].
@NullMarked
package io.redisreplicaset.operator.app;

import org.jspecify.annotations.NullMarked;
