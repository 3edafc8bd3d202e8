package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.ReplicaSide.Ack;
import io.redisreplicaset.datanode.membership.Upstream;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.sim.Messages.OfReplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The replica's side of replication.
///
/// ```
///   NONE ──follow──► OPENING ──► GREETING ──► ASKING ──► UP
///                     ▲  │                      └► SYNCING ─┘
///     after backoff   │  ▼ refused, closed, timed out
///                    WAITING
/// ```
/// The node's membership state decides whether to accept an upstream, whether its snapshot may replace the data, and
/// which offset may be acked.
final class UpstreamSide {
    private static final long FIRST_RETRY = 100 * VirtualTime.MS;
    private static final long LONGEST_RETRY = VirtualTime.SECOND;

    private enum State {
        NONE,
        WAITING,
        OPENING,
        GREETING,
        ASKING,
        SYNCING,
        UP
    }

    private final Sim sim;
    private final NodeProcess node;
    private State state = State.NONE;
    private @Nullable Upstream target;
    private @Nullable Connection connection;
    private long retryDelay = FIRST_RETRY;
    private long downSince;
    private long lastReceived;
    private boolean isAckDue;
    private String lastError = "";
    private final List<Ack> relayed = new ArrayList<>();

    UpstreamSide(Sim sim, NodeProcess node) {
        this.sim = sim;
        this.node = node;
    }

    boolean isFollowing() {
        return state != State.NONE;
    }

    boolean isUp() {
        return state == State.UP;
    }

    boolean isInFullSync() {
        return state == State.SYNCING;
    }

    LinkStatus status() {
        return switch (state) {
            case NONE -> LinkStatus.NONE;
            case UP -> LinkStatus.UP;
            case SYNCING -> LinkStatus.SYNC;
            case WAITING, OPENING, GREETING, ASKING -> LinkStatus.DOWN;
        };
    }

    /// Milliseconds since the link was last up, or -1 if it is up or the node has no upstream.
    long downMillis() {
        return state == State.NONE || state == State.UP ? -1 : (node.now() - downSince) / VirtualTime.MS;
    }

    void follow(Upstream newTarget) {
        leave();
        target = newTarget;
        retryDelay = FIRST_RETRY;
        downSince = node.now();
        node.addTrace("follows", newTarget.address(), "in epoch", newTarget.epoch());
        open();
    }

    /// Closes the link. Afterwards nothing from the upstream is applied or acked.
    void close() {
        if (state != State.NONE) {
            node.addTrace("unlinked");
        }
        leave();
        target = null;
    }

