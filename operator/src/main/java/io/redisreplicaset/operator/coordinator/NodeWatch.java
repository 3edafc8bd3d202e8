package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps one data node's status up to date by reading its `REPLICASET WATCH` pushes. Polls the status when the node
/// announces a change, on disconnect, and when the [PollSchedule] asks for it. A node that exceeds its
/// [PushAllowance] is disconnected, and only polled for a while.
final class NodeWatch implements AutoCloseable {
    private static final List<String> WATCH = List.of("REPLICASET", "WATCH");
    private static final String ALIVE = "alive";
    private static final Duration FIRST_RETRY = Duration.ofMillis(50);
    private static final Duration LONGEST_RETRY = Duration.ofMillis(500);

    /// Reconnect after this long without a push; a data node sends one at least every second. This connection only
    /// reads, so TCP would never detect that it is half-open.
    private static final Duration MAX_SILENCE = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);

    private final NodeLink link;

    private final InstantSource clock;
    private final Runnable wakeup;
    private final PushAllowance allowance = new PushAllowance();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable NodeConnection connection;
    private volatile Instant lastPush = Instant.MIN;
    private Instant nextPoll = Instant.MIN;
    private boolean hasLoggedExcess;

    NodeWatch(NodeLink link, InstantSource clock, Runnable wakeup) {
        this.link = link;

        this.clock = clock;
        this.wakeup = wakeup;
    }

    void start(String threadName) {
        Thread.ofVirtual().name(threadName).start(this::watch);
    }

    private void watch() {
        Duration retry = FIRST_RETRY;
        while (!isClosed()) {
            try {
                NodeConnection open = connection;
                if (open == null) {
                    open = connect();
                }
                retry = FIRST_RETRY;
                listen(open);
                // Continue on a new thread. A parked virtual thread keeps the stack memory of its earlier calls, here
                // 14 KB for each of thousands of nodes.
                start(Thread.currentThread().getName());
                return;
            } catch (IOException gone) {
                // Ignore the broken connection. The status poll below finds out whether the node is down.
            } catch (RuntimeException fault) {
                // Keep the thread alive, or a healthy node's status would stay unknown forever.
                LOG.error("{} failed; reconnecting", Thread.currentThread().getName(), fault);
            }
            disconnect();
            link.pollStatus();
            backOff(retry);
            retry = Deadlines.doubled(retry, 1, LONGEST_RETRY);
        }
        disconnect();
    }

    private NodeConnection connect() throws IOException {
        if (!allowance.admitsConnection(clock.instant())) {
            throw new IOException("too many pushes");
        }
        NodeConnection open = link.openWatch();
        connection = open;
        RespReply answer = open.call(link.timeout(), WATCH);
        if (answer instanceof RespReply.Failure(String error)) {
            throw new IOException("the node cannot be watched: " + error);
        }
        allowance.connected(clock.instant());
        nextPoll = link.pollStatus();
        lastPush = clock.instant();
        return open;
    }

    /// Handles pushes and polls until the watch is closed, or a long wait for news is about to begin.
    private void listen(NodeConnection open) throws IOException {
        while (!isClosed()) {
            if (link.expectsRepeats()) {
                open.skipPushes(this::consumeRepeat, timeUntil(nextPoll), PollSchedule.PUSH_OVERDUE);
                // Either another kind of push is waiting, or the next one is overdue.
                nextPoll = clock.instant();
            }
            Optional<RespReply> push = open.poll(timeUntil(nextPoll), link.timeout());
            if (push.isPresent()) {
                lastPush = clock.instant();
                if (!allowance.admitsPush(lastPush)) {
                    logExcessOnce();
                    throw new IOException("too many pushes");
                }
            } else if (clock.instant().isAfter(lastPush.plus(MAX_SILENCE))) {
                throw new IOException("no push for " + MAX_SILENCE.toSeconds() + " s");
            }
            Optional<RespReply> keepAlive = push.flatMap(NodeWatch::statusOfKeepAlive);
            if (keepAlive.isPresent()) {
                nextPoll = link.onKeepAlive(keepAlive.get());
            }
            boolean isChange = push.isPresent() && keepAlive.isEmpty();
            if (isChange || !clock.instant().isBefore(nextPoll)) {
                nextPoll = link.pollStatus();
            }
            if (isChange) {
                wakeup.run();
            }
            if (link.expectsRepeats()) {
                return;
            }
        }
    }

    /// Logs once, because the node could otherwise fill the operator's log.
    private void logExcessOnce() {
        if (!hasLoggedExcess) {
            hasLoggedExcess = true;
            LOG.warn("{} at {} sends too many pushes; polling it while that lasts", link.name(), link.address());
        }
    }

    private Duration timeUntil(Instant deadline) {
        Duration left = Duration.between(clock.instant(), deadline);
        return left.isPositive() ? left : Duration.ZERO;
    }

    private boolean consumeRepeat(byte[] input, int from, int to) {
        Instant arrived = clock.instant();
        lastPush = arrived;
        return allowance.admitsPush(arrived) && link.onRepeat(input, from, to, arrived);
    }

    private static Optional<RespReply> statusOfKeepAlive(RespReply push) {
        return push instanceof RespReply.Sequence(List<RespReply> words)
                        && words.size() > 2
                        && words.get(1) instanceof RespReply.Bulk(String event)
                        && event.equals(ALIVE)
                ? Optional.of(words.get(2))
                : Optional.empty();
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void backOff(Duration pause) {
        try {
            boolean _ = closed.await(pause.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException wanted) {
            closed.countDown();
        }
    }

    private void disconnect() {
        closeConnection();
        connection = null;
    }

    @Override
    public void close() {
        closed.countDown();
        closeConnection();
    }

    private void closeConnection() {
        NodeConnection open = connection;
        if (open != null) {
            open.close();
        }
    }
}
