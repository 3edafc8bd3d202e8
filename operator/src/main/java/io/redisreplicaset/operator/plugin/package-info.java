/// The `kubectl rrs` plugin. It talks only to the API server, with the user's own permissions, and sends requests to
/// the operator through annotations that users can also set by hand.
///
/// Start with [KubectlCommand].
@NullMarked
package io.redisreplicaset.operator.plugin;

import org.jspecify.annotations.NullMarked;
