package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.coordinator.NodeStatusReader.Reading;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.ReconnectingConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/// The operator's connection to one data node at one address. It also caches that node's latest status.
///
/// Commands are sent one at a time, each with a timeout. On a second connection, a [NodeWatch] listens for changes and
/// triggers status polls. Thread-safe; [#status] and [#refusal] never block.
final class NodeLink implements AutoCloseable {
    private final String name;
    private final Address address;
    private final SetRuntime runtime;
    private final Duration timeout;
    private final InstantSource clock;
    private final Runnable wakeup;
    private final NodeWatch watch;
    private final PollSchedule schedule;

    private final ReentrantLock commandLock = new ReentrantLock();
    private final UnreportedScripts scripts = new UnreportedScripts();
    private FullMemoryHold fullMemory = FullMemoryHold.NONE;
    private final ReconnectingConnection connection = new ReconnectingConnection(this::open);
    private volatile Optional<RejectedCommand> refusal = Optional.empty();
    private volatile Observation<NodeStatus> status;
    private volatile Optional<KeepAliveBase> base = Optional.empty();
    private volatile Optional<MasterSign> earlierMasterSign = Optional.empty();
    private volatile boolean wasPolled;

    private volatile boolean expectsRepeats;

    /// @param poll how often to poll the node's status while it is changing or unhealthy
    /// @param wakeup called when the node's status has changed in a way that needs a reconcile
    NodeLink(String name, Address address, SetRuntime runtime, Duration poll, InstantSource clock, Runnable wakeup) {
        this(name, address, runtime, poll, Deadlines.COMMAND, clock, wakeup);
    }

    /// @param timeout how long to wait for the data node's reply to each command
    NodeLink(
            String name,
            Address address,
            SetRuntime runtime,
            Duration poll,
            Duration timeout,
            InstantSource clock,
            Runnable wakeup) {
        this.name = name;
        this.address = address;
        this.runtime = runtime;
        this.timeout = timeout;
        this.clock = clock;
        this.wakeup = wakeup;
        this.status = new Observation.Unknown<>("it has not been polled yet", clock.instant());
        this.watch = new NodeWatch(this, clock, wakeup);
        this.schedule = new PollSchedule(poll, clock.instant());
    }

    void start() {
        watch.start("watch-" + name);
    }

    String name() {
        return name;
    }

    Address address() {
        return address;
    }

    Observation<NodeStatus> status() {
        return status;
    }

    Optional<RejectedCommand> refusal() {
        return refusal;
    }

    /// Returns the time and the epoch (election term) of the last reply in which this node reported being master.
    Optional<MasterSign> masterSign() {
        Observation<NodeStatus> latest = status;
        return latest.known()
                .filter(known -> known.role() == NodeRole.MASTER)
                .map(master -> new MasterSign(master.epoch(), latest.at()))
                .or(() -> earlierMasterSign);
    }

    /// Whether the first status request has completed, successfully or not.
    boolean wasPolled() {
        return wasPolled;
    }

    boolean isClosed() {
        return connection.isClosed();
    }

    NodeConnection openWatch() throws IOException {
        return NodeConnection.openForPushes(
                address.host(), address.port(), runtime.tls(name), runtime.passwords(), timeout);
    }

    private NodeConnection open() throws IOException {
        return NodeConnection.open(address.host(), address.port(), runtime.tls(name), runtime.passwords(), timeout);
    }

    /// Polls the node's status.
    ///
    /// @return when the next poll is due
    Instant pollStatus() {
        commandLock.lock();
        try {
            send(NodeCommand.STATUS);
            return schedule.nextPoll(status());
        } finally {
            commandLock.unlock();
        }
    }

    /// Handles the status in a keep-alive push: stores it if it confirms the cached one, and polls if it does not.
    /// Ignores it while the node is being polled anyway.
    ///
    /// @return when the next poll is due
    Instant onKeepAlive(RespReply reply) {
        Instant arrived = clock.instant();
        commandLock.lock();
        try {
            if (schedule.isPollNear(arrived) || (schedule.awaitsPush(status, arrived) && !storePush(reply, arrived))) {
                send(NodeCommand.STATUS);
            }
            return schedule.nextPoll(status());
        } finally {
            commandLock.unlock();
        }
    }

    boolean supportsBriefKeepAlives() {
        return base.isPresent();
    }

    /// Whether [#onRepeat] is likely to accept the next push.
    boolean expectsRepeats() {
        return expectsRepeats;
    }

    /// A shortcut for [#onKeepAlive] that never blocks: stores a push that repeats the cached status.
    ///
    /// @return false if the push needs the full handling
    boolean onRepeat(RespReply reply, Instant arrived) {
        if (!commandLock.tryLock()) {
            return false;
        }
        try {
            return expectsRepeats && storePush(reply, arrived);
        } finally {
            commandLock.unlock();
        }
    }

