package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.ClientStatusMessage;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.LoadedHistory;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.Permit;
import io.redisreplicaset.datanode.membership.Readiness;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// A simulated data node process: the production [NodeMembership], plus enough of a server to execute its effects in
/// order, replicate and serve clients.
///
/// All work runs in event-loop iterations, as on the real main thread: first the input, then its consequences. The
/// process can be killed before any effect. A frozen process queues its input until it resumes.
final class NodeProcess {
    private static final int MARKER_BYTES = 120;
    private static final int PING_BYTES = 14;

    private final Sim sim;
    private final Pod pod;
    private final String runId;
    /// The offset of this process's monotonic clock from simulation time. It differs for every process.
    private final long clockOffsetNanos;
    private final NodeMembership membership;
    private final NodeData data;
    private final UpstreamSide upstream;
    private final DownstreamSide downstream;
    private final PeerSide peers;
    private final ClientSide clients;
    private final DiskSide disk;
    private final LogSide log;
    private final MainThread mainThread;
    private boolean isAlive = true;
    private boolean isLeaving;
    private boolean hasStopped;
    private boolean isStopping;
    private long wakesAt = Long.MAX_VALUE;

    private NodeProcess(Sim sim, Pod pod, NodeMembership membership, NodeData data) {
        this.sim = sim;
        this.pod = pod;
        this.membership = membership;
        this.data = data;
        runId = sim.freshId('e');
        clockOffsetNanos = sim.nodeClockOffset();
        upstream = new UpstreamSide(sim, this);
        downstream = new DownstreamSide(sim, this);
        peers = new PeerSide(sim, this);
        clients = new ClientSide(sim, this);
        disk = new DiskSide(sim, this);
        log = new LogSide(sim, this);
        mainThread = new MainThread(sim, this);
    }

    /// Starts the program on that pod's disk.
    static NodeProcess start(Sim sim, Pod pod) {
        Disk disk = pod.disk();
        Optional<NodeData.Saved> saved = disk.saved();
        LoadedHistory loaded = new LoadedHistory(
                saved.flatMap(found -> found.end().marker()),
                saved.map(NodeData.Saved::id),
                saved.map(found -> found.end().endOffset()).orElse(0L),
                disk.logVouches() || (saved.isPresent() && sim.settings().memory() == SimSettings.Persistence.LOG));
        String freshId = sim.mutation().idOfNewDisk(pod.idOfTheDiskBefore()).orElseGet(() -> sim.freshId('a'));
        NodeMembership.Boot boot = NodeMembership.boot(config(sim, pod), disk.meta(), freshId, loaded);
        NodeData data = NodeData.loaded(
                saved, new ReplicationId(sim.freshId('f')), sim.settings().backlogBytes());
        NodeProcess process = new NodeProcess(sim, pod, boot.membership(), data);
        pod.runs(process);
        process.runIteration(() -> process.carryOut(boot.effects()));
        process.runIteration(process.peers::restore);
        process.downstream.everySecond();
        return process;
    }

    private static MembershipConfig config(Sim sim, Pod pod) {
        SimSettings settings = sim.settings();
        return new MembershipConfig(
                Sim.SET_ID,
                pod.name(),
                sim.durabilityOf(pod).waitsForQuorum(),
                settings.waitsForDisk(),
                settings.closesWhenIsolated(),
                settings.isolationMillis() * VirtualTime.MS,
                settings.detectionMillis() * VirtualTime.MS);
    }

    Pod pod() {
        return pod;
    }

    String name() {
        return pod.name();
    }

    String runId() {
        return runId;
    }

    boolean isAlive() {
        return isAlive;
    }

    NodeMembership membership() {
        return membership;
    }

    NodeData data() {
        return data;
    }

    UpstreamSide upstream() {
        return upstream;
    }

    DownstreamSide downstream() {
        return downstream;
    }

    PeerSide peers() {
        return peers;
    }

    ClientSide clients() {
        return clients;
    }

