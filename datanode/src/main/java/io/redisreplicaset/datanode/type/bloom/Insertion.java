package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Adds the items of one request to a filter. All that can fail happens before the first change: the items are looked
/// up, and the sub-filters that the new ones may need are allocated.
final class Insertion {
    enum Outcome {
        PRESENT,
        ADDED,
        /// The filter is full and does not scale. The remaining items are not tried.
        FULL,
        /// The filter is full, and no further sub-filter has valid parameters.
        CANNOT_GROW
    }

    /// The bits that one command may test and set while it changes a filter, when it can no longer be stopped. That
    /// takes seconds, and is enough for 20 million items at usual error rates.
    private static final long MAX_PROBES = 1L << 28;

    /// A lookup of a missing item tests about this many bits of a full sub-filter.
    private static final int PROBES_PER_MISS = 2;

    private final Invocation in;
    private final BloomFilter filter;
    private final int firstItem;

    /// Holds the allocated sub-filters, the next one last.
    private @Nullable BloomFilter spare;

    private Insertion(Invocation in, BloomFilter filter, int firstItem) {
        this.in = in;
        this.filter = filter;
        this.firstItem = firstItem;
    }

    /// Adds the arguments from `firstItem` on.
    ///
    /// @throws ErrorReply there is no memory or no time; nothing has changed then
    static List<Outcome> run(Invocation in, BloomFilter filter, int firstItem) {
        Insertion insertion = new Insertion(in, filter, firstItem);
        try {
            long missing = insertion.countMissing();
            if (missing == 0) {
                return Collections.nCopies(in.count() - firstItem, Outcome.PRESENT);
            }
            insertion.prepare(missing);
            return insertion.apply();
        } finally {
            if (insertion.spare != null) {
                insertion.spare.discard();
            }
        }
    }

    private long countMissing() {
        FilterReader reader = filter.reader();
        long missing = 0;
        for (int i = firstItem; i < in.count(); i++) {
            in.spend(reader.count());
            missing += reader.contains(ItemHash.of(in.request(), i)) ? 0 : 1;
        }
        return missing;
    }

    private void prepare(long missing) {
        FilterReader reader = filter.reader();
        List<FilterHeader.SubFilter> growth = growthFor(reader, missing);
        int hashes = growth.isEmpty()
                ? reader.hashes(reader.count() - 1)
                : growth.getLast().shape().hashes();
        long probesPerItem = hashes + (long) PROBES_PER_MISS * (reader.count() + growth.size());
        if (missing * probesPerItem > MAX_PROBES && !in.client().isUpstream()) {
            throw new ErrorReply("ERR one command may add at most " + MAX_PROBES / probesPerItem
                    + " items to this filter, got " + missing);
        }
        if (!growth.isEmpty()) {
            spare = FilterAllocation.allocate(
                    in, new FilterHeader(true, reader.expansion(), growth.reversed()), filter.bytes(0));
            filter.reserveSubFilters(growth.size());
        }
    }

    /// The sub-filters for `missing` more items. Fewer are used if items repeat, or collide with each other.
    static List<FilterHeader.SubFilter> growthFor(FilterReader reader, long missing) {
        long uncovered = missing - reader.freeCapacity();
        if (uncovered <= 0 || !reader.scales()) {
            return List.of();
        }
        List<FilterHeader.SubFilter> growth = new ArrayList<>();
        Optional<Shape> next = reader.shape(reader.count() - 1).next(reader.expansion());
        while (uncovered > 0 && next.isPresent() && reader.count() + growth.size() < FilterHeader.MAX_SUB_FILTERS) {
            growth.add(new FilterHeader.SubFilter(next.get(), 0));
            uncovered -= next.get().capacity();
            next = next.get().next(reader.expansion());
        }
        return List.copyOf(growth);
    }

    private List<Outcome> apply() {
        List<Outcome> outcomes = new ArrayList<>(in.count() - firstItem);
        Outcome last = Outcome.PRESENT;
        for (int i = firstItem; i < in.count() && last != Outcome.FULL; i++) {
            last = add(ItemHash.of(in.request(), i));
            outcomes.add(last);
        }
        return outcomes;
    }

    private Outcome add(ItemHash item) {
        FilterReader reader = filter.reader();
        if (reader.contains(item)) {
            return Outcome.PRESENT;
        }
        if (reader.freeCapacity() == 0) {
            if (spare == null || spare.reader().count() == 0) {
                return reader.scales() ? Outcome.CANNOT_GROW : Outcome.FULL;
            }
            filter.appendLastOf(spare);
        }
        filter.insert(item);
        return Outcome.ADDED;
    }
}
