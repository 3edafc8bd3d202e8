package io.redisreplicaset.datanode.slots;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// The copies of slots that a shard must have on disk before another shard may give up its own.
///
/// @param owned the shard's slots, by the migration that brought their keys
/// @param offered the migration whose complete copy an open round may choose. Outside a round it does not count, so
///     that no save begins while the source holds writes
public record SlotHoldings(Map<Migration.Id, SlotSet> owned, Optional<Migration.Id> offered) {
    public static final SlotHoldings NONE = new SlotHoldings(Map.of(), Optional.empty());

    private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    public SlotHoldings {
        owned = Map.copyOf(owned);
    }

    public static SlotHoldings of(SlotRecord record) {
        Map<Migration.Id, List<SlotSet.Range>> ranges = new HashMap<>();
        for (SlotOwners.Entry entry : record.owners().entries()) {
            if (entry.claim().shard() == record.shard()) {
                ranges.computeIfAbsent(entry.claim().migration(), _ -> new ArrayList<>())
                        .add(entry.range());
            }
        }
        Map<Migration.Id, SlotSet> owned = new HashMap<>();
        ranges.forEach((id, ofOne) -> owned.put(id, new SlotSet(ofOne)));
        return new SlotHoldings(
                owned,
                record.at(SlotRecord.Stage.READY).filter(_ -> record.isFrozen()).map(Migration::id));
    }

    /// Whether a disk with these holdings needs no save for `later`.
    public boolean covers(SlotHoldings later) {
        return (later.offered.isEmpty() || later.offered.equals(offered))
                && later.owned.entrySet().stream()
                        .allMatch(copy ->
                                owned.getOrDefault(copy.getKey(), SlotSet.EMPTY).containsAll(copy.getValue()));
    }

    /// A positive number by which data nodes compare their holdings. It must be the same in every release.
    public long digest() {
        SortedSet<String> words = new TreeSet<>();
        owned.forEach((id, slots) -> words.add(id + ":" + slots));
        offered.ifPresent(id -> words.add(id.toString()));
        long hash = FNV_OFFSET_BASIS;
        for (byte next : String.join(" ", words).getBytes(StandardCharsets.US_ASCII)) {
            hash = (hash ^ next) * FNV_PRIME;
        }
        return Math.max(1, hash >>> 1);
    }
}
