/// The admin port: probes and Prometheus metrics.
///
/// | file | responsibility |
/// |---|---|
/// | [Admin], `AdminServer` | publishes the node's status on each tick; the admin port |
/// | `NodeView`, `NodeMetrics` | the published status; Prometheus metrics |
@NullMarked
package io.redisreplicaset.datanode.server.admin;

import org.jspecify.annotations.NullMarked;
