package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.coordinator.NodeStatusReader.Reading;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.KeepAliveTemplate;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.ReconnectingConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.MasterSign;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The operator's connection to one data node at one address. It also caches that node's latest status.
///
/// Commands are sent one at a time, each with a timeout. On a second connection, a [NodeWatch] listens for changes and
/// triggers status polls. Thread-safe; [#status] and [#refusal] never block.
final class NodeLink implements AutoCloseable {
    private final String name;
    private final Address address;
    private final SetRuntime runtime;
    private final InstantSource clock;
    private final Runnable wakeup;
    private final NodeWatch watch;
    private final TrialSaver trialSaver;
    private final PollSchedule schedule;
    private final LatestStatus status;

    private final ReentrantLock commandLock = new ReentrantLock();
    private final UnreportedScripts scripts = new UnreportedScripts();
    private FullMemoryHold fullMemory = FullMemoryHold.NONE;
    private final ReconnectingConnection connection = new ReconnectingConnection(this::open);
    private volatile Optional<RejectedCommand> refusal = Optional.empty();
    private volatile boolean wasPolled;
    private volatile Duration timeout;

    /// Matches the pushes that repeat the cached status. Null unless the node is healthy and has not changed lately.
    private volatile @Nullable KeepAliveTemplate template;

    /// @param poll how often to poll the node's status while it is changing or unhealthy
    /// @param wakeup called when the node's status has changed in a way that needs a reconcile
    NodeLink(String name, Address address, SetRuntime runtime, Duration poll, InstantSource clock, Runnable wakeup) {
        this(name, address, runtime, poll, runtime.intent().deadlines().command(), clock, wakeup);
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
        this.status = new LatestStatus(new Observation.Unknown<>("it has not been polled yet", clock.instant()));
        this.watch = new NodeWatch(this, clock, wakeup);
        this.trialSaver = new TrialSaver(name, address, runtime, clock, wakeup);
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

    TrialSaver trialSaver() {
        return trialSaver;
    }

    Duration timeout() {
        return timeout;
    }

    void setTimeout(Duration timeout) {
        this.timeout = timeout;
    }

    Observation<NodeStatus> status() {
        return status.get();
    }

    Optional<RejectedCommand> refusal() {
        return refusal;
    }

    /// Returns the time and the epoch of the last reply in which this node reported being master.
    Optional<MasterSign> masterSign() {
        return status.masterSign();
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
                address.host(), address.port(), runtime.tls(name), runtime.passwords(), timeout, runtime.replyBudget());
    }

    private NodeConnection open() throws IOException {
        Duration limit = timeout;
        try {
            return runtime.connect(name, address, limit);
        } catch (SocketTimeoutException silent) {
            throw new IOException("no connection within " + limit.toMillis() + " ms", silent);
        }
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
            if (schedule.isPollNear(arrived)) {
                send(NodeCommand.STATUS);
            } else if (schedule.awaitsPush(status(), arrived)) {
                readPush(reply, arrived)
                        .filter(pushed -> schedule.confirms(status(), pushed))
                        .ifPresentOrElse(pushed -> storePush(pushed, reply), () -> send(NodeCommand.STATUS));
            }
            return schedule.nextPoll(status());
        } finally {
            commandLock.unlock();
        }
    }

    private void storePush(Observation<NodeStatus> pushed, RespReply reply) {
        status.replace(pushed);
        // The end of a memory hold depends on the time and on `usedMemory`, so it needs every push parsed.
        KeepAliveTemplate next =
                fullMemory.lastFull().isFull() ? null : new KeepAliveTemplate(reply, schedule.maxHeardMillis());
        template = next != null && next.fitsOneRead() ? next : null;
    }

    /// Whether [#onRepeat] is likely to accept the next push.
    boolean expectsRepeats() {
        return template != null;
    }

    /// A shortcut for [#onKeepAlive] that neither parses nor blocks: stores a push that repeats the cached status.
    ///
    /// @return false if the push needs the full handling
    boolean onRepeat(byte[] input, int from, int to, Instant arrived) {
        if (!commandLock.tryLock()) {
            return false;
        }
        try {
            KeepAliveTemplate expected = template;
            if (expected == null || !schedule.acceptsRepeat(status.at(), arrived)) {
                return false;
            }
            Optional<long[]> match = expected.match(input, from, to);
            match.ifPresent(
                    counters -> status.repeat(() -> NodeStatusReader.reread(expected.status(counters)), arrived));
            return match.isPresent();
        } finally {
            commandLock.unlock();
        }
    }

    private Optional<Observation<NodeStatus>> readPush(RespReply reply, Instant arrived) {
        return NodeStatusReader.read(reply, runtime.setId(), name) instanceof Reading.Parsed(NodeStatus known)
                        && NodeStatusReader.reportsActivity(reply)
                ? Optional.of(new Observation.Known<>(withMemoryHold(known, arrived), arrived))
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
                    case Reading.Parsed(NodeStatus known) ->
                        new Observation.Known<>(withMemoryHold(withActivity(command, known, reply), sent), sent);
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
        Observation<NodeStatus> before = status.replace(fact);
        wasPolled = true;
        if (StatusDiff.differ(before, fact)) {
            schedule.changed(clock.instant());
            wakeup.run();
        }
        if (!schedule.isQuiet(fact)) {
            template = null;
        }
    }

    @Override
    public void close() {
        // Do not take the lock: closing the socket wakes the thread that is waiting for a reply.
        connection.close();
        watch.close();
        trialSaver.close();
    }
}
