package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Activity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Detects a long script on one data node of a release whose status has no `busyMs`. Such a data node answers
/// `STATUS` as usual once `busy-reply-threshold` has passed, and `PING` with `-BUSY`. Not thread-safe.
final class UnreportedScripts {
    static final NodeCommand PING = new NodeCommand("PING", 0, List.of("PING"));

    /// The default of `busy-reply-threshold`: the script has run for that long before the first `-BUSY`.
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

    /// Resets the timer after a missed reply, because the next `-BUSY` may come from another script.
    void forget() {
        busySince = null;
    }
}
