package io.redisreplicaset.datanode.replication.replica;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The state machine of a replica's link to its upstream: connecting, timeouts, retries, and when the link counts as
/// up. `Handshake` handles the exchange before data flows.
///
/// Turns events into actions without using a clock or socket; `nowNanos` is monotonic time. See `package-info` for the
/// state diagram. Not thread-safe.
public final class UpstreamLink {
    /// The interval of periodic ACKs, and of keepalives during a full sync.
    public static final long ACK_PERIOD_NANOS = 1_000_000_000L;

    /// The initial reconnect backoff, which doubles after each failure.
    static final long FIRST_RETRY_NANOS = 100_000_000L;

    static final long LONGEST_RETRY_NANOS = 1_000_000_000L;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long NEVER = Long.MIN_VALUE;

    /// How long to wait for replication data, once an unreachable master answers again, before reconnecting. This
    /// exceeds the master's keepalive interval, so a full sync is not aborted just because the master was briefly
    /// frozen.
    static final long RESUME_NANOS = 2 * NANOS_PER_SECOND;

    /// Whether the upstream accepted or refused this replica's latest request to sync. Losing the connection does
    /// not change the value.
    public enum Answer {
        NONE_YET,
        ACCEPTED,
        REFUSED
    }

    private LinkState state = LinkState.NONE;
    private Answer answer = Answer.NONE_YET;
    private String host = "";
    private int port;
    private @Nullable LinkEvent lostWhileLoading;

    private long lastReceivedNanos;
    private long lastSentNanos;
    private long retryAtNanos;
    private long retryDelayNanos = FIRST_RETRY_NANOS;
    private long upUntilNanos = NEVER;
    private long followedSinceNanos;
    private long transferUntilNanos = NEVER;
    private long upstreamBackAtNanos = NEVER;

    private final ApplyFailures failures = new ApplyFailures();
    private final LinkActions actions = new LinkActions();
    private final Handshake handshake = new Handshake(actions);

    public LinkState state() {
        return state;
    }

    /// The upstream's latest response to a sync attempt since this upstream was configured.
    public Answer answer() {
        return answer;
    }

    /// The upstream's host, or empty if there is no upstream.
    public String host() {
        return host;
    }

    public int port() {
        return port;
    }

    public boolean isConnected() {
        return state == LinkState.CONNECTED;
    }

    /// Whether the upstream identified itself as a member of this replica set.
    public boolean upstreamIsMember() {
        return handshake.upstreamIsMember();
    }

    /// Whether the upstream identified itself as a data node with extended types.
    public boolean upstreamIsDataNode() {
        return handshake.upstreamIsDataNode();
    }

    public boolean isOldProtocol() {
        return handshake.isOldProtocol();
    }

    /// When the upstream last sent anything.
    public long lastReceivedNanos() {
        return lastReceivedNanos;
    }

    /// Nanoseconds since the link went down, or -1 if it is up or has never been up.
    public long downNanos(long nowNanos) {
        return isConnected() || upUntilNanos == NEVER ? -1 : nowNanos - upUntilNanos;
    }

    /// Nanoseconds since the link went down or, if it was never up, since the upstream was configured; -1 if it is up.
    public long waitingNanos(long nowNanos) {
        return isConnected() ? -1 : nowNanos - (upUntilNanos == NEVER ? followedSinceNanos : upUntilNanos);
    }

    /// Like [#waitingNanos], but counts from the end of a full sync that the upstream interrupted. The upstream was
    /// reachable until then, so that time must not count toward a failover.
    public long unreachableNanos(long nowNanos) {
        long waiting = waitingNanos(nowNanos);
        return transferUntilNanos == NEVER ? waiting : Math.min(waiting, nowNanos - transferUntilNanos);
    }

    /// Why replicated data last failed to apply; empty if there was no failure. Callers prefix the text with "This
    /// node". It is cleared after ten minutes of healthy replication, or when this node becomes master.
    public String failure() {
        return failures.last();
    }

    /// Forgets earlier failures to apply replicated data. Called when this node becomes master.
    public void forgetFailures() {
        failures.reset();
    }

    /// When the next reconnect is due. The caller must send a [LinkEvent.Tick] at that time, in addition to the
    /// periodic ones.
    public long retryAtNanos() {
        return state == LinkState.CONNECT ? retryAtNanos : Long.MAX_VALUE;
    }

    /// Records that bytes arrived from the upstream.
    public void bytesReceived(long nowNanos) {
        lastReceivedNanos = nowNanos;
    }

    /// Called when the upstream answers heartbeats again, after being unreachable since `lostAtNanos`. If the
    /// replication connection stays silent for another [#RESUME_NANOS], it is reopened. Otherwise TCP's
    /// retransmission backoff could stall it until `repl-timeout`.
    public void upstreamIsBack(long lostAtNanos, long nowNanos) {
        if (state == LinkState.CONNECTING || lastReceivedNanos < lostAtNanos) {
            upstreamBackAtNanos = nowNanos;
        }
    }

