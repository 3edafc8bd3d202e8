package io.redisreplicaset.datanode.engine.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EnginePart;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.HistoryPlace;
import io.redisreplicaset.datanode.engine.InfoReport;
import io.redisreplicaset.datanode.engine.ProcessExit;
import io.redisreplicaset.datanode.engine.snapshot.LoadedFacts;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotAtStart;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotWalks;
import io.redisreplicaset.datanode.persistence.aof.Seal;
import io.redisreplicaset.datanode.persistence.disk.DiskInTurns;
import io.redisreplicaset.datanode.persistence.disk.FaultyVolume;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.persistence.disk.WalksInTurns;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

/// An engine with an append-only file in a folder. The disk's thread and the owner's take turns, so nothing depends on
/// time.
final class AofNode implements AofHistory, ProcessExit {
    static final String MARKER = "set-1 3 " + "voter,".repeat(40) + " 2 1";

    private static final ReplicationId ID = new ReplicationId("a".repeat(40));

    final EngineUnderTest node;
    final ClientUnderTest client;
    final FaultyVolume volume = new FaultyVolume();
    final DiskInTurns worker = new DiskInTurns();
    final WalksInTurns walker = new WalksInTurns(_ -> {});
    final AppendOnlyFile file;
    final AofAtStart start;

    private final Path folder;
    private final boolean isMember;
    private final Queue<Runnable> ownerTasks = new ArrayDeque<>();
    private final List<EnginePart> parts;

    boolean vouches;
    boolean isServing;
    boolean hasExited;
    LoadedFacts loaded = LoadedFacts.NONE;
    long storedOffset = -1;

    /// @param isMember keeps a history, and vouches for it
    AofNode(Path folder, boolean isMember, String... configuration) {
        this.folder = folder;
        this.isMember = isMember;
        vouches = isMember;
        Stream<String> usual =
                Stream.of("appendonly yes", "appendfsync always", "enable-debug-command yes", "dir " + folder);
        node = new EngineUnderTest(
                Stream.concat(usual, Stream.of(configuration)).toArray(String[]::new));
        SnapshotDisk disk = volume.snapshots(worker, ownerTasks::add);
        SnapshotWalks walks = new SnapshotWalks(node.core, disk, walker, ownerTasks::add);
        SnapshotLoads loads = new SnapshotLoads(node.core);
        file = new AppendOnlyFile(
                node.core,
                new AppendOnlyFile.Ports(
                        volume, worker, ownerTasks::add, disk, walks, loads, () -> node.engine, isMember),
                this);
        file.follow(node.config);
        SnapshotAtStart snapshot = new SnapshotAtStart(node.core, loads, disk, this);
        start = new AofAtStart(file, snapshot, this);
        parts = List.of(walks, file, snapshot, start);
        client = node.client();
    }

    static AofNode alone(Path folder, String... configuration) {
        return new AofNode(folder, false, configuration).started();
    }

    static AofNode member(Path folder, String... configuration) {
        return new AofNode(folder, true, configuration).started();
    }

    AofNode started() {
        start.begin(false, new SnapshotAtStart.Listener() {
            @Override
            public void began(LoadedFacts facts) {
                loaded = facts;
            }

            @Override
            public void loaded(LoadedFacts facts) {
                isServing = true;
            }
        });
        for (int i = 0; i < 1000 && !isServing && !hasExited; i++) {
            turn();
        }
        assertThat(isServing || hasExited).as(log()).isTrue();
        if (isServing) {
            settle();
        }
        return this;
    }

    /// One round of the loop, and what the other threads do behind it.
    void turn() {
        for (Runnable task = ownerTasks.poll(); task != null; task = ownerTasks.poll()) {
            task.run();
        }
        parts.forEach(part -> part.endOfTurn(node.clock.nanos()));
        node.turn();
        walker.run();
        worker.run();
    }

    /// Enough turns for a rewrite.
    void settle() {
        for (int i = 0; i < 12; i++) {
            turn();
        }
    }

    void pass(long millis) {
        node.clock.advanceMillis(millis);
        file.tick(node.clock.nanos());
        settle();
    }

    /// The reply, when the disk has done what it can.
    String ask(String line) {
        String atOnce = client.send(line);
        settle();
        return atOnce + client.received();
    }

    Path part(String suffix) {
        return folder.resolve("appendonlydir/appendonly.aof." + suffix);
    }

    String log() {
        return String.join("\n", node.logged);
    }

    List<String> info() {
        StringBuilder text = new StringBuilder();
        file.describe("persistence", new InfoReport.Lines(text));
        return text.toString().lines().toList();
    }

    long offset() {
        return loaded.place().map(HistoryPlace::offset).orElse(0L)
                + node.core.stream().offset();
    }

    /// Gives back what the process would by its end.
    void end() {
        file.writer.folder().close();
        node.core.keyspace().memory().close();
    }

    @Override
    public Optional<HistoryPlace> place() {
        return isMember ? Optional.of(new HistoryPlace(ID, offset(), 0)) : Optional.empty();
    }

    @Override
    public Optional<String> marker() {
        return isMember ? Optional.of(MARKER) : Optional.empty();
    }

    @Override
    public boolean vouches() {
        return vouches;
    }

    @Override
    public void stored(Seal seal) {
        storedOffset = seal.offset();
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
