package io.redisreplicaset.datanode.engine.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.RdbStartupLoader;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.disk.FaultyVolume;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import io.redisreplicaset.datanode.persistence.disk.ManualSnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

/// An engine with an AOF in a directory. The test runs the tasks of the disk thread and the main thread alternately, so
/// nothing depends on timing.
public final class AofNode implements AofHistory, ProcessExit {
    static final String MARKER = "set-1 3 " + "voter,".repeat(40) + " 2 1";

    private static final ReplicationId ID = new ReplicationId("a".repeat(40));

    public final EngineUnderTest node;
    final ClientUnderTest client;
    final FaultyVolume volume = new FaultyVolume();
    final ManualDiskWorker worker = new ManualDiskWorker();
    final ManualSnapshotExecutor snapshotRunner = new ManualSnapshotExecutor(_ -> {});
    final AppendOnlyFile file;
    final AofStartupLoader start;

    private final Path directory;
    private final boolean isMember;
    private final Queue<Runnable> mainThreadTasks = new ArrayDeque<>();
    private final List<EventLoopTask> parts;

    boolean coversAllAcks;
    boolean isServing;
    boolean hasExited;
    RdbMetadata loaded = RdbMetadata.NONE;
    long storedOffset = -1;

    /// @param isMember whether the AOF records the replication offset and guarantees to hold all acknowledged writes
    AofNode(Path directory, boolean isMember, String... configuration) {
        this.directory = directory;
        this.isMember = isMember;
        coversAllAcks = isMember;
        Stream<String> usual =
                Stream.of("appendonly yes", "appendfsync always", "enable-debug-command yes", "dir " + directory);
        node = new EngineUnderTest(
                Stream.concat(usual, Stream.of(configuration)).toArray(String[]::new));
        SnapshotDisk disk = volume.snapshots(worker, mainThreadTasks::add);
        SnapshotScheduler scheduler = new SnapshotScheduler(
                node.core.env(),
                node.core.diagnostics().stats(),
                node.core.dataset(),
                node.core.memoryLimits(),
                disk,
                snapshotRunner,
                mainThreadTasks::add);
        SnapshotLoads loads = new SnapshotLoads(
                node.core.env(), node.core.dataset(), node.core.memoryLimits().use(), node.core.clientState());
        file = new AppendOnlyFile(
                node.core.env(),
                node.core.diagnostics().stats(),
                node.core.dataset(),
                node.core.writePath(),
                node.core.memoryLimits(),
                new AppendOnlyFile.Ports(
                        volume, worker, mainThreadTasks::add, disk, scheduler, loads, () -> node.applier, isMember),
                this);
        file.watchConfig(node.config);
        RdbStartupLoader snapshot = new RdbStartupLoader(node.core.env(), node.core.dataset(), loads, disk, this);
        start = new AofStartupLoader(
                node.core.env(),
                node.core.diagnostics().stats(),
                node.core.dataset(),
                node.core.writePath().aofBuffer(),
                node.core.memoryLimits(),
                file,
                snapshot,
                this);
        parts = List.of(scheduler, file, snapshot, start);
        client = node.client();
    }

    public static AofNode standalone(Path directory, String... configuration) {
        return new AofNode(directory, false, configuration).started();
    }

    static AofNode member(Path directory, String... configuration) {
        return new AofNode(directory, true, configuration).started();
    }

    AofNode started() {
        start.begin(false, new RdbStartupLoader.Listener() {
            @Override
            public void began(RdbMetadata facts) {
                loaded = facts;
            }

            @Override
            public void loaded(RdbMetadata facts) {
                isServing = true;
            }
        });
        for (int i = 0; i < 1000 && !isServing && !hasExited; i++) {
            runIteration();
        }
        assertThat(isServing || hasExited).as(log()).isTrue();
        if (isServing) {
            runUntilIdle();
        }
        return this;
    }

    /// Runs one event-loop iteration, then the pending work of the snapshot and disk threads.
    void runIteration() {
        for (Runnable task = mainThreadTasks.poll(); task != null; task = mainThreadTasks.poll()) {
            task.run();
        }
        parts.forEach(part -> part.endOfIteration(node.clock.nanos()));
        node.runIteration();
        snapshotRunner.run();
        worker.run();
    }

    /// Runs enough event-loop iterations to finish an AOF rewrite.
    public void runUntilIdle() {
        for (int i = 0; i < 12; i++) {
            runIteration();
        }
    }

    void advanceTime(long millis) {
        node.clock.advanceMillis(millis);
        file.tick(node.clock.nanos());
        runUntilIdle();
    }

    /// Sends a command, runs the pending disk work, and returns the reply.
    public String ask(String line) {
        String atOnce = client.send(line);
        runUntilIdle();
        return atOnce + client.received();
    }

    Path part(String suffix) {
        return directory.resolve("appendonlydir/appendonly.aof." + suffix);
    }

    public String log() {
        return String.join("\n", node.logged);
    }

    List<String> info() {
        StringBuilder text = new StringBuilder();
        file.describe("persistence", new InfoLines(text));
        return text.toString().lines().toList();
    }

    long offset() {
        return loaded.position().map(ReplicationPosition::offset).orElse(0L)
                + node.core.writePath().stream().offset();
    }

    /// Releases the resources that a process exit would release.
    public void end() {
        file.writer.directory().close();
        node.core.dataset().keyspace().memory().close();
    }

    @Override
    public Optional<ReplicationPosition> position() {
        return isMember ? Optional.of(new ReplicationPosition(ID, offset(), 0)) : Optional.empty();
    }

    @Override
    public Optional<String> marker() {
        return isMember ? Optional.of(MARKER) : Optional.empty();
    }

    @Override
    public boolean coversAllAcks() {
        return coversAllAcks;
    }

    @Override
    public void stored(AofCommitRecord commitRecord) {
        storedOffset = commitRecord.offset();
    }

    @Override
    public void exit(int code) {
        hasExited = true;
    }

    @Override
    public void halt(int code) {
        hasExited = true;
    }
}
