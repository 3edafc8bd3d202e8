package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.replica.AckPacer;
import io.redisreplicaset.datanode.replication.replica.LineReader;
import io.redisreplicaset.datanode.replication.replica.LinkAction;
import io.redisreplicaset.datanode.replication.replica.LinkEvent;
import io.redisreplicaset.datanode.replication.replica.LinkState;
import io.redisreplicaset.datanode.replication.replica.SnapshotReader;
import io.redisreplicaset.datanode.replication.replica.UpstreamLink;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs the replica side of replication: executes the actions of [UpstreamLink], and routes input to the handshake, RDB
/// or stream reader according to the link state.
public final class UpstreamFollower {
    private static final long NANOS_A_SECOND = 1_000_000_000L;

    private final Environment env;
    private final NodeStats stats;
    private final Keyspace keyspace;
    private final Reservations reservations;
    private final ClientRegistry clients;
    private final StreamApplier applier;
    private final ReplicationSink sink;
    private final SetMembership membership;
    private final UpstreamConnection.Connector connector;
    private final UpstreamWriter writer;
    private final AckPacer acks = new AckPacer();
    private final DiskErrorHold diskErrors;
    private final StreamStall stall;
    private final UpstreamLink link = new UpstreamLink();
    private final LineReader lines = new LineReader();
    private final UpstreamInbox inbox = new UpstreamInbox();
    private final Deque<LinkEvent> events = new ArrayDeque<>();
    private boolean isDispatching;
    private boolean handsOver;

    private @Nullable UpstreamConnection connection;
    private @Nullable UpstreamStream stream;
    private @Nullable SnapshotReader snapshot;
    private @Nullable UpstreamLoad load;

    public UpstreamFollower(
            Environment env,
            NodeStats stats,
            Keyspace keyspace,
            Reservations reservations,
            ClientRegistry clients,
            StreamApplier applier,
            SetMembership membership,
            UpstreamConnection.Connector connector,
            ReplicationSink sink) {
        this.env = env;
        this.stats = stats;
        this.keyspace = keyspace;
        this.reservations = reservations;
        this.clients = clients;
        this.applier = applier;
        this.sink = sink;
        this.membership = membership;
        this.connector = connector;
        this.writer = new UpstreamWriter(env.settings(), stats, membership);
        this.diskErrors = new DiskErrorHold(env.settings(), env.log(), applier, membership);
        long detectionMillis = env.settings().getLong(Directives.REPLICASET_DETECTION_MILLIS);
        this.stall = new StreamStall(TimeUnit.MILLISECONDS.toNanos(detectionMillis) / 2);
    }

    public UpstreamLink link() {
        return link;
    }

    StreamStall stall() {
        return stall;
    }

    /// Records the offset from the master's heartbeat reply, to detect stalled replication. Being behind does not
    /// count while the master runs a long command, because it cannot send anything then.
    public void upstreamReported(long offset, boolean isBusy, long nowNanos) {
        stall.upstreamReported(link.isConnected() && !isBusy && offset > sink.offset(), nowNanos);
    }

    public boolean isFollowing() {
        return link.state() != LinkState.NONE;
    }

    public void follow(String host, int port) {
        feed(new LinkEvent.Follow(host, port));
    }

    /// Sets whether the next PSYNC carries the FAILOVER option, which asks the upstream to take over as master.
    public void handsOver(boolean enabled) {
        handsOver = enabled;
    }

    public void unfollow() {
        feed(new LinkEvent.Unfollow());
    }

    /// The number of replication stream bytes received but not yet applied.
    public int pendingBytes() {
        UpstreamStream running = stream;
        return running == null ? 0 : running.pendingBytes() + inbox.size();
    }

    /// The reader of the incoming RDB; null outside a full sync.
    @Nullable
    public SnapshotReader snapshot() {
        return snapshot;
    }

    /// Whether a full sync has already dropped the old data, and is now loading the received RDB from disk.
    public boolean isReplacingData() {
        UpstreamLoad running = load;
        return running != null && running.isIrreversible();
    }

    // ---- Feeding events to the link's state machine, and executing its actions

    /// Feeds an event to the link state machine and executes the resulting actions and follow-up events.
    private void feed(LinkEvent event) {
        events.addLast(event);
        if (isDispatching) {
            return;
        }
        isDispatching = true;
        boolean wasUp = link.isConnected();
        LinkState before = link.state();
        try {
            for (LinkEvent next = events.pollFirst(); next != null; next = events.pollFirst()) {
                link.next(next, env.clock().nanos()).forEach(this::execute);
            }
        } finally {
            isDispatching = false;
        }
        if (link.isConnected() != wasUp || link.state().isTransfer() != before.isTransfer()) {
            membership.linkChanged();
        }
    }

