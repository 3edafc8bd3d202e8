package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Activity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Detects a long-running script on an older data node, whose status lacks the `busyMs` field. After
/// `busy-reply-threshold`, such a node returns a normal status, but answers `PING` with `-BUSY`. Not thread-safe.
final class UnreportedScripts {
    static final NodeCommand PING = new NodeCommand("PING", 0, List.of("PING"));

    /// How long a script is assumed to have run when the node first replies `-BUSY`. This is the default of
    /// `busy-reply-threshold`.
    private static final Duration THRESHOLD = Duration.ofSeconds(5);

    private @Nullable Instant busySince;

    /// Updates and returns the node's busy state: a `-BUSY` reply means that a script is running.
    ///
    /// @param reply the node's reply to [#PING]
    Activity activity(RespReply reply, Instant now) {
        if (!(reply instanceof RespReply.Failure(String error) && error.startsWith("BUSY"))) {
            busySince = null;
        } else if (busySince == null) {
            busySince = now.minus(THRESHOLD);
        }
        return lastSeen(now);
    }

    /// Returns the activity seen in the last PING reply, with its duration as of `now`.
    Activity lastSeen(Instant now) {
        return busySince == null
                ? Activity.IDLE
                : Activity.busy(
                        Activity.Work.UNREPORTED_SCRIPT,
                        Duration.between(busySince, now).toMillis());
    }

    /// Forgets when the running script started. Called when the node fails to reply, because its next `-BUSY` could
    /// be for a different script.
    void forget() {
        busySince = null;
    }
}
