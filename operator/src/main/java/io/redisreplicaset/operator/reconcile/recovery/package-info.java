/// Adopts the pods, PVCs and Secrets of an earlier set.
///
/// Start with [SetRecovery].
@NullMarked
package io.redisreplicaset.operator.reconcile.recovery;

import org.jspecify.annotations.NullMarked;