    private void execute(LinkAction action) {
        switch (action) {
            case LinkAction.Open(String host, int port) -> open(host, port);
            case LinkAction.Close() -> close();
            case LinkAction.Send(var commands) -> writer.send(connection, commands);
            case LinkAction.SendOldSync() -> writer.sendOldSync(connection);
            case LinkAction.SendKeepalive() -> writer.sendKeepalive(connection);
            case LinkAction.Ack() -> ack();
            case LinkAction.Judge(long epoch, String _) ->
                events.addLast(new LinkEvent.Judged(membership.upstreamAnswered(epoch)));
            case LinkAction.Resume(Optional<ReplicationId> id, Forks forks) -> resume(id, forks);
            case LinkAction.Receive(var framing, var id, long offset) -> receive(framing, id, offset);
            case LinkAction.Load() -> handleLoadProgress(requireLoad().arrived());
            case LinkAction.DropSnapshot() -> dropSnapshot();
            case LinkAction.Log(boolean isWarning, String line) -> {
                if (isWarning) {
                    env.log().warning(line);
                    sink.warned(line);
                } else {
                    env.log().notice(line);
                }
            }
        }
    }

    private void open(String host, int port) {
        releaseConnection();
        lines.reset();
        inbox.clear();
        ConnectionListener listener = new ConnectionListener();
        UpstreamConnection opening = connector.connect(host, port, listener);
        connection = opening;
        listener.mine = opening;
    }

    private void close() {
        UpstreamConnection open = connection;
        if (open != null) {
            open.abandon();
        }
        releaseConnection();
    }

    /// Detaches the connection; no more of its input is applied.
    private void releaseConnection() {
        UpstreamStream running = stream;
        if (running != null) {
            running.end();
            stream = null;
            applier.disconnected(running.client());
        }
        connection = null;
        inbox.clear();
        stall.clear();
    }

    private void resume(Optional<ReplicationId> id, Forks forks) {
        sink.resumed(id, forks);
        startStream();
    }

    private void startStream() {
        UpstreamConnection open = connection;
        if (open == null) {
            return;
        }
        Client client = new Client(clients.newId(), open, env.clock().unixMillis());
        client.kind(Client.Kind.UPSTREAM);
        clients.add(client);
        sink.streamStarted(client, link.upstreamIsDataNode());
        stream = new UpstreamStream(env, stats, keyspace, reservations, applier, client, sink, membership);
    }

    // ---- Loading the RDB of a full sync

    private void receive(SnapshotFraming framing, Optional<ReplicationId> id, long offset) {
        Optional<String> refusal = sink.fullSyncRefusal(id, offset);
        if (refusal.isPresent()) {
            events.addLast(new LinkEvent.Broken("Snapshot from MASTER refused: " + refusal.get()));
            return;
        }
        snapshot = new SnapshotReader(framing);
        load = sink.beginFullSync(framing, id, offset);
    }

    private UpstreamLoad requireLoad() {
        UpstreamLoad running = load;
        if (running == null) {
            throw new IllegalStateException("no snapshot is being loaded");
        }
        return running;
    }

    private void handleLoadProgress(UpstreamLoad.Progress progress) {
        switch (progress) {
            case NEEDS_INPUT, BUSY -> {}
            case IN_PLACE -> {
                load = null;
                snapshot = null;
                startStream();
                feed(new LinkEvent.SnapshotLoaded());
            }
            case REFUSED -> feed(new LinkEvent.Broken("Snapshot from MASTER refused: " + endLoad()));
            case FAILED -> {
                String why = endLoad();
                feed(new LinkEvent.ApplyFailed(
                        membership.isMember()
                                ? "could not load the full sync from its master: " + why
                                : "aborted the full sync. Internal error in RDB from MASTER: " + why));
            }
        }
    }

    /// Clears the state of a failed RDB load, and returns why the load failed.
    private String endLoad() {
        String why = requireLoad().failure();
        load = null;
        snapshot = null;
        return why;
    }

    private void dropSnapshot() {
        SnapshotReader reader = snapshot;
        UpstreamLoad running = load;
        snapshot = null;
        load = null;
        if (running != null) {
            running.cancel();
            env.log()
                    .warning("Internal error in RDB from MASTER: the transfer was interrupted after "
                            + (reader == null ? 0 : reader.bytesRead()) + " bytes");
        }
    }

    // ---- Reading the upstream's handshake replies, RDB and replication stream

    /// Listens to one connection, and ignores its events once it is no longer the current one.
    private final class ConnectionListener implements UpstreamConnection.Listener {
        private @Nullable UpstreamConnection mine;

