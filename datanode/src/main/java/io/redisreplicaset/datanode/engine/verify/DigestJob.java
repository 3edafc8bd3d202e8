package io.redisreplicaset.datanode.engine.verify;

import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotPriority;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.persistence.digest.DigestWriter;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import io.redisreplicaset.datanode.resp.MapWriter;
import java.util.Optional;

/// This member's digest for one verification. Main thread only.
///
/// ```
///   waiting --the master's record--> running --all keys hashed--> done
///      '--------------------------------'--another snapshot, no memory, a full sync--> failed
/// ```
final class DigestJob implements SnapshotScheduler.Listener {
    private sealed interface State {
        record Waiting() implements State {}

        record Running() implements State {}

        record Done(Digest digest) implements State {}

        record Failed(String reason) implements State {}
    }

    private final String id;
    private final SnapshotScheduler scheduler;
    private final DigestWriter writer = new DigestWriter();
    private State state = new State.Waiting();

    DigestJob(String id, SnapshotScheduler scheduler) {
        this.id = id;
        this.scheduler = scheduler;
    }

    boolean hasId(String other) {
        return id.equals(other);
    }

    boolean isWaiting() {
        return state instanceof State.Waiting;
    }

    boolean hasEnded() {
        return state instanceof State.Done || state instanceof State.Failed;
    }

    Optional<Digest> digest() {
        return state instanceof State.Done(Digest digest) ? Optional.of(digest) : Optional.empty();
    }

    /// Takes the snapshot, which cannot wait: the next write changes the data. Call it between two commands.
    void start(Dataset dataset) {
        if (!scheduler.isIdle()) {
            state = new State.Failed("a save, AOF rewrite, full sync or slot migration was using the snapshot");
            return;
        }
        state = new State.Running();
        dataset.functions().write(writer);
        scheduler.beginFor(this, SnapshotPriority.EXPENDABLE, writer, new NoTarget());
    }

    /// Has no effect on a job that has ended.
    void cancel(String reason) {
        if (!hasEnded()) {
            scheduler.leave(this);
            state = new State.Failed(reason);
        }
    }

    void describe(MapWriter fields) {
        switch (state) {
            case State.Waiting() -> fields.text("state", "waiting");
            case State.Running() -> fields.text("state", "running");
            case State.Done(Digest digest) -> {
                fields.text("state", "done");
                fields.integer("format", Digest.FORMAT);
                fields.integer("keys", digest.keys());
                fields.text("digest", digest.data());
                fields.text("expiries", digest.expiries());
            }
            case State.Failed(String reason) -> {
                fields.text("state", "failed");
                fields.text("reason", reason);
            }
        }
    }

    @Override
    public void written() {
        state = new State.Done(writer.digest());
    }

    @Override
    public void failed(SnapshotFailure why) {
        // The scheduler blames the disk for any job that makes no progress.
        String reason = why.kind() == SnapshotFailure.Kind.DISK ? "it made no progress" : why.reason();
        state = new State.Failed("its snapshot ended early: " + reason);
    }

    private static final class NoTarget implements SnapshotTarget {
        @Override
        public void begin() {}

        @Override
        public void write(byte[] bytes, int length) {}

        @Override
        public void end() {}

        @Override
        public void discard() {}
    }
}
