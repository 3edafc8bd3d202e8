/// Logs, Kubernetes Events and metrics. All three use the same [io.redisreplicaset.operator.api.Reason], so they agree.
///
/// ```
///   SetEvents (set, reason, message)
///        ├──► one log line                                                   synchronous
///        ├──► one counter per reason                                         synchronous
///        └──► EventRecorder ──► bounded queue ──► one thread ──► API server  asynchronous
/// ```
///
/// Nothing here throws or blocks the caller: an Event that cannot be recorded is counted and dropped.
///
/// Start with [SetEvents].
@NullMarked
package io.redisreplicaset.operator.telemetry;

import org.jspecify.annotations.NullMarked;