        private boolean isPresent() {
            return mine != null && mine.equals(connection);
        }

        @Override
        public void opened() {
            UpstreamConnection open = mine;
            if (open != null && isPresent()) {
                feed(new LinkEvent.Opened(
                        sink.handshakeParameters(writer.handshakeParameters(open)), sink.request(), requesterRole()));
            }
        }

        @Override
        public void failed(String why) {
            if (isPresent()) {
                connection = null;
                feed(new LinkEvent.NotOpened(why));
            }
        }

        @Override
        public void received(byte[] bytes, int from, int to) {
            UpstreamConnection open = mine;
            if (open == null || !isPresent()) {
                return;
            }
            stats.replicationInputBytes += to - from;
            link.bytesReceived(env.clock().nanos());
            inbox.take(bytes, from, to, UpstreamFollower.this::read);
            if (isPresent()) {
                open.readMore(inbox.isEmpty(), StopReason.FULL_INBOX);
            }
        }

        @Override
        public void closed() {
            if (isPresent()) {
                releaseConnection();
                feed(new LinkEvent.Closed());
            }
        }
    }

    /// Consumes as much input as the current link state allows.
    ///
    /// @return the number of bytes consumed
    private int read(byte[] bytes, int from, int to) {
        int at = from;
        try {
            while (at < to) {
                int taken = readSome(bytes, at, to);
                if (taken == 0) {
                    break;
                }
                at += taken;
            }
        } catch (RespProtocolException broken) {
            feed(new LinkEvent.Broken("Protocol error from MASTER: " + broken.getMessage()));
            return to - from;
        }
        return connection == null ? to - from : at - from;
    }

    private int readSome(byte[] bytes, int at, int to) {
        if (link.state().isTransfer() && applier.isInScript()) {
            // A full sync must not replace the data while a script is running.
            return hold(StreamApplier.SCRIPT_HOLDS_UPSTREAM);
        }
        if (link.state() != LinkState.CONNECTED) {
            stall.clear();
        }
        return switch (link.state()) {
            case NONE, CONNECT, CONNECTING -> to - at;
            case AWAITING_LOGIN,
                    AWAITING_PONG,
                    AWAITING_AUTH,
                    AWAITING_PORT,
                    AWAITING_ADDRESS,
                    AWAITING_CAPABILITIES,
                    AWAITING_VERSION,
                    AWAITING_SET,
                    AWAITING_JUDGEMENT,
                    AWAITING_VERDICT,
                    AWAITING_SNAPSHOT -> readLine(bytes, at, to);
            case RECEIVING_SNAPSHOT -> readSnapshot(bytes, at, to);
            // The replication stream is not read until the RDB has been loaded.
            case LOADING_SNAPSHOT -> 0;
            case CONNECTED -> {
                String reason = holdReason();
                yield reason.isEmpty() ? readStream(bytes, at, to) : hold(reason);
            }
        };
    }

    /// Why this replica must pause applying its master's writes; empty if it can continue.
    private String holdReason() {
        String engineReason = applier.holdReason();
        if (!engineReason.isEmpty()) {
            return engineReason;
        }
        if (diskErrors.holdsStream()) {
            return "disk writes are failing";
        }
        return sink.holdsStream() ? "the set has paused writes" : "";
    }

    /// Leaves the upstream's input unread, and records why replication is stalled.
    ///
    /// @return the number of bytes consumed, always 0
    private int hold(String reason) {
        stall.held(reason, env.clock().nanos());
        return 0;
    }

    private int readLine(byte[] bytes, int at, int to) {
        int taken = lines.take(bytes, at, to);
        String line = lines.line();
        if (line != null) {
            feed(new LinkEvent.Line(line));
        }
        return taken;
    }

    private int readSnapshot(byte[] bytes, int at, int to) {
        SnapshotReader reader = snapshot;
        UpstreamLoad running = load;
        if (reader == null || running == null) {
            throw new IllegalStateException("no snapshot is being received");
        }
        if (!running.canTakeMore()) {
            return 0;
        }
        int taken = reader.take(bytes, at, to, (piece, offset, length) -> {
            if (load != null) {
                handleLoadProgress(running.take(piece, offset, length));
            }
        });
        if (reader.isComplete() && load != null) {
            feed(new LinkEvent.SnapshotArrived());
        }
        return taken;
    }

    private int readStream(byte[] bytes, int at, int to) {
        stall.clear();
        UpstreamStream running = stream;
        if (running != null) {
            running.take(bytes, at, to);
            UpstreamStream.ApplyError streamError = running.applyError();
            if (streamError != null) {
                closeOnError(streamError);
            }
        }
        if (writer.isAckWanted()) {
            ack();
        }
        return to - at;
    }

