package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.stats.TrafficStats;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.resp.Request;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Divides a command's time and bytes equally among its keys, for [TrafficStats]. It allocates nothing.
final class TrafficRecorder {
    private final TrafficStats traffic;
    private final Clock clock;
    private final IntConsumer keyCounter = this::countKey;
    private final IntConsumer shareAdder = this::addShare;

    private @Nullable Request current;
    private boolean hasChannels;
    private int keysLeft;
    private long nanosLeft;
    private long requestBytesLeft;
    private long replyBytesLeft;

    TrafficRecorder(TrafficStats traffic, Clock clock) {
        this.traffic = traffic;
        this.clock = clock;
    }

    /// Records a command that ended at `endNanos`.
    ///
    /// @return the time after recording, so that the next command is not charged for it
    long record(CommandSpec spec, Request request, long tookNanos, long replyBytes, long endNanos) {
        keysLeft = 0;
        spec.findKeys(request, keyCounter);
        if (keysLeft == 0) {
            return endNanos;
        }
        current = request;
        hasChannels = spec.has(CommandFlag.PUBSUB);
        nanosLeft = tookNanos;
        requestBytesLeft = respBytes(request);
        replyBytesLeft = Math.max(0, replyBytes);
        traffic.beginCommand();
        spec.findKeys(request, shareAdder);
        current = null;
        long now = clock.nanos();
        traffic.endCommand(now - endNanos);
        return now;
    }

    @SuppressWarnings("UnusedVariable") // the signature of an IntConsumer
    private void countKey(int index) {
        keysLeft++;
    }

    /// The last keys get the remainders, so that the shares add up.
    private void addShare(int index) {
        Request request = Objects.requireNonNull(current);
        long nanos = nanosLeft / keysLeft;
        long requestBytes = requestBytesLeft / keysLeft;
        long replyBytes = replyBytesLeft / keysLeft;
        traffic.count(
                request.buffer(),
                request.offset(index),
                request.length(index),
                hasChannels,
                nanos,
                requestBytes,
                replyBytes);
        nanosLeft -= nanos;
        requestBytesLeft -= requestBytes;
        replyBytesLeft -= replyBytes;
        keysLeft--;
    }

    /// The length of the request as a RESP array. A queued request has lost its framing, so that is computed.
    private static long respBytes(Request request) {
        long bytes = headerBytes(request.count());
        for (int i = 0; i < request.count(); i++) {
            bytes += headerBytes(request.length(i)) + request.length(i) + 2L;
        }
        return bytes;
    }

    /// A type byte, the digits and CRLF.
    private static int headerBytes(int number) {
        int bytes = 4;
        for (int rest = number; rest >= 10; rest /= 10) {
            bytes++;
        }
        return bytes;
    }
}
