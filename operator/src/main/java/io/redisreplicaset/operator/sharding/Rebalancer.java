package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Orders the migrations that [Balance] asks for: one per shard at a time, and disjoint pairs in parallel. Requires
/// that every member has reported, and is active in the current term.
record Rebalancer(ShardingView view, MigrationHistory history) {
    /// Returns empty if the members are balanced and idle.
    Optional<ShardingStep> step(boolean mayStart) {
        List<SlotMigration> running =
                view.reports().flatMap(report -> report.running().stream()).toList();
        Set<Integer> busy = new HashSet<>();
        view.state().members().stream().filter(shard -> !report(shard).isIdle()).forEach(busy::add);
        running.forEach(migration -> busy.add(migration.target()));

        List<Balance.Transfer> candidates = candidates();
        List<SlotMigration> all = new ArrayList<>(running);
        List<ShardingAction> orders = new ArrayList<>();
        for (Balance.Transfer transfer : candidates) {
            boolean isFree = !busy.contains(transfer.source()) && !busy.contains(transfer.target());
            if (mayStart && isFree && history.obstacle(transfer, view.now()).isEmpty()) {
                busy.add(transfer.source());
                busy.add(transfer.target());
                migrationFor(transfer).ifPresent(migration -> {
                    all.add(migration);
                    orders.add(ShardingAction.Send.of(transfer.source(), "MOVE", migration));
                });
            }
        }
        // The set stays blocked until a target accepts. Otherwise each retry would reset conditions and alerts.
        boolean areAllBusyMigrating = busy.size() == 2 * all.size();
        if (mayStart && !all.isEmpty() && areAllBusyMigrating && all.stream().allMatch(this::isUnacceptedRetry)) {
            return history.blockedAttempt(all.getFirst()).map(blocked -> blocked.with(orders));
        }
        if (!busy.isEmpty()) {
            String reason = all.isEmpty()
                    ? "finishing a migration in " + view.namesOf(busy) + view.pendingSaves()
                    : all.stream().map(view::describe).collect(Collectors.joining(", ", "migrating ", ""));
            return Optional.of(new ShardingStep(orders, ShardingStep.Activity.MIGRATING, reason));
        }
        if (candidates.isEmpty()) {
            history.forgetFailures();
        }
        return candidates.stream()
                .flatMap(transfer -> history.obstacle(transfer, view.now()).stream())
                .filter(_ -> mayStart)
                .findFirst();
    }

    private boolean isUnacceptedRetry(SlotMigration migration) {
        boolean isAccepted = report(migration.source())
                .outgoing()
                .filter(outgoing -> outgoing.isRunning() && outgoing.progress() != ShardReport.Progress.CONNECTING)
                .isPresent();
        return !isAccepted && history.blockedAttempt(migration).isPresent();
    }

    /// The transfers that remain if all open migrations succeed.
    private List<Balance.Transfer> candidates() {
        SlotLayout expected = view.layout();
        for (int shard : view.state().members()) {
            ShardReport report = report(shard);
            expected = report.outgoing()
                    .filter(outgoing -> outgoing.failure().isEmpty() && !report.isIdle())
                    .map(ShardReport.Outgoing::migration)
                    .map(expected::after)
                    .orElse(expected);
        }
        List<Integer> remaining =
                view.state().members().stream().filter(view.intent()::wants).toList();
        return remaining.isEmpty() ? List.of() : new Balance(expected, remaining).candidates();
    }

    /// The slots of a migration must share a version, so this takes them from the source's most common one.
    private Optional<SlotMigration> migrationFor(Balance.Transfer transfer) {
        ShardReport source = report(transfer.source());
        Map<Long, List<SlotRanges.Range>> byCount = new TreeMap<>();
        for (SlotLayout.Entry entry : source.record().layout().entries()) {
            if (entry.claim().shard() == transfer.source()) {
                byCount.computeIfAbsent(entry.claim().version().count(), _ -> new ArrayList<>())
                        .add(entry.range());
            }
        }
        long term = view.state().term();
        long lastNumber =
                source.outgoing().map(last -> last.migration().id().number()).orElse(0L);
        SlotMigration.Id id = new SlotMigration.Id(term, transfer.source(), source.epoch(), lastNumber + 1);
        return byCount.entrySet().stream()
                .map(group -> new SlotMigration(
                        id,
                        transfer.target(),
                        new SlotClaim.Version(term, group.getKey() + 1),
                        new SlotRanges(group.getValue()).take(transfer.slots())))
                .max(Comparator.comparingInt(migration -> migration.slots().size()));
    }

    private ShardReport report(int member) {
        return view.report(member).orElseThrow();
    }
}
