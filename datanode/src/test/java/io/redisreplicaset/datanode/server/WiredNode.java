package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.master.ReplicaOutput;
import io.redisreplicaset.datanode.engine.member.BusyResponder;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.replica.FakeUpstreams;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import io.redisreplicaset.datanode.engine.state.TypesRecord;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.LoadedHistory;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import io.redisreplicaset.datanode.persistence.disk.ManualSnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.SegmentFiles;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An [EngineUnderTest] with real replication, snapshots and membership, wired as in [NodeWiring]. It has no sockets or
/// threads: the test acts as its upstreams and replicas, and disk I/O runs after each event-loop iteration.
public final class WiredNode {
    public static final String SET_PASSWORD = "between-nodes";
    private static final long SECOND = 1_000_000_000L;
    private static final long TICK_MILLIS = 100;

    /// Enough event-loop iterations to write a small snapshot to a file and read it back.
    private static final int ITERATIONS_UNTIL_IDLE = 12;

    public final FakeUpstreams upstreams = new FakeUpstreams(this::runUntilIdle);
    public final EngineUnderTest engine;
    private final ManualDiskWorker disk = new ManualDiskWorker();
    public final ManualSnapshotExecutor snapshotExecutor = new ManualSnapshotExecutor(_ -> {});
    private final Queue<Runnable> mainThreadTasks = new ArrayDeque<>();
    private final Map<Connection, Long> sentBytes = new HashMap<>();
    private final RealParts parts;

    private record RealParts(Replication replication, Snapshots snapshots, Optional<ReplicaSetMember> member) {}

    /// Creates a standalone node, which is not a member of a set.
    ///
    /// @param configuration lines of a `redis.conf`
    public static WiredNode standalone(Path directory, String... configuration) {
        return new WiredNode(directory, Optional.empty(), configuration);
    }

    /// A member of `set-1` on a new disk, whose replies wait for the write quorum.
    public static WiredNode member(Path directory, String name, String... configuration) {
        var config = new MembershipConfig("set-1", name, true, false, false, 2 * SECOND, 2 * SECOND);
        return new WiredNode(directory, Optional.of(config), configuration);
    }

    /// A member of `set-1` on a new disk, with an isolation timeout of two seconds.
    public static WiredNode closingWhenIsolated(Path directory, boolean holdsReplies, String... configuration) {
        var config = new MembershipConfig("set-1", "cache-0", holdsReplies, false, true, 2 * SECOND, 2 * SECOND);
        return new WiredNode(directory, Optional.of(config), configuration);
    }

    private WiredNode(Path directory, Optional<MembershipConfig> set, String... configuration) {
        List<RealParts> made = new ArrayList<>();
        // Seed by name, so that the nodes of one test generate different IDs.
        long seed = set.map(MembershipConfig::name).orElse("").hashCode();
        engine = EngineUnderTest.wired(seed, (core, fakes) -> wire(core, fakes, set, made), configuration);
        parts = made.getFirst();
        engine.core.env().settings().set(Directives.DIR, directory.toString());
        engine.core.env().settings().set(Directives.REPL_DISKLESS_SYNC_DELAY_SECONDS, 0L);
        parts.replication().connect(engine.wiring);
        parts.member().ifPresent(this::connect);
        parts.replication().start();
        parts.member().ifPresent(member -> member.boot(Optional.empty(), LoadedHistory.nothing()));
        runUntilIdle();
    }

