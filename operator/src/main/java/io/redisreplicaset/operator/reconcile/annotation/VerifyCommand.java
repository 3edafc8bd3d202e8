package io.redisreplicaset.operator.reconcile.annotation;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.coordinator.DigestCollector;
import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.verify.Comparison;
import io.redisreplicaset.operator.verify.Measurement;
import io.redisreplicaset.operator.verify.MismatchReport;
import io.redisreplicaset.operator.verify.VerifyRequest;
import io.redisreplicaset.operator.verify.VerifySchedule;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Verifies a set when its annotation or `spec.verification.schedule` asks for it, and puts the result in the status.
///
/// The digests are collected on their own thread so that they cannot delay a failover; the rest runs on the reconcile
/// thread. Only the result is stored, so if the operator exits meanwhile, the next one starts over.
public final class VerifyCommand {
    private final OperatorEnvironment env;
    private final SetRuntime runtime;
    private final Runnable wake;
    private volatile @Nullable Job job;
    private VerifySchedule schedule = VerifySchedule.NONE;

    /// One verification, from its start until its record is stored.
    private static final class Job {
        final Optional<String> request;
        final long masterEpoch;
        final Instant startedAt;
        volatile @Nullable Thread thread;
        volatile @Nullable Measurement measurement;

        @Nullable
        VerificationStatus record;

        Job(Optional<String> request, long masterEpoch, Instant startedAt) {
            this.request = request;
            this.masterEpoch = masterEpoch;
            this.startedAt = startedAt;
        }

        void interrupt() {
            Optional.ofNullable(thread).ifPresent(Thread::interrupt);
        }
    }

    public VerifyCommand(OperatorEnvironment env, SetRuntime runtime, Runnable wake) {
        this.env = env;
        this.runtime = runtime;
        this.wake = wake;
    }

    /// Starts a verification that is due, or evaluates the one that has ended.
    ///
    /// @return an obstacle if the schedule is invalid
    public List<Obstacle> reconcile(RedisReplicaSet set, RedisReplicaSetStatus stored, ClusterView view) {
        schedule = schedule.updated(set.getSpec().verification());
        Job present = job;
        Optional<String> request = VerifyRequest.pending(set, stored);
        if (present != null) {
            evaluate(present, stored, view);
        } else if (request.isPresent()
                || schedule.startsNow(
                        set, stored.verification(), view, env.wallClock().instant())) {
            begin(new Job(request, view.record().masterEpoch(), env.wallClock().instant()), view);
        }
        return schedule.problem().map(why -> new Obstacle(Obstacle.Cause.OBJECT_INVALID, why)).stream()
                .toList();
    }

    private void begin(Job fresh, ClusterView view) {
        job = fresh;
        fresh.thread = Thread.ofVirtual()
                .name("verify-" + view.intent().setName())
                .start(() -> {
                    try {
                        fresh.measurement = DigestCollector.collect(runtime, view, env.steadyClock());
                    } catch (RuntimeException failed) {
                        fresh.measurement = Measurement.Failed.lasting(PlainReason.of(failed));
                    } catch (InterruptedException cancelled) {
                        return;
                    }
                    wake.run();
                });
    }

    private void evaluate(Job present, RedisReplicaSetStatus stored, ClusterView view) {
        Measurement measurement = present.measurement;
        if (view.record().masterEpoch() != present.masterEpoch) {
            present.interrupt();
            measurement = Measurement.Failed.lasting("the master or the voters changed during the verification");
        }
        if (measurement != null && present.record == null) {
            VerificationStatus compared = Comparison.record(
                    stored,
                    present.request,
                    measurement,
                    env.wallClock().instant().truncatedTo(ChronoUnit.MILLIS));
            // A replica may have done a full sync after it had computed its digest.
            present.record = MismatchReport.withCopies(compared, present.startedAt, view);
        }
    }

    /// Returns the status with the latest record and its condition, if the set has ever been verified.
    public RedisReplicaSetStatus describe(RedisReplicaSetStatus status, ClusterView view) {
        return unstoredRecord()
                .or(() -> Optional.ofNullable(status.verification()))
                .map(record -> MismatchReport.describe(status, record, view))
                .orElse(status);
    }

    /// Ends a verification, with an Event, once the stored status has its record.
    public void finishIfStored(RedisReplicaSet set, RedisReplicaSetStatus stored) {
        VerificationStatus last = stored.verification();
        unstoredRecord()
                .filter(record -> last != null && last.finishedAt().equals(record.finishedAt()))
                .ifPresent(record -> {
                    job = null;
                    env.emit(set, MismatchReport.reason(record.result()), record.message());
                    // Another request may have arrived meanwhile.
                    wake.run();
                });
    }

    private Optional<VerificationStatus> unstoredRecord() {
        return Optional.ofNullable(job).map(present -> present.record);
    }

    /// Abandons the running verification, if any. Thread-safe.
    public void cancel() {
        Optional.ofNullable(job).ifPresent(Job::interrupt);
        job = null;
    }
}
