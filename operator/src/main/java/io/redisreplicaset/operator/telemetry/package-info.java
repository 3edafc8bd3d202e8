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
/// | file | what |
/// |---|---|
/// | [SetEvents] | the entry point |
/// | [EventRecorder] | creates core/v1 Events, or increments the count of a repeated one |
/// | [EventAggregator], [EventRateLimiter] | Event aggregation; the per-set rate limit |
/// | `RepeatLimit` | limits how often the same failure is logged |
/// | [OperatorMetrics] | all operator metrics and their names |
/// | `SetGauges` | registers and removes the gauges that are labelled by set |
/// | [SetReference] | identifies the replica set in an Event or metric |
/// | [ShardedSetGauges] | the gauges of sharded sets |
@NullMarked
package io.redisreplicaset.operator.telemetry;

import org.jspecify.annotations.NullMarked;
