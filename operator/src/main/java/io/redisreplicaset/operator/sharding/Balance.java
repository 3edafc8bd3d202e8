package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Plans the transfers that give each remaining shard an equal share of the slots. Each transfer brings its source or
/// its target to that share, so `n` shards need fewer than `n` transfers, and no slot moves twice.
final class Balance {
    /// A number of slots to migrate.
    record Transfer(int source, int target, int slots) {}

    /// By shard, the slots above its share; negative if it has too few.
    private final Map<Integer, Integer> surplus = new TreeMap<>();

    Balance(SlotLayout layout, List<Integer> remaining) {
        layout.entries()
                .forEach(entry -> add(entry.claim().shard(), entry.range().size()));
        int share = SlotRanges.SLOT_COUNT / remaining.size();
        remaining.forEach(shard -> add(shard, -share));
        List<Integer> withExtraSlot = remaining.stream()
                .sorted(Comparator.comparingInt(shard -> costOfExtraSlot(surplusOf(shard))))
                .limit(SlotRanges.SLOT_COUNT % remaining.size())
                .toList();
        withExtraSlot.forEach(shard -> add(shard, -1));
    }

    /// Ranks a shard for a slot of the division's remainder. The extra slot saves a whole migration, saves moving
    /// one slot, enlarges a migration, or causes one.
    private static int costOfExtraSlot(int surplus) {
        if (surplus > 0) {
            return surplus == 1 ? 0 : 1;
        }
        return surplus < 0 ? 2 : 3;
    }

    private void add(int shard, int slots) {
        surplus.merge(shard, slots, Integer::sum);
    }

    private int surplusOf(int shard) {
        return surplus.getOrDefault(shard, 0);
    }

    int slotsToMove() {
        return surplus.values().stream().mapToInt(slots -> Math.max(0, slots)).sum();
    }

    /// Every transfer that would improve the balance, the largest first.
    List<Transfer> candidates() {
        List<Transfer> transfers = new ArrayList<>();
        for (int source : surplus.keySet()) {
            for (int target : surplus.keySet()) {
                int slots = Math.min(surplusOf(source), -surplusOf(target));
                if (slots > 0) {
                    transfers.add(new Transfer(source, target, slots));
                }
            }
        }
        transfers.sort(Comparator.comparingInt(Transfer::slots).reversed());
        return transfers;
    }
}
