package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Finds the data that a new round would give up. A shard that may have lost data is unconfirmed, and serves again only
/// after a round, so no loss passes unchecked.
///
/// A replica set that an earlier round admitted judges its own losses, by the rules of failover. Any other one cannot
/// know what its predecessor held, so its record is compared with the owners that the status and all shards know.
final class LossCheck {
    /// Keeps the command within the length of `status.phaseReason`.
    private static final int MAX_NAMED_SHARDS = 4;

    private final ShardingView view;
    private final SlotLayout known;
    private final List<ShardLoss> losses = new ArrayList<>();
    private final List<String> missingData = new ArrayList<>();

    /// @param members the round's participants, which must all have reported
    LossCheck(ShardingView view, Collection<Integer> members) {
        this.view = view;
        this.known = view.latestClaims();
        Set<Integer> owners = (known.isAssigned() ? known : view.intent().initialLayout()).shards();
        for (int index : members) {
            ShardReport report = view.report(index).orElseThrow();
            if (owners.contains(index) && !report.record().isConfirmed()) {
                check(index, view.shard(index).orElseThrow(), report);
            }
        }
    }

    private void check(int index, ObservedShard shard, ShardReport report) {
        Optional<Long> admittedEpoch = view.state().admitted().stream()
                .filter(master -> master.shard() == index && master.uid().equals(shard.uid()))
                .map(ShardingState.Participant::epoch)
                .findFirst();
        long missing = admittedEpoch.isPresent() ? 0 : slotsWithoutData(report);
        if (missing > 0) {
            String how = view.name(index) + " lacks the data of " + missing + (missing == 1 ? " slot" : " slots");
            missingData.add(how);
            losses.add(new ShardLoss(report.epoch(), how));
        } else {
            shard.lastLoss()
                    .filter(loss -> loss.epoch() > admittedEpoch.orElse(0L))
                    .ifPresent(loss -> losses.add(new ShardLoss(loss.epoch(), view.name(index) + ": " + loss.how())));
        }
    }

    /// Counts the shard's slots of which it has no copy, or only one from before their last migration.
    private long slotsWithoutData(ShardReport report) {
        ShardRecord record = report.record();
        // Imported keys can reach the disk before the shard's first record does.
        boolean hasInitialKeys = !report.populated().isEmpty();
        return known.slotsOf(record.shard()).ranges().stream()
                .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                .filter(slot -> {
                    SlotMigration.Id copy = known.claimAt(slot).migration();
                    return !record.holds(slot, copy) && !(hasInitialKeys && copy.equals(SlotMigration.Id.NONE));
                })
                .count();
    }

    /// The losses that no earlier round has reported.
    List<ShardLoss> losses() {
        return List.copyOf(losses);
    }

    /// Why the round must wait for the user; empty if it may begin.
    Optional<String> refusal() {
        long term = Math.max(view.state().term(), view.highestReportedTerm());
        if (missingData.isEmpty()
                || !(view.lossApproval() instanceof LossApproval.Needed(OptionalLong approved, String command))
                || approved.equals(OptionalLong.of(term))) {
            return Optional.empty();
        }
        int unnamed = missingData.size() - MAX_NAMED_SHARDS;
        return Optional.of(missingData.stream().limit(MAX_NAMED_SHARDS).collect(Collectors.joining(", "))
                + (unnamed > 0 ? " (and " + unnamed + " more)" : "")
                + ": the shard's volumes are new or outdated. Restore its PVCs, or continue without those keys: "
                + command + term);
    }
}
