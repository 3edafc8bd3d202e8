package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/// When a connection ends that was carried over from an earlier master, or is proxied with
/// `replicaset-proxy-persistent`. Never for its age: a pool takes each end for an error. When this node has to go,
/// each connection gets the end that its client is least likely to notice:
///
/// ```
///   it asks PING          a pool tests it, and takes another one without a word
///   it is quiet           it lies in a pool, whose next test will find it closed
///   the time is up        it is in use: what the master has is answered, and no later request runs
/// ```
/// Pure; all times are of the monotonic clock.
final class CarriedClock implements PassageEnd {
    /// Longer than a client takes from the test of a connection to its use.
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Leaves time for the last replies, of the five seconds that the process waits.
    static final long NOTICE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// A master that lives gives its clients back long before. One that is frozen, or whose host is gone, never does.
    static final long SUPERSEDED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final ByteBuf PING =
            Unpooled.wrappedBuffer("*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII));

    private Stage stage = Stage.PASSES;
    private boolean hasMoved;
    private boolean nodeEnds;

    // The last moments at which each of these was so.
    private long movedNanos;
    private long nodeStayedNanos;
    private long masterStayedNanos;
    private long passedNanos;

    CarriedClock(long nowNanos) {
        movedNanos = nowNanos;
        nodeStayedNanos = nowNanos;
        masterStayedNanos = nowNanos;
        passedNanos = nowNanos;
    }

    @Override
    public boolean stopsBefore(ByteBuf request) {
        if (nodeEnds && stage == Stage.PASSES && ByteBufUtil.equals(request, PING)) {
            stage = Stage.STOPS;
            return true;
        }
        return false;
    }

    @Override
    public void asked() {
        hasMoved = true;
    }

    @Override
    public void answered() {
        hasMoved = true;
    }

    @Override
    public boolean listens() {
        return stage == Stage.PASSES;
    }

    @Override
    public Stage at(long nowNanos, boolean nodeIsToEnd, boolean anotherIsMaster) {
        nodeEnds = nodeIsToEnd;
        movedNanos = hasMoved ? nowNanos : movedNanos;
        nodeStayedNanos = nodeEnds ? nodeStayedNanos : nowNanos;
        masterStayedNanos = anotherIsMaster ? masterStayedNanos : nowNanos;
        passedNanos = listens() ? nowNanos : passedNanos;
        hasMoved = false;
        if (nowNanos - masterStayedNanos >= SUPERSEDED_NANOS || nowNanos - passedNanos >= PassageClock.LONGEST_NANOS) {
            stage = Stage.ENDS;
        } else if (nodeEnds && (nowNanos - movedNanos >= QUIET_NANOS || nowNanos - nodeStayedNanos >= NOTICE_NANOS)) {
            stage = Stage.STOPS;
        }
        return stage;
    }
}
