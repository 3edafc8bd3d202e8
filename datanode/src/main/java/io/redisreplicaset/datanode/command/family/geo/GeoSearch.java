package io.redisreplicaset.datanode.command.family.geo;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.value.RangeBound;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Finds the members of a sorted set that lie in a shape.
final class GeoSearch {
    /// A geo search with `COUNT n ANY` reads this many members at a time, and stops once it has found n matches.
    private static final int BATCH_SIZE = 64;

    private final SortedSetValue set;
    private final GeoShape shape;
    private final GeoQuery query;
    private final HeapBudget budget;

    /// The search stops after this many matches. It is n for `COUNT n ANY`, and unlimited otherwise.
    private final long max;

    private final List<Found> found = new ArrayList<>();

    /// A member that lies within the searched shape.
    ///
    /// @param distance metres from the centre
    @SuppressWarnings("ArrayRecordComponent") // the array field is safe, because equals() is never called
    record Found(byte[] member, double score, GeoPoint point, double distance) {
        static final Comparator<Found> NEAREST = Comparator.comparingDouble(Found::distance);
    }

    private GeoSearch(SortedSetValue set, GeoShape shape, GeoQuery query, HeapBudget budget) {
        this.set = set;
        this.shape = shape;
        this.query = query;
        this.budget = budget;
        this.max = query.takesAny ? query.count : Long.MAX_VALUE;
    }

    /// Returns the matching members, sorted and limited as the query specifies.
    static List<Found> run(SortedSetValue set, GeoShape shape, GeoQuery query, HeapBudget budget) {
        GeoSearch search = new GeoSearch(set, shape, query, budget);
        shape.cells().forEach(search::scanCell);
        search.sortAndLimit();
        return search.found;
    }

    private void sortAndLimit() {
        // COUNT without ANY returns the nearest members, unless DESC is given.
        if (query.order != GeoQuery.Order.NONE || (query.count > 0 && !query.takesAny)) {
            found.sort(query.order == GeoQuery.Order.FARTHEST_FIRST ? Found.NEAREST.reversed() : Found.NEAREST);
        }
        while (query.count > 0 && found.size() > query.count) {
            budget.refund(found.removeLast().member());
        }
    }

    private void scanCell(GeoCell cell) {
        long from = set.positionOf(new RangeBound.OfScore(cell.score(), false));
        long to = set.positionOf(new RangeBound.OfScore(cell.endScore(), false));
        long slice = max == Long.MAX_VALUE ? to - from : BATCH_SIZE;
        for (long at = from; at < to && found.size() < max; at += slice) {
            set.forEach(at, Math.min(to, at + slice), this::consider);
        }
    }

    private void consider(byte[] member, double score) {
        if (found.size() < max) {
            query.spendOnMember();
            GeoPoint point = GeoCell.ofScore(score).centre();
            double distance = shape.distanceTo(point);
            if (!Double.isNaN(distance)) {
                budget.take(member);
                found.add(new Found(member, score, point, distance));
            }
            if (query.count > 0 && found.size() / 2 > Math.max(query.count, BATCH_SIZE)) {
                sortAndLimit();
            }
        }
    }
}
