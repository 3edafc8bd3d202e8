/// Reconciles a replica set's pods.
///
/// Start with [SetPods].
@NullMarked
package io.redisreplicaset.operator.reconcile.pod;

import org.jspecify.annotations.NullMarked;