    DiskSide disk() {
        return disk;
    }

    LogSide log() {
        return log;
    }

    MainThread mainThread() {
        return mainThread;
    }

    /// The time on this process's monotonic clock.
    long now() {
        return sim.time().now() + clockOffsetNanos;
    }

    boolean isMaster() {
        return membership.role() == Role.MASTER;
    }

    /// The answer to the readiness probe.
    boolean isReady() {
        String link = upstream.status().name().toLowerCase(Locale.ROOT);
        return membership.readiness().obstacle(link, now()).isEmpty()
                && !Readiness.isStalled(
                        mainThread.activity().stalledMillis(), sim.settings().detectionMillis());
    }

    void addTrace(String what, Object... details) {
        sim.trace().add(name(), what, details);
    }

    // ------------------------------------------------------------------ event loop

    /// Runs `work` as one event-loop iteration, followed by the end-of-iteration tasks.
    void runIteration(Runnable work) {
        if (!isAlive) {
            return;
        }
        if (pod.isFrozen()) {
            pod.defer(() -> runIteration(work));
            return;
        }
        try {
            work.run();
            endOfIteration();
        } catch (Killed _) {
            return;
        }
        sim.rules().afterIteration(this);
    }

    void runIterationAfter(long nanos, Runnable work) {
        sim.time().after(nanos, () -> runIteration(work));
    }

    private void endOfIteration() {
        upstream.endOfIteration();
        downstream.pump();
        if (isMaster()) {
            membership.appended(data.end().endOffset());
        }
        if (now() >= membership.nextDeadlineNanos()) {
            carryOut(membership.tick(now()));
        }
        disk.endOfIteration();
        log.endOfIteration();
        clients.endOfIteration();
        wakeInTime();
    }

    private void wakeInTime() {
        long next = Math.min(
                disk.nextDeadlineNanos(), Math.min(membership.nextDeadlineNanos(), clients.nextDeadlineNanos()));
        if (next == Long.MAX_VALUE) {
            return;
        }
        long at = Math.max(sim.time().now(), next - clockOffsetNanos);
        if (at < wakesAt || wakesAt <= sim.time().now()) {
            wakesAt = at;
            sim.time().at(at, () -> runIteration(() -> {}));
        }
    }

    // ------------------------------------------------------------------ effects

    void carryOut(List<Effect> effects) {
        for (Effect effect : effects) {
            if (sim.faults().killsBefore(this, effect)) {
                die(true);
                throw new Killed();
            }
            if (sim.mutation().carriesOut(effect, effects)) {
                carryOut(effect);
            }
        }
        clients.release();
    }

    private void carryOut(Effect effect) {
        switch (effect) {
            case Effect.PersistMeta(NodeMeta meta) -> {
                if (isStopping) {
                    disk.writeNow(meta);
                } else {
                    disk.write(meta);
                }
            }
            case Effect.DropClients(String error) -> clients.drop(error);
            // Simulated clients connect to a specific node rather than to the master, so they are dropped.
            case Effect.HandOffClients(String error) -> clients.drop(error);
            case Effect.CloseUpstream() -> upstream.close();
            case Effect.ConnectUpstream(var target) -> upstream.follow(target);
            case Effect.ShiftReplicationId() -> {
                data.promoted(new ReplicationId(sim.freshId('f')));
                downstream.dropAll();
            }
            case Effect.AppendMarker(HistoryMarker marker) -> appendMarker(marker);
            case Effect.ExchangeHeartbeats(var addresses) -> peers.exchangeWith(addresses);
            case Effect.SaveSnapshot() -> disk.saveNow();
            case Effect.SaveCopy(long number) -> disk.saveCopy(number);
            case Effect.SavePermit(Permit permit) -> pod.savePermit(Optional.of(permit));
            case Effect.Voted(long epoch, String candidate) -> addTrace("votes", "for", candidate, "in epoch", epoch);
            case Effect.Notify(var event) -> sim.notifyWatchers(this, event.word());
            case Effect.Log(ClientStatusMessage news) -> log(news);
        }
    }

