package io.redisreplicaset.operator.archiver;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Masters whose writes a cut pauses at the same time. Busy ones come first, so that a slow script on one shard does
/// not hold up the writers of the others.
///
/// @param masters their indexes
/// @param timeout how long they may take, while those that have answered wait
record HoldRound(List<Integer> masters, Duration timeout) {
    private static final Duration BUSY_ROUND_TRIP = Duration.ofMillis(50);
    private static final Duration MIN_TIMEOUT = Duration.ofMillis(100);
    private static final int ROUND_TRIPS = 3;

    /// @param roundTrips the time that each master has just taken to answer
    static List<HoldRound> plan(List<Duration> roundTrips) {
        return Stream.of(true, false)
                .map(isBusy -> IntStream.range(0, roundTrips.size())
                        .filter(i -> isBusy == (roundTrips.get(i).compareTo(BUSY_ROUND_TRIP) > 0))
                        .boxed()
                        .toList())
                .filter(masters -> !masters.isEmpty())
                .map(masters -> of(masters, roundTrips))
                .toList();
    }

    private static HoldRound of(List<Integer> masters, List<Duration> roundTrips) {
        Duration slowest = masters.stream()
                .map(roundTrips::get)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new HoldRound(masters, MIN_TIMEOUT.plus(slowest.multipliedBy(ROUND_TRIPS)));
    }
}
