package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RestoreTestRun;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.backup.ScheduleCache;
import io.redisreplicaset.operator.coordinator.DigestRecording;
import io.redisreplicaset.operator.desired.RestoreTestJob;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.restoretest.Observation;
import io.redisreplicaset.operator.restoretest.RestoreTestHealth;
import io.redisreplicaset.operator.restoretest.RestoreTestMachine;
import io.redisreplicaset.operator.restoretest.TestedSet;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard.Monitor;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries out what a set's stored `status.restoreTest` asks for, and has [RestoreTestMachine] compute the next one.
/// Confined to the reconcile thread; all requests run in the background.
public final class RestoreTestReconciler<S extends HasMetadata & BackupSubject> {
    private static final Duration QUICK_POLL = Duration.ofSeconds(1);

    /// Applies once a step has taken this long, and to retries.
    private static final Duration SLOW_POLL = Duration.ofSeconds(15);

    /// The set itself, or one of its shards.
    ///
    /// @param monitor empty until this operator has observed it
    public record Member(RedisReplicaSet resource, Optional<Monitor> monitor) {}

    /// The step of a test that a poll belongs to.
    ///
    /// @param id of the running test; empty if there is none, so that no Job should exist
    /// @param shards those whose Jobs should exist
    private record Step(String id, List<Integer> shards) {
        static final Step IDLE = new Step("", List.of());
    }

    private record Poll(Step step, Observation observation) {}

    private final OperatorEnvironment env;
    private final String image;
    private final BackgroundPoll<Poll> polls;
    private final ScheduleCache schedules = new ScheduleCache();
    private Step step = Step.IDLE;

    /// Empty until the first reconcile, so that a new leader repeats no Event.
    private Optional<RestoreTestStatus> announced = Optional.empty();

    private @Nullable RestoreTestStatus next;
    private Optional<SetCondition> condition = Optional.empty();
    private List<Obstacle> obstacles = List.of();
    private boolean isPolling;
    private boolean isStored = true;

    /// @param image the operator's image
    /// @param wake requests a reconcile
    public RestoreTestReconciler(OperatorEnvironment env, String image, Runnable wake) {
        this.env = env;
        this.image = image;
        this.polls = new BackgroundPoll<>(env.steadyClock(), wake);
    }

    /// Applies the last poll, and starts the next if it is due.
    ///
    /// @param stored the set's stored status
    /// @param backups all backup resources that name the set
    /// @param members by shard index
    public void reconcile(S set, SetStatus stored, List<RedisReplicaSetBackup> backups, Map<Integer, Member> members) {
        Optional<TestedSet> tested = TestedSet.of(set, stored, backups);
        RestoreTestStatus status = stored.restoreTest();
        announce(set, Objects.requireNonNullElse(status, RestoreTestStatus.EMPTY));
        RestoreTestRun run = status == null || tested.isEmpty() ? null : status.current();
        begin(run == null ? Step.IDLE : new Step(run.id(), tested.get().runningShards(run)));
        Observation seen = polls.latest()
                .filter(poll -> poll.step.equals(step))
                .map(Poll::observation)
                .orElseGet(Observation.Pending::new);
        boolean hasNoJobs = status == null || (run == null && seen instanceof Observation.Jobs);
        isPolling = !hasNoJobs;
        obstacles = run == null && seen instanceof Observation.Refused(String why)
                ? List.of(Obstacle.other(why).during("Deleting the Jobs of a restore test"))
                : List.of();
        if (run != null) {
            poll(run.updatedAt(), () -> observe(set, tested.get(), run, members));
        } else if (isPolling) {
            poll(Instant.EPOCH, () -> new RestoreTestJobs(env, set).sync(Map::of));
        }
        if (tested.isPresent()) {
            Instant now = env.wallClock().instant();
            var schedule = schedules.of(tested.get().spec().schedule());
            report(tested.get(), new RestoreTestMachine(tested.get(), schedule, now).next(seen));
        } else {
            // The status stays until the Jobs are gone, so that a new leader would still delete them.
            turnOff(set, status == null || hasNoJobs ? null : status.withCurrent(null));
        }
        isStored = Objects.equals(next, status);
    }

    /// Like [#reconcile], but changes nothing, for a set that is paused or invalid.
    public void observe(S set, SetStatus stored, List<RedisReplicaSetBackup> backups) {
        obstacles = List.of();
        isPolling = false;
        isStored = true;
        RestoreTestStatus status = stored.restoreTest();
        Optional<TestedSet> tested = TestedSet.of(set, stored, backups);
        if (status != null && tested.isPresent()) {
            report(tested.get(), status);
        } else {
            turnOff(set, status);
        }
    }