    private void log(ClientStatusMessage news) {
        switch (news) {
            case CLIENTS_WAIT -> addTrace("fenced", "clients wait");
            case WRITES_WAIT -> addTrace("paused", "writes wait");
            case CLIENTS_RESUMED -> addTrace("unpaused", "clients go on");
        }
    }

    private void appendMarker(HistoryMarker marker) {
        Entry before = data.end();
        data.append(new Entry.Content.Marker(marker), MARKER_BYTES);
        addTrace(
                "master",
                "of epoch",
                marker.epoch(),
                "behind",
                before,
                "W",
                marker.writeQuorum(),
                "of",
                marker.voters().size());
        sim.rules().promoted(this, marker.epoch());
        carryOut(membership.markerAppended(data.end().endOffset(), now()));
    }

    /// Executes the effects of an accepted command.
    ///
    /// @return the error, if the command was refused
    Optional<String> applyOutcome(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted(List<Effect> effects) -> {
                carryOut(effects);
                yield Optional.empty();
            }
            case Outcome.Refused(String error) -> Optional.of(error);
        };
    }

    /// Executes a client write that has passed the write gate.
    void execute(int id, int length) {
        data.append(new Entry.Content.Write(id), length);
        membership.appended(data.end().endOffset());
        sim.rules().wrote(this);
    }

    void ping() {
        if (isMaster()) {
            data.append(new Entry.Content.Ping(), PING_BYTES);
            sim.rules().wrote(this);
        }
    }

    /// The heartbeat reply, without sending it.
    HeartbeatAnswer ownAnswer() {
        return membership.heartbeatAnswer(now());
    }

    HeartbeatAnswer heartbeatAnswer() {
        HeartbeatAnswer answer = ownAnswer();
        sim.rules().promiseReported(this, answer.promisedEpoch());
        return answer;
    }

    // ------------------------------------------------------------------ shutdown

    /// Kills the process. With `closesConnections`, its host stays up and closes the sockets.
    void die(boolean closesConnections) {
        if (!isAlive) {
            return;
        }
        isAlive = false;
        if (sim.settings().memory() == SimSettings.Persistence.LOG) {
            pod.disk().save(data.save());
        }
        upstream.processEnded(closesConnections);
        downstream.processEnded(closesConnections);
        peers.processEnded(closesConnections);
        clients.processEnded(closesConnections);
        pod.processEnded();
    }

    /// Handles SIGTERM. A master first waits a limited time for a switchover. The node then saves, records a clean
    /// shutdown and exits.
    void terminate() {
        runIteration(mainThread::killScript);
        mainThread.run(() -> {
            if (isLeaving) {
                return;
            }
            isLeaving = true;
            addTrace("term");
            if (membership.needsSuccessor() && !membership.peerAddresses().isEmpty()) {
                carryOut(membership.requestShutdown());
            }
            leaveWhenRelieved(now() + sim.settings().shutdownMillis() * VirtualTime.MS);
        });
    }

    private void leaveWhenRelieved(long deadline) {
        boolean mustWait =
                membership.needsSuccessor() && !membership.peerAddresses().isEmpty() && now() < deadline;
        if (mustWait) {
            runIterationAfter(100 * VirtualTime.MS, () -> leaveWhenRelieved(deadline));
            return;
        }
        clients.holdWrites();
        isStopping = true;
        try {
            carryOut(membership.stop(data.history().id()));
        } catch (DiskSide.SaveFailed unsaved) {
            addTrace("unsaved", "it can't vouch for what it holds");
        } finally {
            isStopping = false;
        }
        hasStopped = true;
        runIterationAfter(sim.exitNanos(), this::exit);
    }

    /// Whether the shutdown save is over and the process is about to exit.
    boolean hasStopped() {
        return hasStopped;
    }

    private void exit() {
        addTrace("exits", data.end());
        die(true);
        throw new Killed();
    }
}