    private void leave() {
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.wire.closeAsClient();
        }
        state = State.NONE;
        relayed.clear();
        isAckDue = false;
    }

    void processEnded(boolean closesConnections) {
        Connection open = connection;
        connection = null;
        if (open != null && closesConnections) {
            open.wire.closeAsClient();
        } else if (open != null) {
            open.wire.vanishAsClient();
        }
    }

    private void open() {
        Upstream to = target;
        if (to == null) {
            return;
        }
        state = State.OPENING;
        lastReceived = node.now();
        boolean holdsData = node.data().end().lastWrite() > 0;
        ReplicaHello hello = node.membership().replica().hello(holdsData);
        PsyncRequest request = node.data().request();
        connection = new Connection(hello, request, to.host());
    }

    /// Drops the connection, with whatever is in flight on it, and reconnects.
    void retryLater(String why) {
        if (state == State.UP) {
            downSince = node.now();
        }
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.wire.closeAsClient();
        }
        boolean wasUp = state == State.UP;
        state = State.WAITING;
        if (wasUp || !why.equals(lastError)) {
            node.addTrace("no link", why);
            sim.notifyWatchers(node, "link");
        }
        lastError = why;
        long delay = wasUp ? 0 : retryDelay;
        retryDelay = wasUp ? FIRST_RETRY : Math.min(LONGEST_RETRY, retryDelay * 2);
        Upstream waitingFor = target;
        node.runIterationAfter(delay, () -> {
            if (state == State.WAITING && waitingFor != null && waitingFor.equals(target)) {
                open();
            }
        });
    }

    /// Sends the periodic ack, or drops the link if it has timed out.
    void everySecond() {
        if (state == State.NONE || state == State.WAITING) {
            return;
        }
        if (node.now() - lastReceived > sim.settings().linkTimeoutMillis() * VirtualTime.MS) {
            retryLater("silent");
        } else if (state == State.UP) {
            ack();
        }
    }

    /// Queues the ack of a downstream replica for forwarding to the upstream.
    void relay(Ack ack) {
        if (state == State.UP) {
            relayed.add(ack);
        }
    }

    /// Schedules an ack for the end of this event-loop iteration, because a higher offset may now be acked.
    void ackSoon() {
        isAckDue = true;
    }

    void endOfIteration() {
        Connection open = connection;
        if (isAckDue && state == State.UP) {
            ack();
        }
        isAckDue = false;
        if (!relayed.isEmpty() && open != null && state == State.UP) {
            open.wire.sendAsClient(new OfReplication.Acks(relayed));
        }
        relayed.clear();
    }

    private void ack() {
        Connection open = connection;
        Optional<Ack> ack = node.membership().replica().ack();
        if (open != null) {
            open.wire.sendAsClient(new OfReplication.Acks(ack.stream().toList()));
        }
    }

    /// One connection to the upstream. It ignores all events once it is no longer the current one.
    private final class Connection implements Wire.End<OfReplication> {
        private final ReplicaHello hello;
        private final PsyncRequest request;
        private final Wire<OfReplication> wire;

        Connection(ReplicaHello hello, PsyncRequest request, String host) {
            this.hello = hello;
            this.request = request;
            this.wire = Wire.open(
                    sim.network(),
                    node.pod().host(),
                    host,
                    _ -> this,
                    asking -> sim.cluster()
                            .processAt(host)
                            .map(process -> process.downstream().accept(asking)));
        }

        private void ifCurrent(Runnable work) {
            node.mainThread().run(() -> {
                if (equals(connection)) {
                    lastReceived = node.now();
                    work.run();
                }
            });
        }

        @Override
        public void opened() {
            ifCurrent(() -> {
                state = State.GREETING;
                wire.sendAsClient(new OfReplication.Hello(hello));
            });
        }

        @Override
        public void closed() {
            ifCurrent(() -> retryLater("closed"));
        }

        @Override
        public void received(OfReplication message) {
            ifCurrent(() -> take(message));
        }

        private void take(OfReplication message) {
            switch (message) {
                case OfReplication.Introduced(long epoch) -> {
                    if (!node.membership().replica().upstreamAnswered(epoch)) {
                        retryLater("it serves epoch " + epoch);
                    } else {
                        state = State.ASKING;
                        wire.sendAsClient(new OfReplication.Psync(request));
                    }
                }
                case OfReplication.Refused(String error) -> retryLater(error);
                case OfReplication.Continue(ReplicationId id, Forks forks, Entry theirs) -> resume(id, forks, theirs);
                case OfReplication.FullResync() -> {
                    state = State.SYNCING;
                    if (!sim.mutation().keepsDataUntilTheSyncIsComplete()) {
                        node.data().thrownAway();
                    }
                }
                case OfReplication.Snapshot(NodeData.Saved saved) -> swapIn(saved);
                case OfReplication.Stream(List<Entry> entries) ->
                    node.mainThread().apply(() -> {
                        if (equals(connection)) {
                            apply(entries);
                        }
                    });
                case OfReplication.Hello _, OfReplication.Psync _, OfReplication.Acks _ ->
                    throw new IllegalStateException("an upstream said " + message);
            }
        }

        private void resume(ReplicationId id, Forks forks, Entry theirs) {
            sim.rules().resumed(node, theirs);
            boolean hasNewId = !id.equals(node.data().history().id());
            node.data().continuedUnder(id, forks);
            if (hasNewId) {
                node.downstream().dropAll();
            }
            isUp("goes on from", node.data().end());
        }

        private void isUp(String how, Entry end) {
            state = State.UP;
            node.membership().replica().linkCameUp(node.now());
            retryDelay = FIRST_RETRY;
            node.addTrace("linked", how, end);
            sim.notifyWatchers(node, "synced");
        }

        private void swapIn(NodeData.Saved saved) {
            long offset = saved.end().endOffset();
            if (!node.membership().replica().mayReplaceDataBy(saved.end().marker(), offset)) {
                retryLater("the snapshot " + saved.end() + " is behind "
                        + node.data().end());
                return;
            }
            sim.rules().swapping(node, saved.end());
            node.downstream().dropAll();
            node.data().replacedBy(saved);
            node.carryOut(node.membership().replica().applied(offset));
            if (saved.end().marker().isPresent()) {
                node.carryOut(node.membership()
                        .replica()
                        .markerApplied(saved.end().marker().get(), offset));
            }
            node.carryOut(node.membership().copy().loaded());
            isUp("copied", saved.end());
            isAckDue = true;
        }

        private void apply(List<Entry> entries) {
            for (Entry entry : entries) {
                node.data().append(entry.content(), entry.length());
                isAckDue = true;
                sim.rules().applied(node);
                long offset = node.data().end().endOffset();
                node.carryOut(node.membership().replica().applied(offset));
                if (entry.content() instanceof Entry.Content.Marker(HistoryMarker marker)) {
                    node.carryOut(node.membership().replica().markerApplied(marker, offset));
                }
                if (!equals(connection)) {
                    return;
                }
            }
        }
    }
}