    private boolean isHalfOpen(long nowNanos) {
        return lastReceivedNanos < upstreamBackAtNanos
                && nowNanos - upstreamBackAtNanos >= RESUME_NANOS
                && state.hasConnection()
                && state != LinkState.LOADING_SNAPSHOT;
    }

    /// Records that an ACK was sent for any reason, which restarts the periodic ACK timer.
    public void acked(long nowNanos) {
        lastSentNanos = nowNanos;
    }

    /// Handles an event and returns the actions to execute.
    public List<LinkAction> next(LinkEvent event, long nowNanos) {
        actions.begin();
        failures.tick(isConnected(), nowNanos);
        switch (event) {
            case LinkEvent.Follow(String newHost, int newPort) -> follow(newHost, newPort, nowNanos);
            case LinkEvent.Unfollow() -> unfollow();
            case LinkEvent.Opened opened -> opened(opened, nowNanos);
            case LinkEvent.NotOpened(String why) -> notOpened(why, nowNanos);
            case LinkEvent.Line(String text) -> line(text, nowNanos);
            case LinkEvent.Judged(boolean mayBeFollowed) -> judged(mayBeFollowed, nowNanos);
            case LinkEvent.SnapshotArrived() -> snapshotArrived(nowNanos);
            case LinkEvent.SnapshotLoaded() -> snapshotLoaded(nowNanos);
            case LinkEvent.Broken(String why) -> giveUp(why, nowNanos);
            case LinkEvent.ApplyFailed(String what) -> applyFailed(what, nowNanos);
            case LinkEvent.InCycle() -> {
                retryDelayNanos = LONGEST_RETRY_NANOS;
                giveUp(Handshake.CYCLE.why(), nowNanos);
            }
            case LinkEvent.Closed closed -> closed(closed, nowNanos);
            case LinkEvent.Tick(long silenceNanos) -> tick(silenceNanos, nowNanos);
        }
        return actions.decided();
    }

    private void follow(String newHost, int newPort, long nowNanos) {
        disconnect();
        host = newHost;
        port = newPort;
        answer = Answer.NONE_YET;
        upUntilNanos = NEVER;
        followedSinceNanos = nowNanos;
        retryDelayNanos = FIRST_RETRY_NANOS;
        handshake.upstreamIsNew();
        failures.follows(host + ":" + port);
        actions.log("Connecting to MASTER " + host + ":" + port);
        open(nowNanos);
    }

    private void unfollow() {
        disconnect();
        host = "";
        port = 0;
        upUntilNanos = NEVER;
    }

    /// Closes the connection and aborts any full sync in progress.
    private void disconnect() {
        if (state.hasConnection() && lostWhileLoading == null) {
            actions.add(new LinkAction.Close());
        }
        if (state == LinkState.RECEIVING_SNAPSHOT || state == LinkState.LOADING_SNAPSHOT) {
            actions.add(new LinkAction.DropSnapshot());
        }
        if (isConnected()) {
            upUntilNanos = lastReceivedNanos;
        }
        lostWhileLoading = null;
        handshake.forgetUpstream();
        state = LinkState.NONE;
    }

    private void open(long nowNanos) {
        state = LinkState.CONNECTING;
        lastReceivedNanos = nowNanos;
        actions.add(new LinkAction.Open(host, port));
    }

    private void opened(LinkEvent.Opened opened, long nowNanos) {
        if (state == LinkState.CONNECTING) {
            lastReceivedNanos = nowNanos;
            state = handshake.begin(opened);
        }
    }

    private void notOpened(String why, long nowNanos) {
        if (state == LinkState.CONNECTING) {
            actions.warn("Connecting to MASTER failed: " + why);
            retryLater(nowNanos);
        }
    }

    private void line(String text, long nowNanos) {
        lastReceivedNanos = nowNanos;
        take(handshake.next(state, text), nowNanos);
    }

    private void judged(boolean mayBeFollowed, long nowNanos) {
        if (state == LinkState.AWAITING_JUDGEMENT) {
            take(handshake.judged(mayBeFollowed), nowNanos);
        }
    }

    private void take(Handshake.Step step, long nowNanos) {
        switch (step) {
            case Handshake.Step.Failed(String why) -> {
                answer = state.isHandshake() ? Answer.REFUSED : answer;
                giveUp(why, nowNanos);
            }
            case Handshake.Step.To(LinkState next) -> {
                state = next;
                answer = next.isHandshake() ? answer : Answer.ACCEPTED;
                if (next == LinkState.CONNECTED) {
                    markUp(nowNanos);
                } else if (next == LinkState.RECEIVING_SNAPSHOT) {
                    lastSentNanos = nowNanos;
                }
            }
        }
    }

    private void markUp(long nowNanos) {
        state = LinkState.CONNECTED;
        retryDelayNanos = FIRST_RETRY_NANOS;
        lastReceivedNanos = nowNanos;
        lastSentNanos = nowNanos;
    }

    private void snapshotArrived(long nowNanos) {
        if (state == LinkState.RECEIVING_SNAPSHOT) {
            state = LinkState.LOADING_SNAPSHOT;
            lastReceivedNanos = nowNanos;
            actions.add(new LinkAction.Load());
        }
    }

