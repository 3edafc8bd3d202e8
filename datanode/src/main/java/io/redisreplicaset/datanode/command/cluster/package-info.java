/// Cluster mode as clients see it. The decisions about slots are made in `slots`; this package only presents them.
///
/// Start with [ClusterState].
@NullMarked
package io.redisreplicaset.datanode.command.cluster;

import org.jspecify.annotations.NullMarked;
