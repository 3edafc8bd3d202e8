package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Chooses the owner of every slot from the frozen records of all shards that may own one.
///
/// 1. A confirmed owner keeps its slot.
/// 2. Otherwise the latest claim wins. If its shard lacks the keys and another shard has them, that one gets the slot.
/// 3. If no record names a shard that still exists, `fallback` decides.
record RoundResult(long term, List<ShardRecord> records, SlotLayout fallback) {
    SlotLayout layout() {
        List<SlotRanges.Range> ranges = new ArrayList<>(fallback.ranges().toList());
        for (ShardRecord record : records) {
            record.layout().ranges().forEach(ranges::add);
            record.pending().ifPresent(copy -> ranges.addAll(copy.slots().ranges()));
        }
        return SlotLayout.build(ranges.stream(), this::decide);
    }

    private SlotClaim decide(int slot) {
        SlotClaim latest = latestClaim(slot, record -> record.isConfirmed() && record.claims(slot))
                .or(() -> latestClaim(slot, record -> record.layout().isAssigned()))
                .orElseGet(() -> fallback.claimAt(slot));
        Comparator<ShardRecord> preference = Comparator.comparing(
                        (ShardRecord record) -> !record.holds(slot, latest.migration()))
                .thenComparing(record -> record.shard() != latest.shard())
                .thenComparing(
                        record -> record.shard() != fallback.claimAt(slot).shard());
        int owner = Collections.min(records, preference).shard();
        return new SlotClaim(owner, new SlotClaim.Version(term, 0), latest.migration());
    }

    private Optional<SlotClaim> latestClaim(int slot, Predicate<ShardRecord> isCounted) {
        return records.stream()
                .filter(isCounted)
                .map(record -> record.layout().claimAt(slot))
                .max(SlotClaim.BY_AGE);
    }
}
