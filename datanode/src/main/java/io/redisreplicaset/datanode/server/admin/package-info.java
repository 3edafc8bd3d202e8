/// The admin port: probes and Prometheus metrics.
///
/// Start with [Admin].
@NullMarked
package io.redisreplicaset.datanode.server.admin;

import org.jspecify.annotations.NullMarked;
