/// Restore tests: when one is due, what it restores, and what its Jobs have shown. Pure; see `docs/restore-tests.md`.
///
/// Start with [RestoreTestMachine].
@NullMarked
package io.redisreplicaset.operator.restoretest;

import org.jspecify.annotations.NullMarked;
