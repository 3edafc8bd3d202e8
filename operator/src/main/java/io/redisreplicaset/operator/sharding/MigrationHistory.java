package io.redisreplicaset.operator.sharding;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Follows the migrations in the reports, to emit each Event once and to delay the retry of a failed migration.
final class MigrationHistory {
    private record Pair(int source, int target) {}

    private final Map<Integer, ShardReport> previous = new HashMap<>();
    private final Map<Pair, Backoff> backoffs = new HashMap<>();

    /// Returns the Events for what has changed since the shard's previous report.
    List<ShardingAction.Emit> observe(ShardReport report, ShardingView view) {
        int shard = report.record().shard();
        // An unsettled report may show a handover that is never committed.
        ShardReport before = report.isSettled() ? previous.put(shard, report) : null;
        if (before == null) {
            return List.of();
        }
        if (before.usage().maxMemory() < report.usage().maxMemory()) {
            backoffs.keySet().removeIf(pair -> pair.target == shard);
        }
        List<ShardingAction.Emit> events = new ArrayList<>();
        if (before.epoch() != report.epoch()) {
            before.running().ifPresent(migration -> events.add(interrupted(migration, report.record(), view)));
        }
        report.outgoing().ifPresent(outgoing -> {
            SlotMigration migration = outgoing.migration();
            boolean isNew = before.outgoing()
                    .filter(known -> known.migration().equals(migration))
                    .isEmpty();
            if (isNew) {
                events.add(new ShardingAction.Emit(
                        ShardingAction.Event.MIGRATION_STARTED, "Migrating " + view.describe(migration)));
            }
            if (!outgoing.isRunning() && (isNew || before.running().isPresent())) {
                events.add(outgoing.failure()
                        .map(failure -> failed(migration, failure, view))
                        .orElseGet(() -> completed(migration, view)));
            }
        });
        if (before.epoch() == report.epoch() && !before.conflict().equals(report.conflict())) {
            report.conflict().ifPresent(text -> events.add(conflict(text)));
        }
        return List.copyOf(events);
    }

    private static ShardingAction.Emit conflict(String text) {
        return new ShardingAction.Emit(
                ShardingAction.Event.MIGRATION_CONFLICT,
                text + ". Send the wanted version to every master, with FUNCTION LOAD REPLACE or CONFIG SET");
    }

    private ShardingAction.Emit interrupted(SlotMigration migration, ShardRecord source, ShardingView view) {
        boolean wasGiven = source.layout().entries().stream()
                .anyMatch(entry -> entry.claim().migration().equals(migration.id()));
        return wasGiven
                ? completed(migration, view)
                : failed(migration, new ShardReport.Failure("the source has a new master", 0, 0), view);
    }

    private ShardingAction.Emit completed(SlotMigration migration, ShardingView view) {
        backoffs.remove(new Pair(migration.source(), migration.target()));
        return new ShardingAction.Emit(
                ShardingAction.Event.MIGRATION_COMPLETED, "Migrated " + view.describe(migration));
    }

    private ShardingAction.Emit failed(SlotMigration migration, ShardReport.Failure failure, ShardingView view) {
        Pair pair = new Pair(migration.source(), migration.target());
        Duration delay = Backoff.delayAfter(Optional.ofNullable(backoffs.get(pair)));
        String what = "migration of " + view.describe(migration) + " failed: " + failure.inWords();
        boolean needsUser = failure.isForSize() || delay.equals(Backoff.MAX_DELAY);
        ShardingStep.Activity activity = needsUser ? ShardingStep.Activity.BLOCKED : ShardingStep.Activity.WAITING;
        backoffs.put(pair, new Backoff(delay, view.now(), ShardingStep.idle(activity, "the " + what)));
        return new ShardingAction.Emit(
                failure.isForSize() ? ShardingAction.Event.MIGRATION_REFUSED : ShardingAction.Event.MIGRATION_FAILED,
                "The " + what);
    }

    /// Returns the blocked step of the previous attempt, if that needed the user.
    Optional<ShardingStep> blockedAttempt(int source, int target) {
        return Optional.ofNullable(backoffs.get(new Pair(source, target)))
                .map(Backoff::step)
                .filter(step -> step.activity() == ShardingStep.Activity.BLOCKED);
    }

    /// Lets each failed migration be retried once without its wait.
    void skipWaits() {
        backoffs.replaceAll((_, backoff) -> backoff.elapsed());
    }

    /// Ends all backoffs, so that an abandoned resharding does not delay or block the next one.
    void forgetFailures() {
        backoffs.clear();
    }

    /// Returns the step to report if `move` must still wait after a failure.
    Optional<ShardingStep> obstacle(ReshardingPlan.Move move, Instant now) {
        return Optional.ofNullable(backoffs.get(new Pair(move.source(), move.target())))
                .filter(backoff -> backoff.isActive(now))
                .map(Backoff::step);
    }
}