    private EnginePorts wire(EngineCore core, EnginePorts fakes, Optional<MembershipConfig> set, List<RealParts> made) {
        Optional<ReplicaSetMember> member = set.map(
                config -> new ReplicaSetMember(core, config, new InternalPassword(SET_PASSWORD, new Random(1))));
        SnapshotDisk files = new SnapshotDisk(
                disk,
                mainThreadTasks::add,
                core.diagnostics().identity().runId().hashCode() & 0xffff);
        SnapshotLoads loads = new SnapshotLoads(
                core.env(), core.dataset(), core.memoryLimits().use(), core.clientState());
        SnapshotScheduler scheduler = new SnapshotScheduler(
                core.env(),
                core.diagnostics().stats(),
                core.dataset(),
                core.memoryLimits(),
                files,
                snapshotExecutor,
                mainThreadTasks::add);
        SetMembership history = member.map(ReplicaSetMember::history).orElse(SetMembership.NONE);
        Replication replication = new Replication(
                core,
                new Replication.Ports(
                        history,
                        upstreams,
                        connection -> new Output(connection, sentBytes),
                        scheduler,
                        loads,
                        files,
                        new SegmentFiles(
                                () -> Path.of(core.env().settings().get(Directives.DIR)),
                                () -> "appendonlydir",
                                Runnable::run,
                                mainThreadTasks::add)));
        Snapshots snapshots = new Snapshots(
                core.env(),
                core.diagnostics(),
                core.dataset().state(),
                core.writePath().aofBuffer(),
                scheduler,
                loads,
                replication);
        snapshots.beforeBlockingSave(replication::beforeBlockingSave);
        made.add(new RealParts(replication, snapshots, member));
        List<EventLoopTask> all = new ArrayList<>(List.of(scheduler, snapshots, replication));
        member.ifPresent(_ -> all.addFirst(replication.forkRecorder()));
        member.ifPresent(all::add);
        DataGate gate = member.isPresent() ? member.get() : DataGate.OPEN;
        return new EnginePorts(
                replication,
                snapshots,
                fakes.config(),
                member.map(ReplicaSetMember::control).orElse(fakes.membership()),
                fakes.migration(),
                fakes.process(),
                new NodeServerState(
                        core.env().settings(),
                        core.dataset().state(),
                        core.dataset().loadProgress(),
                        replication,
                        snapshots,
                        gate),
                all,
                List.of(replication),
                Optional.empty());
    }

    private void connect(ReplicaSetMember member) {
        var meta = new ReplicaSetMember.MemberDisk(_ -> {}, disk, mainThreadTasks::add);
        member.connect(new ReplicaSetMember.Ports(
                meta,
                parts.replication().memberReplication(),
                _ -> {},
                (_, _, _) -> {},
                engine.wiring.roleChange(),
                parts.snapshots()));
        member.connect(parts.replication().forSource(_ -> upstreams));
    }

    // ------------------------------------------------------------------ time

    /// Runs the event loop, without advancing the clock, until pending work is done.
    public void runUntilIdle() {
        for (int i = 0; i < ITERATIONS_UNTIL_IDLE; i++) {
            runIteration();
        }
    }

    /// Advances the clock, running an event-loop iteration at every tick.
    public void advance(long millis) {
        for (long left = millis; left > 0; left -= TICK_MILLIS) {
            engine.clock.advanceMillis(Math.min(left, TICK_MILLIS));
            runIteration();
        }
        runUntilIdle();
    }

    private void runIteration() {
        for (Runnable task = mainThreadTasks.poll(); task != null; task = mainThreadTasks.poll()) {
            task.run();
        }
        upstreams.noticeClosed();
        engine.runIteration();
        snapshotExecutor.run();
        disk.run();
    }

    // ------------------------------------------------------------------ clients

    public ClientUnderTest client() {
        return engine.client();
    }

    /// Sends a space-separated command from a new client and returns the reply once the event loop is idle.
    public String ask(String line) {
        return answer(client(), line.split(" ", -1));
    }

    /// Sends a command from a new client and returns the reply. The arguments may contain spaces.
    public String ask(String... words) {
        return answer(client(), words);
    }

    /// Sends `REPLICASET` with these arguments as the coordinator and returns the reply.
    public String coordinatorCommand(String words) {
        ClientUnderTest coordinator = client();
        coordinator.send("AUTH replicaset " + SET_PASSWORD);
        return answer(coordinator, ("REPLICASET " + words).split(" ", -1));
    }

    private String answer(ClientUnderTest client, String... words) {
        String atOnce = client.send(words);
        runUntilIdle();
        return atOnce + client.received();
    }

    /// A field of INFO, in the sections `replication` and `stats`.
    public String info(String name) {
        return find("(?m)^" + name + ":(.*)$", engine.control.info(List.of("replication", "stats")));
    }

    /// The data types that all members can hold, according to the state record.
    public List<String> commonTypes() {
        return engine.core.dataset().runtimeState().typesRecord().types().names();
    }

    /// A field of `REPLICASET STATUS`.
    public String status(String name) {
        return find("\"" + name + "\",? [:\"]((?<=:)-?\\d+|[^\"]*)", coordinatorCommand("STATUS"));
    }