    private void snapshotLoaded(long nowNanos) {
        if (state != LinkState.LOADING_SNAPSHOT) {
            return;
        }
        actions.log("MASTER <-> REPLICA sync: Finished with success");
        LinkEvent lost = lostWhileLoading;
        if (lost != null) {
            // The connection closed during loading. The loaded data is still a valid base for a partial sync.
            transferUntilNanos = nowNanos;
            lostWhileLoading = null;
            connectionLost(nowNanos);
            return;
        }
        markUp(nowNanos);
        if (!handshake.isOldProtocol()) {
            // The upstream does not start streaming until the snapshot is acknowledged.
            actions.add(new LinkAction.Ack());
        }
    }

    private void closed(LinkEvent closed, long nowNanos) {
        if (state == LinkState.AWAITING_SNAPSHOT || state == LinkState.RECEIVING_SNAPSHOT) {
            handshake.fullSyncAborted();
        }
        switch (state) {
            case NONE, CONNECT -> {}
            case LOADING_SNAPSHOT -> lostWhileLoading = closed;
            case CONNECTED -> {
                upUntilNanos = nowNanos;
                connectionLost(nowNanos);
            }
            case RECEIVING_SNAPSHOT -> {
                transferUntilNanos = nowNanos;
                actions.warn("Connection with MASTER lost in the middle of a transfer");
                actions.add(new LinkAction.DropSnapshot());
                retryLater(nowNanos);
            }
            case CONNECTING,
                    AWAITING_LOGIN,
                    AWAITING_PONG,
                    AWAITING_AUTH,
                    AWAITING_PORT,
                    AWAITING_ADDRESS,
                    AWAITING_CAPABILITIES,
                    AWAITING_VERSION,
                    AWAITING_SET,
                    AWAITING_JUDGEMENT,
                    AWAITING_VERDICT,
                    AWAITING_SNAPSHOT -> {
                actions.warn("Connection with MASTER lost in the middle of: " + state.roleState());
                retryLater(nowNanos);
            }
        }
    }

    /// Reconnects without backoff after a healthy link was lost, since that is likely to succeed.
    private void connectionLost(long nowNanos) {
        handshake.forgetUpstream();
        actions.warn("Connection with master lost.");
        actions.log("Reconnecting to MASTER " + host + ":" + port);
        open(nowNanos);
    }

    private void giveUp(String why, long nowNanos) {
        if (!state.hasConnection()) {
            return;
        }
        actions.warn(why);
        boolean wasUp = isConnected();
        disconnect();
        if (wasUp) {
            upUntilNanos = nowNanos;
        }
        retryLater(nowNanos);
    }

    private void applyFailed(String what, long nowNanos) {
        long pauseNanos = failures.failed(what);
        giveUp("This node " + what, nowNanos);
        if (pauseNanos > 0) {
            retryAtNanos = nowNanos + pauseNanos;
            actions.warn(
                    "Replication failed repeatedly: reconnecting to MASTER in " + pauseNanos / NANOS_PER_SECOND + " s");
        }
    }

    private void retryLater(long nowNanos) {
        handshake.forgetUpstream();
        state = LinkState.CONNECT;
        retryAtNanos = nowNanos + retryDelayNanos;
        retryDelayNanos = Math.min(LONGEST_RETRY_NANOS, retryDelayNanos * 2);
    }

    private void tick(long silenceNanos, long nowNanos) {
        if (state == LinkState.CONNECT && nowNanos - retryAtNanos >= 0) {
            actions.log("Connecting to MASTER " + host + ":" + port);
            open(nowNanos);
            return;
        }
        boolean isSilent = nowNanos - lastReceivedNanos > silenceNanos;
        if (isHalfOpen(nowNanos)) {
            retryDelayNanos = FIRST_RETRY_NANOS;
            giveUp("MASTER answers heartbeats again, but the replication link is silent: reconnecting", nowNanos);
        } else if (isSilent && (state == LinkState.CONNECTING || state.isHandshake())) {
            giveUp("Timeout connecting to the MASTER...", nowNanos);
        } else if (isSilent && (state == LinkState.AWAITING_SNAPSHOT || state == LinkState.RECEIVING_SNAPSHOT)) {
            giveUp("Timeout receiving the snapshot from MASTER: no data received within repl-timeout", nowNanos);
        } else if (isSilent && isConnected()) {
            actions.warn("MASTER timeout: no data received within repl-timeout");
            actions.add(new LinkAction.Close());
            upUntilNanos = nowNanos;
            connectionLost(nowNanos);
        } else if (nowNanos - lastSentNanos >= ACK_PERIOD_NANOS) {
            sendAckOrKeepalive(nowNanos);
        }
    }

    private void sendAckOrKeepalive(long nowNanos) {
        if (isConnected() && !handshake.isOldProtocol()) {
            lastSentNanos = nowNanos;
            actions.add(new LinkAction.Ack());
        } else if ((state == LinkState.RECEIVING_SNAPSHOT || state == LinkState.LOADING_SNAPSHOT)
                && lostWhileLoading == null) {
            lastSentNanos = nowNanos;
            actions.add(new LinkAction.SendKeepalive());
        }
    }
}
