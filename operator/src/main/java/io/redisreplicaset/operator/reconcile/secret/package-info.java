/// Reconciles a replica set's password and TLS Secrets.
///
/// Start with [SetSecrets] and [TlsReconciler].
@NullMarked
package io.redisreplicaset.operator.reconcile.secret;

import org.jspecify.annotations.NullMarked;
