package io.redisreplicaset.datanode.engine.verify;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.resp.MapWriter;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Puts a master's digest into its replication stream, and thereby into the archive, for one restore test. The record
/// `replicaset-verify` marks the offset, and [Digest#FIELD] follows once the keys are hashed. Main thread only.
final class DigestRecorder {
    /// Each attempt leaves a mark in the stream, at which the restore test hashes all keys.
    private static final int MAX_ATTEMPTS = 3;

    private final String id;
    private final Dataset dataset;
    private final SnapshotScheduler scheduler;
    private final Clock clock;
    private final BiConsumer<String, String> append;
    private @Nullable DigestJob job;
    private int attempts;
    private OptionalLong recordedAtMillis = OptionalLong.empty();

    /// @param append appends a state record, given its name and value
    DigestRecorder(
            String id, Dataset dataset, SnapshotScheduler scheduler, Clock clock, BiConsumer<String, String> append) {
        this.id = id;
        this.dataset = dataset;
        this.scheduler = scheduler;
        this.clock = clock;
        this.append = append;
    }

    boolean hasId(String other) {
        return id.equals(other);
    }

    boolean isHashing() {
        return job != null && !job.hasEnded();
    }

    /// Takes the next step. Call it between two commands, on a master that may append to its stream.
    ///
    /// @param mayBegin whether no verification needs the snapshot
    void advance(boolean mayBegin) {
        if (recordedAtMillis.isPresent() || isHashing()) {
            return;
        }
        Digest digest = job == null ? null : job.digest().orElse(null);
        if (digest != null) {
            append.accept(Digest.FIELD, id + " " + digest.text());
            recordedAtMillis = OptionalLong.of(clock.unixMillis());
        } else if (mayBegin && attempts < MAX_ATTEMPTS && scheduler.isIdle()) {
            attempts++;
            append.accept(VerifyCommand.RECORD, id);
            job = new DigestJob(id, scheduler);
            job.start(dataset);
        }
    }

    void cancel(String reason) {
        if (job != null) {
            job.cancel(reason);
        }
    }

    /// Call it after [#advance].
    void describe(MapWriter fields) {
        if (recordedAtMillis.isPresent()) {
            fields.text("state", "recorded");
            fields.integer("time", recordedAtMillis.getAsLong());
        } else if (job != null && (isHashing() || attempts == MAX_ATTEMPTS)) {
            job.describe(fields);
        } else {
            fields.text("state", "waiting");
        }
    }
}
