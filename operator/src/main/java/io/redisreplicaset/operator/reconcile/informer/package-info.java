/// Informers and caches.
///
/// Start with [SetEventSources].
@NullMarked
package io.redisreplicaset.operator.reconcile.informer;

import org.jspecify.annotations.NullMarked;
