/// Runtime configuration: the settings, ACL users and passwords that change without a restart. Together they are a
/// replica set's *profile*. Pure.
///
/// ```
///   spec, Secrets ──► tested on one replica ──► stored ──► sent to each data node, the master last
///                            │                    └──────► read by each data node at startup
///                            └─ rejected: an Event is emitted, and no data node gets the change
/// ```
///
/// The stored profile is the only state, so a coordinator may crash after any step.
///
/// Start with [ProfilePlanner].
@NullMarked
package io.redisreplicaset.operator.profile;

import org.jspecify.annotations.NullMarked;
