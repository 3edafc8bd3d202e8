package io.redisreplicaset.operator.restoretest;

import io.redisreplicaset.operator.api.RestoreTestResult;
import io.redisreplicaset.operator.api.RestoreTestRun;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.backup.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Computes the next `status.restoreTest`. Jobs exist only for what the stored status names, so another operator
/// continues a test where it stands.
///
/// ```
///   idle --due, of a backup---------------------------------------> RESTORING --every shard passed--> Passed
///     '---due, of an archive--> RECORDING --the archive has the-----^   |'--a Job failed or timed out--> Failed
///                                           masters' digests            '--pod lost, backup deleted---> Inconclusive
/// ```
/// One test runs at a time. However many become due meanwhile, one follows it.
///
/// @param schedule the parsed `spec.backup.restoreTest.schedule`; empty if it is missing or invalid
public record RestoreTestMachine(TestedSet set, Optional<Schedule> schedule, Instant now) {
    /// After this long, an archive is tested without the masters' digests.
    static final Duration MAX_RECORDING = Duration.ofMinutes(20);

    private static final String OBSTACLE = ". It cannot start: ";

    public RestoreTestMachine {
        now = now.truncatedTo(ChronoUnit.SECONDS);
    }

    /// @param seen belongs to the stored `current`
    public RestoreTestStatus next(Observation seen) {
        RestoreTestStatus status = Objects.requireNonNullElse(set.stored().restoreTest(), RestoreTestStatus.EMPTY);
        String cron = set.set().nodeSpec().hibernated() ? null : set.spec().schedule();
        if (!Objects.equals(cron, status.schedule())) {
            status = status.withSchedule(cron, now);
        }
        if (status.current() == null) {
            return startIfDue(status);
        }
        RestoreTestRun run = advance(status.current(), seen);
        return run.result() == null ? status.withCurrent(run) : status.after(run);
    }

    private RestoreTestStatus startIfDue(RestoreTestStatus status) {
        Optional<String> request = set.request().filter(hash -> !hash.equals(status.request()));
        // A test's id is its start time.
        boolean hasOwnId = status.last() == null || !status.last().startedAt().equals(now);
        if (!hasOwnId || (request.isEmpty() && !isScheduled(status))) {
            return status;
        }
        return set.newRun(now)
                .map(run -> request.map(status::withRequest).orElse(status).withCurrent(running(run, "")))
                .orElse(status);
    }

    private boolean isScheduled(RestoreTestStatus status) {
        RestoreTestRun last = status.last();
        return status.schedule() != null
                && schedule.flatMap(times -> last == null ? Optional.of(now) : times.after(last.startedAt()))
                        .filter(due -> !due.isAfter(now))
                        .isPresent();
    }

    private RestoreTestRun advance(RestoreTestRun before, Observation seen) {
        RestoreTestRun run = seen instanceof Observation.Jobs(var jobs) ? withPassed(before, jobs) : before;
        if (run.remainingShards().isEmpty()) {
            return concluded(run);
        }
        Optional<String> withdrawal = set.withdrawal(run.target(), now);
        if (withdrawal.isPresent()) {
            return inconclusive(run, withdrawal.get());
        }
        if (run.target().time() == null) {
            return choosePoint(run, seen);
        }
        return switch (seen) {
            case Observation.Jobs(var jobs) -> judge(run, jobs);
            case Observation.Refused(String why) ->
                hasWaited(run, set.spec().timeout()) ? inconclusive(run, why) : running(run, why);
            case Observation.Pending(), Observation.Recorded _ -> run;
        };
    }

    private RestoreTestRun withPassed(RestoreTestRun before, Map<Integer, JobState> jobs) {
        RestoreTestRun run = before;
        for (int shard : before.remainingShards()) {
            if (jobs.get(shard) instanceof JobState.Passed(var figures)) {
                run = run.withPassed(shard, figures, now);
            }
        }
        return run;
    }

    /// All shards get one point. A restore replays the log only up to it, so it must follow every digest.
    private RestoreTestRun choosePoint(RestoreTestRun run, Observation seen) {
        boolean isLate = hasWaited(run, MAX_RECORDING);
        Optional<Instant> point = set.archiveEnd()
                .filter(end -> isLate
                        || (seen instanceof Observation.Recorded(var latest)
                                && latest.map(end::isAfter).orElse(true)));
        if (point.isPresent()) {
            return running(run.at(point.get(), now), "");
        }
        return isLate ? failed(run, "it has no restorable point any more") : run;
    }

    private RestoreTestRun judge(RestoreTestRun run, Map<Integer, JobState> jobs) {
        Optional<RestoreTestRun> aborted = Optional.empty();
        String obstacle = "";
        for (int shard : run.remainingShards()) {
            String where = set.isSharded() ? "in shard " + shard + ", " : "";
            switch (jobs.getOrDefault(shard, new JobState.Running(""))) {
                case JobState.Failed(String why) -> {
                    return failed(run, where + why);
                }
                case JobState.TimedOut() -> {
                    return failed(run, where + timeout(run));
                }
                case JobState.Aborted(String why) -> aborted = Optional.of(inconclusive(run, where + why));
                case JobState.Running(String why) -> obstacle = obstacle.isEmpty() ? why : obstacle;
                case JobState.Passed _ -> throw new IllegalStateException("shard " + shard + " has passed");
            }
        }
        return aborted.orElse(running(run, obstacle));
    }

    /// Kubernetes deletes the pod at the deadline, so only the last message still has the obstacle.
    private static String timeout(RestoreTestRun run) {
        int obstacleAt = run.message().indexOf(OBSTACLE);
        return "the Job took longer than spec.backup.restoreTest.timeoutSeconds"
                + (obstacleAt < 0 ? "" : run.message().substring(obstacleAt));
    }

    private boolean hasWaited(RestoreTestRun run, Duration limit) {
        return run.updatedAt().plus(limit).isBefore(now);
    }

    private RestoreTestRun running(RestoreTestRun run, String obstacle) {
        if (run.target().time() == null) {
            return run.withMessage("Waiting until the archive has a digest of the present data");
        }
        String shards =
                set.isSharded() ? "; shards left: " + run.remainingShards().size() : "";
        return run.withMessage(
                "Restoring " + run.target().words() + shards + (obstacle.isEmpty() ? "" : OBSTACLE + obstacle));
    }

    private RestoreTestRun concluded(RestoreTestRun run) {
        RestoreTestRun.Loaded loaded = run.loaded();
        if (loaded == null || loaded.compared().isEmpty()) {
            return inconclusive(run, "no shard had files to load");
        }
        String finding = "Restored " + run.target().words() + " in " + loaded.restoreSeconds() + " s: " + loaded.keys()
                + " keys, compared by " + String.join(", ", loaded.compared());
        return run.ended(RestoreTestResult.PASSED, finding, now);
    }

    private RestoreTestRun failed(RestoreTestRun run, String why) {
        boolean lacksKeys = set.policy().encryption() != null && set.spec().decryption() == null;
        String advice = lacksKeys ? ". Name the private keys in spec.backup.restoreTest.decryption" : "";
        return run.ended(
                RestoreTestResult.FAILED, "The test of " + run.target().words() + " failed: " + why + advice, now);
    }

    private RestoreTestRun inconclusive(RestoreTestRun run, String why) {
        String finding = "The test of " + run.target().words() + " has no result: " + why;
        return run.ended(RestoreTestResult.INCONCLUSIVE, finding, now);
    }
}
