/// Reconciles a replica set's Services, EndpointSlices and other child objects.
///
/// Start with [ChildObjects].
@NullMarked
package io.redisreplicaset.operator.reconcile.service;

import org.jspecify.annotations.NullMarked;
