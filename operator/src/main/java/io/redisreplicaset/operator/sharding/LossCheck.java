package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Finds the losses of shards that own slots, each once: the write that records them also admits the new masters.
///
/// A replica set that an earlier round admitted judges its own losses, by the rules of failover. Any other one cannot
/// know what its predecessor held, so its record is compared with the owners that the status and all shards know.
/// Missing data needs one approval: on the sharded set, or on the shard if its own election was blocked.
final class LossCheck {
    /// Keeps the command within the length of `status.phaseReason`.
    private static final int MAX_NAMED_SHARDS = 4;

    private final ShardingView view;
    private final SlotLayout known;
    private final List<ShardLoss> losses = new ArrayList<>();
    private final List<String> missingData = new ArrayList<>();

    /// @param members the shards to check, which must all have reported
    LossCheck(ShardingView view, Collection<Integer> members) {
        this.view = view;
        this.known = view.latestClaims();
        Set<Integer> owners = (known.isAssigned() ? known : view.intent().initialLayout()).shards();
        for (int index : members) {
            ShardReport report = view.report(index).orElseThrow();
            if (owners.contains(index)) {
                check(index, view.shard(index).orElseThrow(), report);
            }
        }
    }

    /// Records the losses of admitted shards without a round, which an ordinary failover does not need.
    static Optional<ShardingAction.Save> afterFailovers(ShardingView view) {
        List<ShardingState.Participant> admitted = new ArrayList<>(view.state().admitted());
        List<Integer> affected = admitted.stream()
                .filter(master -> view.shard(master.shard())
                        .filter(shard -> shard.uid().equals(master.uid()))
                        .flatMap(shard -> shard.lossAfter(master.epoch()))
                        .isPresent())
                .map(ShardingState.Participant::shard)
                .filter(index -> view.report(index).isPresent())
                .toList();
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        admitted.removeIf(master -> affected.contains(master.shard()));
        admitted.addAll(view.mastersOf(affected));
        return Optional.of(new ShardingAction.Save(
                view.state().withAdmitted(admitted), List.of(), new LossCheck(view, affected).losses()));
    }

    private void check(int index, ObservedShard shard, ShardReport report) {
        Optional<Long> admittedEpoch = view.state().admitted().stream()
                .filter(master -> master.shard() == index && master.uid().equals(shard.uid()))
                .map(ShardingState.Participant::epoch)
                .findFirst();
        if (admittedEpoch.isEmpty() && report.record().isConfirmed()) {
            // The status was lost after a round had checked this shard.
            return;
        }
        long missing = admittedEpoch.isPresent() ? 0 : slotsWithoutData(report);
        if (missing > 0) {
            String how = view.name(index) + " lacks the data of " + missing + (missing == 1 ? " slot" : " slots");
            boolean isApproved =
                    shard.lossAfter(0).filter(ShardLoss::isApproved).isPresent();
            if (!isApproved) {
                missingData.add(how);
            }
            losses.add(new ShardLoss(report.epoch(), how, report.epoch(), isApproved));
        } else {
            // Before the first round, no client's write was acknowledged.
            shard.lossAfter(admittedEpoch.orElse(0L))
                    .filter(loss -> known.isAssigned() || loss.replicatedLossEpoch() > 0)
                    .ifPresent(loss -> losses.add(new ShardLoss(
                            loss.epoch(),
                            view.name(index) + ": " + loss.how(),
                            loss.replicatedLossEpoch(),
                            loss.isApproved())));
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

    /// The losses that have not been reported yet.
    List<ShardLoss> losses() {
        return List.copyOf(losses);
    }

    /// Why the round must wait for the user; empty if it may begin.
    Optional<String> refusal() {
        long term = Math.max(view.state().term(), view.highestReportedTerm());
        if (missingData.isEmpty()
                || !(view.lossApproval()
                        instanceof LossApproval.Needed(OptionalLong approved, String text, String command))
                || approved.equals(OptionalLong.of(term))) {
            return Optional.empty();
        }
        int unnamed = missingData.size() - MAX_NAMED_SHARDS;
        String ignored =
                text.isEmpty() ? "" : "allow-data-loss is ignored: expected %d, got '%.20s'; ".formatted(term, text);
        return Optional.of(
                ignored + missingData.stream().limit(MAX_NAMED_SHARDS).collect(Collectors.joining(", "))
                        + (unnamed > 0 ? " (and " + unnamed + " more)" : "")
                        + ": the shard's volumes are new or outdated. Restore its PVCs, or continue without those keys: "
                        + command + term);
    }
}
