package io.redisreplicaset.datanode.engine.verify;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BiConsumer;

/// `REPLICASET VERIFY <setId> PREPARE|BEGIN|RESULT|RECORD <id>`. Main thread only.
///
/// The operator prepares every member. On BEGIN the master appends a record to the replication stream, and each member
/// takes a snapshot exactly there. Only a prepared process acts on the record, so it does nothing in a standby, or when
/// it is replayed from an archive. RECORD involves only the master: see [DigestRecorder].
public final class VerifyCommand {
    static final String RECORD = "replicaset-verify";
    private static final int RECORD_NAME = 3;
    private static final int RECORD_ID = 4;
    private static final int MAX_ID_BYTES = 64;

    /// The longest that save points and automatic AOF rewrites wait for a digest, which they would cancel.
    private static final long MAX_SAVE_DELAY_NANOS = 300_000_000_000L;

    /// The same for a digest that has not begun, whose master may have failed.
    private static final long MAX_PREPARED_DELAY_NANOS = 60_000_000_000L;

    private final Dataset dataset;
    private final ReplicationStream stream;
    private final SnapshotScheduler scheduler;
    private final Clock clock;

    /// Only the latest verification is kept.
    private Optional<DigestJob> latest = Optional.empty();

    private long saveDelayStartNanos;

    /// Only the latest restore test's is kept.
    private Optional<DigestRecorder> recorder = Optional.empty();

    private long recorderStartNanos;
    private BiConsumer<String, String> recordListener = (_, _) -> {};

    public VerifyCommand(Dataset dataset, ReplicationStream stream, SnapshotScheduler scheduler, Clock clock) {
        this.dataset = dataset;
        this.stream = stream;
        this.scheduler = scheduler;
        this.clock = clock;
        scheduler.reserveWhile(this::delaysSaves);
        scheduler.reserveWhile(() -> recorder.filter(DigestRecorder::isHashing).isPresent()
                && clock.nanos() - recorderStartNanos < MAX_SAVE_DELAY_NANOS);
    }

    private boolean delaysSaves() {
        long delayNanos = clock.nanos() - saveDelayStartNanos;
        return latest.filter(job -> !job.hasEnded())
                .filter(job -> delayNanos < (job.isWaiting() ? MAX_PREPARED_DELAY_NANOS : MAX_SAVE_DELAY_NANOS))
                .isPresent();
    }

    /// Runs the command, and replies with the state of the verification.
    public void run(Invocation in) {
        int length = in.request().length(4);
        if (length == 0 || length > MAX_ID_BYTES) {
            throw new ErrorReply("ERR id: expected 1 to " + MAX_ID_BYTES + " bytes, got " + length);
        }
        String id = in.text(4);
        switch (Ascii.lowerCase(in.text(3))) {
            case "prepare" -> prepare(id);
            case "begin" -> job(id).filter(DigestJob::isWaiting).ifPresent(job -> begin(in, job));
            case "result" -> {}
            case "record" -> {
                record(in, id);
                return;
            }
            default -> throw new ErrorReply("ERR expected PREPARE, BEGIN, RESULT or RECORD, got '" + in.text(3) + "'");
        }
        MapWriter fields = new MapWriter(in.reply());
        job(id).ifPresentOrElse(job -> job.describe(fields), () -> fields.text("state", "unknown"));
        fields.integer("offset", stream.offset());
        fields.end();
    }

    private Optional<DigestJob> job(String id) {
        return latest.filter(job -> job.hasId(id));
    }

    private void prepare(String id) {
        if (job(id).isEmpty()) {
            // A verification that replaces an unfinished one inherits its delay, so that the limit holds.
            if (!delaysSaves()) {
                saveDelayStartNanos = clock.nanos();
            }
            latest.ifPresent(job -> job.cancel("a later verification replaced it"));
            latest = Optional.of(new DigestJob(id, scheduler));
        }
    }

    private void begin(Invocation in, DigestJob job) {
        requireAppendable(in);
        append(RECORD, in.bytes(4));
        job.start(dataset);
    }

    private void record(Invocation in, String id) {
        requireAppendable(in);
        if (recorder.filter(present -> present.hasId(id)).isEmpty()) {
            dropRecorder("a later restore test replaced it");
            recorder = Optional.of(new DigestRecorder(
                    id,
                    dataset,
                    scheduler,
                    clock,
                    (name, value) -> append(name, value.getBytes(StandardCharsets.UTF_8))));
            recorderStartNanos = clock.nanos();
        }
        recorder.get().advance(!delaysSaves());
        MapWriter fields = new MapWriter(in.reply());
        recorder.get().describe(fields);
        fields.end();
    }

    private void requireAppendable(Invocation in) {
        // A running script may have made writes that are not in the stream yet.
        if (in.node().scripts().isBusy()) {
            throw in.node().scripts().busy();
        }
        if (!dataset.runtimeState().mayAppendUnasked()) {
            throw new ErrorReply("NOTMASTER This node takes no writes: it is not the master, its writes are paused,"
                    + " or its set follows a source");
        }
    }

    private void append(String name, byte[] value) {
        RespWriter record = new RespWriter(256);
        record.request(Ascii.bytes("REPLCONF"), Ascii.bytes("GETACK"), Ascii.bytes("*"), Ascii.bytes(name), value);
        stream.append(record.buffer(), 0, record.length());
    }

    /// Passes the name and value of each record about a digest to the listener.
    public void onRecord(BiConsumer<String, String> listener) {
        recordListener = listener;
    }

    /// Called for each REPLCONF from the upstream.
    public void applyRecord(Invocation in) {
        if (in.count() != RECORD_ID + 1) {
            return;
        }
        if (in.is(RECORD_NAME, RECORD)) {
            job(in.text(RECORD_ID)).filter(DigestJob::isWaiting).ifPresent(job -> job.start(dataset));
            recordListener.accept(RECORD, in.text(RECORD_ID));
        } else if (in.is(RECORD_NAME, Digest.FIELD)) {
            recordListener.accept(Digest.FIELD, in.text(RECORD_ID));
        }
        // Another master writes the stream now, which may lack this process's mark or have a later one.
        dropRecorder("it is a replica now");
    }

    /// Ends the digests in progress, if any.
    public void cancel(String reason) {
        latest.ifPresent(job -> job.cancel(reason));
        dropRecorder(reason);
    }

    private void dropRecorder(String reason) {
        recorder.ifPresent(earlier -> earlier.cancel(reason));
        recorder = Optional.empty();
    }
}
