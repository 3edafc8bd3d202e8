/// Converts between the custom resource and the state machines: spec to intent, status to failover record, and
/// observations to status.
///
/// Pure. Used both on Kubernetes and by the local runtime, which stores the resource in a file, so both show the same
/// columns, phases and conditions.
///
/// Start with [IntentReader] and [StatusReport].
@NullMarked
package io.redisreplicaset.operator.resource;

import org.jspecify.annotations.NullMarked;