    private static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        if (!found.find()) {
            throw new AssertionError("no " + pattern + " in " + text);
        }
        return found.group(1);
    }

    public String replicationId() {
        return info("master_replid");
    }

    /// Acts as after a command that has failed halfway.
    public void forceFullSync() {
        parts.replication().forceFullSync();
        runUntilIdle();
    }

    public long offset() {
        return Long.parseLong(info("master_repl_offset"));
    }

    // ------------------------------------------------------------------ membership

    /// Promotes this node to master of `epoch`, with a write quorum of all voters.
    public void promote(long epoch, String... otherVoters) {
        List<String> voters = new ArrayList<>(List.of(otherVoters));
        voters.add(status("nodeId"));
        coordinatorCommand("FENCE set-1 " + epoch + " me");
        assertThat(coordinatorCommand(
                        "PROMOTE set-1 " + epoch + " me " + voters.size() + " " + String.join(" ", voters)))
                .doesNotStartWith("-");
    }

    /// Simulates another voter's ack of this master's current offset.
    public void ackedBy(String nodeId, long epoch) {
        assertThat(parts.member().orElseThrow().history().acked(nodeId, epoch, offset()))
                .isTrue();
        runUntilIdle();
    }

    /// A peer answers a heartbeat that was sent just now.
    public void heartbeatFrom(String name, String nodeId, long epoch) {
        answerHeartbeat(name, nodeId, epoch);
        runUntilIdle();
    }

    /// Like [#heartbeatFrom], for a peer of a release without extended types.
    public void heartbeatFromOlder(String name, String nodeId, long epoch) {
        var answer = new HeartbeatAnswer(nodeId, name, epoch, "replica", epoch, 0);
        parts.member().orElseThrow().peers().answered(name, engine.clock.nanos(), answer);
        runUntilIdle();
    }

    /// Delivers a replica's heartbeat reply without running the event loop, for use while a script runs.
    public void answerHeartbeat(String name, String nodeId, long epoch) {
        var answer =
                new HeartbeatAnswer(nodeId, name, epoch, "replica", epoch, 0).withTypes(TypesRecord.OF_THIS_RELEASE);
        parts.member().orElseThrow().peers().answered(name, engine.clock.nanos(), answer);
    }

    /// Delivers a heartbeat reply from the master of `epoch`, without running the event loop.
    public void answerHeartbeatAsMaster(String name, String nodeId, long epoch) {
        var answer =
                new HeartbeatAnswer(nodeId, name, epoch, "master", epoch, 0).withTypes(TypesRecord.OF_THIS_RELEASE);
        parts.member().orElseThrow().peers().answered(name, engine.clock.nanos(), answer);
    }

    /// Delivers a heartbeat reply from a peer whose main thread is busy.
    public void busyHeartbeatFrom(String name, String nodeId, String role) {
        var answer = new HeartbeatAnswer(nodeId, name, 1, role, 1, Long.MAX_VALUE, 1000, 0)
                .withTypes(TypesRecord.OF_THIS_RELEASE);
        parts.member().orElseThrow().peers().answered(name, engine.clock.nanos(), answer);
        runUntilIdle();
    }

    public BusyResponder responder() {
        return parts.member().orElseThrow().responder();
    }

    /// Begins an event-loop iteration whose command takes this long. The iteration stays open.
    public void runLongCommand(long millis) {
        client().send("PING");
        engine.clock.advanceMillis(millis);
    }

    /// Simulates that the kernel has taken more of a replica's output.
    public void countAsSent(ClientUnderTest replica, long bytes) {
        sentBytes.merge(replica.connection, bytes, Long::sum);
    }

    /// Sends the snapshot and the replication stream over the same connection as the replies, as a socket would. A
    /// test stalls a replica by giving its connection pending bytes.
    private record Output(Connection connection, Map<Connection, Long> sent) implements ReplicaOutput {
        @Override
        public boolean canTakeMore() {
            return connection.pendingBytes() == 0;
        }

        @Override
        public void write(ByteBuf bytes) {
            connection.send(ByteBufUtil.getBytes(bytes), 0, bytes.readableBytes());
            bytes.release();
        }

        @Override
        public void flush() {}

        @Override
        public long pendingBytes() {
            return 0;
        }

        @Override
        public long sentBytes() {
            return sent.getOrDefault(connection, 0L);
        }

        @Override
        public void delaysSmallPackets(boolean enabled) {}
    }
}