    private void announce(S set, RestoreTestStatus stored) {
        announced.ifPresent(before -> RestoreTestHealth.events(before, stored)
                .forEach(event -> env.emit(set, event.reason(), event.message())));
        announced = Optional.of(stored);
    }

    private void begin(Step wanted) {
        boolean isOutdated =
                polls.latest().filter(poll -> !poll.step.equals(wanted)).isPresent();
        if (isOutdated || !wanted.equals(step)) {
            polls.reset();
        }
        step = wanted;
    }

    private void poll(Instant stepBegan, Supplier<Observation> work) {
        Step polled = step;
        polls.runIfDue(
                () -> new Poll(polled, work.get()),
                _ -> stepBegan.plus(SLOW_POLL).isAfter(env.wallClock().instant()) ? QUICK_POLL : SLOW_POLL);
    }

    private Observation observe(S set, TestedSet tested, RestoreTestRun run, Map<Integer, Member> members) {
        if (run.target().time() == null) {
            return record(run, members);
        }
        Map<Integer, RedisReplicaSet> started = new TreeMap<>();
        members.forEach((shard, member) -> started.put(shard, member.resource));
        started.values().removeIf(member -> member.getStatus().image() == null);
        if (started.isEmpty()) {
            return new Observation.Refused("the set's status names no image of its data nodes");
        }
        RestoreTestJob builder = new RestoreTestJob(set, tested.policy(), tested.spec(), run.id(), image);
        RestoreTestJobs jobs = new RestoreTestJobs(env, set);
        return jobs.sync(() -> {
            Map<Integer, Job> wanted = new HashMap<>();
            for (int shard : tested.runningShards(run)) {
                // A backup may have a shard that the set no longer has.
                RedisReplicaSet like =
                        started.getOrDefault(shard, started.values().iterator().next());
                String nodeImage = Objects.requireNonNull(like.getStatus().image());
                tested.source(run.target(), shard)
                        .ifPresent(source -> wanted.put(shard, builder.of(source, like, nodeImage, jobs.pvcsOf(like))));
            }
            return wanted;
        });
    }

    private static Observation record(RestoreTestRun run, Map<Integer, Member> members) {
        List<DigestRecording> recordings = run.remainingShards().stream()
                .flatMap(shard -> Stream.ofNullable(members.get(shard)))
                .filter(member -> !member.resource.getSpec().hibernated())
                .map(member -> member.monitor
                        .map(known -> DigestRecording.advance(known.runtime(), known.view(), run.id()))
                        .orElseGet(DigestRecording.UnderWay::new))
                .toList();
        if (recordings.contains(new DigestRecording.UnderWay())) {
            return new Observation.Pending();
        }
        return new Observation.Recorded(recordings.stream()
                .flatMap(each -> each instanceof DigestRecording.Done(Instant at) ? Stream.of(at) : Stream.empty())
                .max(Comparator.naturalOrder()));
    }

    private void report(TestedSet tested, RestoreTestStatus status) {
        RestoreTestHealth health =
                new RestoreTestHealth(tested, schedules.of(tested.spec().schedule()), status);
        next = status;
        condition = Optional.of(health.condition(env.wallClock().instant()));
        env.metrics().restoreTests().update(SetReference.of(tested.set()), status, health.overdueAt());
    }

    private void turnOff(S set, @Nullable RestoreTestStatus status) {
        next = status;
        condition = Optional.empty();
        env.metrics().restoreTests().forget(SetReference.of(set));
    }

    /// Why Jobs cannot be deleted. A running test has its obstacles in its own message.
    public List<Obstacle> obstacles() {
        return obstacles;
    }

    /// The status to store.
    public @Nullable RestoreTestStatus status() {
        return next;
    }

    public Optional<SetCondition> condition() {
        return condition;
    }

    /// Returns the status with `restoreTest` and the `RestoreTested` condition, or without them.
    public RedisReplicaSetStatus describe(RedisReplicaSetStatus status) {
        StatusBuilder builder = status.toBuilder().restoreTest(next);
        return condition
                .map(builder::condition)
                .orElseGet(() -> builder.withoutCondition(ConditionType.RESTORE_TESTED))
                .build();
    }

    /// Returns when a poll is due or a new status can be acted on, but no later than `latest`. The periodic reconcile
    /// is early enough for a schedule in minutes.
    public Instant nextReconcileAt(Instant latest) {
        Instant polled = isPolling ? polls.nextReconcileAt(latest) : latest;
        return isStored
                ? polled
                : Collections.min(List.of(polled, env.steadyClock().instant().plus(QUICK_POLL)));
    }
}
