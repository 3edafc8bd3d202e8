/// Shared code for Kubernetes API requests.
@NullMarked
package io.redisreplicaset.operator.reconcile.kube;

import org.jspecify.annotations.NullMarked;
