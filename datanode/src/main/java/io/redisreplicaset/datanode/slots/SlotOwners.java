package io.redisreplicaset.datanode.slots;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/// The owner of each hash slot, written as a comma-separated list of `first-last:shard:version:migration`.
///
/// @param entries in ascending order; they cover every slot once, or the list is empty
public record SlotOwners(List<Entry> entries) {
    public static final SlotOwners UNASSIGNED = new SlotOwners(List.of());

    /// States that `shard` owns a slot as of `version`, with the keys that `migration` copied.
    public record Claim(int shard, SlotVersion version, Migration.Id migration) {}

    /// Consecutive slots with the same claim.
    public record Entry(SlotSet.Range range, Claim claim) {
        private static Entry parse(String text) {
            List<String> parts = SlotSyntax.split("slot owner", text, ":", 4);
            Claim claim = new Claim(
                    SlotSyntax.shard(parts.get(1)), SlotVersion.parse(parts.get(2)), Migration.Id.parse(parts.get(3)));
            return new Entry(SlotSet.Range.parse(parts.get(0)), claim);
        }

        @Override
        public String toString() {
            return range + ":" + claim.shard + ":" + claim.version + ":" + claim.migration;
        }
    }

    public SlotOwners {
        entries = List.copyOf(entries);
        int next = 0;
        for (Entry entry : entries) {
            if (entry.range.first() != next) {
                throw SlotSyntax.invalid("slot owners", "a range that starts at " + next, entry.toString());
            }
            next = entry.range.last() + 1;
        }
        if (next != 0 && next != HashSlot.COUNT) {
            throw SlotSyntax.invalid("slot owners", HashSlot.COUNT + " slots", String.valueOf(next));
        }
    }

    public static SlotOwners parse(String text) {
        return new SlotOwners(SlotSyntax.list(text).stream().map(Entry::parse).toList());
    }

    public boolean isAssigned() {
        return !entries.isEmpty();
    }

    public SlotSet slotsOf(int shard) {
        return slotsWhere(claim -> claim.shard == shard);
    }

    SlotSet slotsWhere(Predicate<Claim> isWanted) {
        List<SlotSet.Range> ranges = new ArrayList<>();
        for (Entry entry : entries) {
            if (isWanted.test(entry.claim)) {
                ranges.add(entry.range);
            }
        }
        return new SlotSet(ranges);
    }

    /// Returns the owners once the target of `migration` has its slots.
    public SlotOwners after(Migration migration) {
        Claim moved = new Claim(migration.target(), migration.version(), migration.id());
        return rebuilt(migration.slots().ranges(), slot -> migration.slots().contains(slot) ? moved : claimAt(slot));
    }

    /// Takes the claim with the higher version for each slot, and this object's claim in a tie.
    public SlotOwners mergedWith(SlotOwners other) {
        if (!isAssigned() || !other.isAssigned()) {
            return isAssigned() ? this : other;
        }
        return rebuilt(other.entries.stream().map(Entry::range).toList(), slot -> {
            Claim ours = claimAt(slot);
            Claim theirs = other.claimAt(slot);
            return ours.version.isBefore(theirs.version) ? theirs : ours;
        });
    }

    /// Requires [#isAssigned].
    public Claim claimAt(int slot) {
        int low = 0;
        int high = entries.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).range.last() < slot) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return entries.get(low).claim;
    }

    /// Builds owners from `claimOf`, which may change only at the ends of this object's ranges and of `others`.
    private SlotOwners rebuilt(List<SlotSet.Range> others, IntFunction<Claim> claimOf) {
        SortedSet<Integer> ends = new TreeSet<>();
        entries.forEach(entry -> ends.add(entry.range.last()));
        for (SlotSet.Range range : others) {
            ends.add(range.first() - 1);
            ends.add(range.last());
        }
        List<Entry> result = new ArrayList<>();
        int first = 0;
        for (int last : ends.tailSet(0)) {
            Claim claim = claimOf.apply(last);
            if (!result.isEmpty() && result.getLast().claim.equals(claim)) {
                first = result.removeLast().range.first();
            }
            result.add(new Entry(new SlotSet.Range(first, last), claim));
            first = last + 1;
        }
        return new SlotOwners(result);
    }

    @Override
    public String toString() {
        return SlotSyntax.listText(entries);
    }
}
