package io.redisreplicaset.datanode.engine.clients;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.redisreplicaset.datanode.resp.Request;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;

/// Reduces the timeout of a command such as BLPOP to the time remaining, when its client is moved to a new master.
///
/// Client libraries set their socket timeout slightly above the command's. If the timeout restarted on the new master,
/// they would close the connection before the reply arrived.
final class RemainingTimeout {
    private static final int MILLIS_SCALE = 3;

    private RemainingTimeout() {}

    /// Rewrites a blocking command's timeout argument.
    ///
    /// @param blocked a valid command that blocks on keys
    /// @return the same command with a timeout of `remainingNanos`, and of at least 1 ms because 0 means none
    static Request apply(Request blocked, long remainingNanos) {
        long millis = Math.max(1, Math.ceilDiv(remainingNanos, MILLISECONDS.toNanos(1)));
        byte[][] words = new byte[blocked.count()][];
        for (int i = 0; i < words.length; i++) {
            words[i] = blocked.bytes(i);
        }
        if (blocked.is(0, "xread") || blocked.is(0, "xreadgroup")) {
            words[blockValueIndex(blocked)] = Long.toString(millis).getBytes(StandardCharsets.US_ASCII);
        } else {
            int index = blocked.is(0, "blmpop") || blocked.is(0, "bzmpop") ? 1 : words.length - 1;
            words[index] =
                    BigDecimal.valueOf(millis, MILLIS_SCALE).toPlainString().getBytes(StandardCharsets.US_ASCII);
        }
        return Request.of(words);
    }

    /// The index of the last BLOCK option's value. Options are parsed in order, since a group, consumer or key may be
    /// named "block".
    private static int blockValueIndex(Request read) {
        int index = 0;
        int option = 1;
        while (!read.is(option, "streams")) {
            if (read.is(option, "block")) {
                index = option + 1;
            }
            option += read.is(option, "group") ? 3 : read.is(option, "noack") ? 1 : 2;
        }
        return index;
    }
}