    /// Stores the status of a keep-alive, and returns true, if it confirms the cached one.
    private boolean storePush(RespReply reply, Instant arrived) {
        if (!schedule.acceptsRepeat(status.at(), arrived)) {
            return false;
        }
        Optional<NodeStatus> brief = base.isPresent() ? base.get().updatedBy(reply) : Optional.empty();
        // An equal digest makes the comparison unnecessary, unless a memory hold may have ended.
        if (brief.isPresent()
                && expectsRepeats
                && !status.known().orElseThrow().memory().isFull()
                && schedule.hearsAllPeers(brief.get())) {
            status = new Observation.Known<>(brief.get(), arrived);
            return true;
        }
        Optional<NodeStatus> reported = brief.or(() -> readWholePush(reply));
        if (reported.isEmpty()) {
            return false;
        }
        var pushed = new Observation.Known<>(withMemoryHold(reported.get(), arrived), arrived);
        if (!schedule.confirms(status, pushed)) {
            return false;
        }
        base = brief.isPresent() ? base : KeepAliveBase.of(reported.get(), reply);
        status = pushed;
        expectsRepeats = true;
        return true;
    }

    private Optional<NodeStatus> readWholePush(RespReply reply) {
        return NodeStatusReader.reportsActivity(reply)
                        && NodeStatusReader.read(reply, runtime.setId(), name)
                                instanceof Reading.Parsed(NodeStatus known)
                ? Optional.of(known)
                : Optional.empty();
    }

    /// Sends a command to the node and waits for the reply. Afterwards, `status()` returns the node's new status,
    /// and `refusal()` returns the error if it rejected the command.
    void run(NodeCommand command) {
        commandLock.lock();
        try {
            schedule.changed(clock.instant());
            send(command);
        } finally {
            commandLock.unlock();
        }
    }

    private void send(NodeCommand command) {
        if (isClosed()) {
            return;
        }
        Instant sent = clock.instant();
        try {
            handleReply(command, call(command), sent);
            runtime.recordPoll(true, Duration.between(sent, clock.instant()));
        } catch (IOException unreachable) {
            runtime.recordPoll(false, Duration.between(sent, clock.instant()));
            scripts.forget();
            updateStatus(new Observation.Unknown<>(PlainReason.of(unreachable), sent));
        }
        schedule.polled(clock.instant());
    }

    private RespReply call(NodeCommand command) throws IOException {
        ReconnectingConnection.Request request = open -> open.call(timeout, command.words());
        return command.equals(NodeCommand.STATUS) ? connection.callIdempotent(request) : connection.call(request);
    }

    private void handleReply(NodeCommand command, RespReply reply, Instant sent) throws IOException {
        if (reply instanceof RespReply.Failure(String error) && !command.equals(NodeCommand.STATUS)) {
            refusal = Optional.of(new RejectedCommand(command.name(), command.epoch(), error, clock.instant()));
            handleReply(NodeCommand.STATUS, call(NodeCommand.STATUS), sent);
            wakeup.run();
            return;
        }
        if (!command.isAnsweredWithStatus()) {
            handleReply(NodeCommand.STATUS, call(NodeCommand.STATUS), sent);
            return;
        }
        refusal = refusal.filter(last -> !last.command().equals(command.name()));
        updateStatus(
                switch (NodeStatusReader.read(reply, runtime.setId(), name)) {
                    case Reading.Parsed(NodeStatus known) -> {
                        base = KeepAliveBase.of(known, reply);
                        yield new Observation.Known<>(withMemoryHold(withActivity(command, known, reply), sent), sent);
                    }
                    case Reading.Invalid(String why) -> new Observation.Unknown<>(why, sent);
                });
    }

    private NodeStatus withMemoryHold(NodeStatus known, Instant at) {
        fullMemory = fullMemory.next(known, at);
        return fullMemory.applyTo(known);
    }

    /// Adds to the status whether a long script is running. Older nodes do not report that, so they are checked
    /// with PING. The PING follows only status polls, because a terminating master stops answering once an election
    /// has demoted it.
    private NodeStatus withActivity(NodeCommand command, NodeStatus known, RespReply reply) {
        if (NodeStatusReader.reportsActivity(reply)) {
            return known;
        }
        return known.with(command.equals(NodeCommand.STATUS) ? pingForScript() : scripts.lastSeen(clock.instant()));
    }

    private Activity pingForScript() {
        try {
            return scripts.activity(call(UnreportedScripts.PING), clock.instant());
        } catch (IOException unanswered) {
            // An unanswered PING does not mean that the node is down, since it has just answered a status request.
            // CLIENT PAUSE can block PING, so assume that no script is running.
            scripts.forget();
            return Activity.IDLE;
        }
    }

    private void updateStatus(Observation<NodeStatus> fact) {
        Observation<NodeStatus> before = status;
        earlierMasterSign = masterSign();
        status = fact;
        wasPolled = true;
        if (StatusDiff.differ(before, fact)) {
            schedule.changed(clock.instant());
            wakeup.run();
        }
        if (!schedule.isQuiet(fact)) {
            expectsRepeats = false;
        }
    }

    @Override
    public void close() {
        // Do not take the lock: closing the socket wakes the thread that is waiting for a reply.
        connection.close();
        watch.close();
    }
}