    private void closeOnError(UpstreamStream.ApplyError streamError) {
        switch (streamError.kind()) {
            case FOREIGN_MARKER -> {}
            case REFUSED -> sink.failed(false);
            case HALF_APPLIED -> sink.failed(true);
        }
        feed(new LinkEvent.ApplyFailed(streamError.what()));
    }

    /// The role in which this node sends PSYNC: replica, former master, or master running FAILOVER. Only a
    /// standalone node counts as a former master. In a replica set the operator assigns the master, and epochs
    /// validate that choice.
    private LinkEvent.RequesterRole requesterRole() {
        if (handsOver) {
            return LinkEvent.RequesterRole.RESIGNING_MASTER;
        }
        return sink.isAuthor() && !membership.isMember()
                ? LinkEvent.RequesterRole.FORMER_MASTER
                : LinkEvent.RequesterRole.REPLICA;
    }

    // ---- Sending acks and probes to the upstream

    /// Schedules an ack in response to REPLCONF GETACK.
    public void ackWanted() {
        writer.wantAck();
    }

    /// Sends a probe to the master to detect a replication loop, such as A replicating from B and B from A. Not
    /// needed in a replica set, where the operator sets the topology.
    public void sendProbe(String probe) {
        if (!membership.isMember()) {
            ack(probe);
        }
    }

    public void leaveCycle() {
        if (link.isConnected() && !membership.isMember()) {
            feed(new LinkEvent.InCycle());
        }
    }

    private void ack() {
        ack("");
    }

    private void ack(String probe) {
        UpstreamConnection open = connection;
        if (open != null && link.isConnected() && !link.isOldProtocol()) {
            // Send no ACK while a disk error has paused replication, so that the master stops counting this replica
            // towards `min-replicas-to-write`.
            if (!diskErrors.holdsStream()) {
                writer.ack(open, sink.offset(), sink.syncedOffset(), link.upstreamIsMember(), probe);
            }
            link.acked(env.clock().nanos());
        }
    }

    /// Forwards the ack of a downstream replica to the upstream.
    public void relayAck(String nodeId, long epoch, long offset) {
        if (link.isConnected() && link.upstreamIsMember()) {
            writer.relay(nodeId, epoch, offset);
        }
    }

    /// Asks the master to report when a quorum has `offset`. Does nothing if that was already requested or reported.
    public void requestCommit(long offset) {
        UpstreamStream running = stream;
        if (running != null && running.hasToRequestCommit(offset)) {
            running.commitRequested(offset);
            writer.requestCommit(connection, offset);
        }
    }

    public boolean hasToRequestCommit(long offset) {
        return stream != null && stream.hasToRequestCommit(offset);
    }

    // ---- Running the link's timers from the event loop

    public void tick(long nowNanos) {
        if (link.state() != LinkState.NONE) {
            feed(new LinkEvent.Tick(env.settings().getLong(Directives.REPL_TIMEOUT_SECONDS) * NANOS_A_SECOND));
        }
    }

    public void endOfIteration(long nowNanos) {
        if (nowNanos - link.retryAtNanos() >= 0 && link.retryAtNanos() != Long.MAX_VALUE) {
            tick(nowNanos);
        }
        UpstreamLoad running = load;
        if (running != null) {
            handleLoadProgress(running.runSlice());
        }
        UpstreamConnection open = connection;
        if (open != null && !inbox.isEmpty()) {
            // This node has paused reading, so the silence must not count towards the link timeout.
            link.bytesReceived(nowNanos);
            inbox.retry(this::read);
            if (open.equals(connection)) {
                open.readMore(inbox.isEmpty(), StopReason.FULL_INBOX);
            }
        }
        UpstreamStream flowing = stream;
        if (flowing != null && flowing.hasApplied() && link.upstreamIsMember() && membership.acksEagerly()) {
            acks.applied();
        }
        if (acks.nanosUntilDue(nowNanos) == 0 || writer.isAckWanted()) {
            acks.acked(nowNanos, flowing == null || flowing.tracksCommits() ? 0 : membership.ackIntervalNanos());
            ack();
        }
        writer.sendRelayed(connection);
    }

    public long nanosUntilNextRun(long nowNanos) {
        long nanos =
                link.retryAtNanos() == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, link.retryAtNanos() - nowNanos);
        nanos = Math.min(nanos, acks.nanosUntilDue(nowNanos));
        UpstreamLoad running = load;
        return running == null ? nanos : Math.min(nanos, running.nanosUntilNextRun(nowNanos));
    }
}
