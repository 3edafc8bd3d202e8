package io.redisreplicaset.operator.topology.model;

import java.time.Instant;
import java.util.Optional;

/// The result of the last master change. Events, metrics, the dashboard and the plugin all report this `totalMillis`.
///
/// @param detectMillis from the old master's last response until it was declared dead, or [#UNKNOWN]
/// @param totalMillis from that response until the new master accepted writes, or [#UNKNOWN]
public record LastFailover(
        Optional<String> from, String to, String reason, long detectMillis, long totalMillis, Instant at) {
    /// The value for a duration that was not measured. The field cannot simply be omitted, because released CRDs
    /// require it.
    public static final long UNKNOWN = -1;
}
