/// Looks up, admits and executes requests and scripts.
///
/// Start with [Dispatcher].
@NullMarked
package io.redisreplicaset.datanode.engine.dispatch;

import org.jspecify.annotations.NullMarked;
