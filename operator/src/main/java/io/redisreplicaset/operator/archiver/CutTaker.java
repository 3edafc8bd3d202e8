package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.sharding.ShardRecord;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.transfer.ConsistentCut;
import io.redisreplicaset.operator.transfer.CutMaster;
import io.redisreplicaset.operator.transfer.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the positions of all shards at one instant, as [ConsistentCut] does for a backup. It takes no snapshot, so
/// writes pause for only two round trips.
final class CutTaker {
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration OPTIONAL_CONFIRM_TIMEOUT = Duration.ofSeconds(1);
    private static final int MIN_VOTERS_FOR_MAJORITY = 3;
    private static final Duration CONFIRM_POLL = Duration.ofMillis(50);

    /// One cut.
    record Positions(long millis, Map<Integer, StreamPosition> byShard, Map<Integer, SlotRanges> slots) {}

    /// Connects to the master of one shard.
    interface Connector {
        CutMaster open() throws IOException;
    }

    private CutTaker() {}

    /// @param clock gives the label of the present; empty while it is in doubt
    static Positions take(List<Connector> connectors, Supplier<OptionalLong> clock)
            throws IOException, InterruptedException {
        List<CutMaster> masters = new ArrayList<>();
        try {
            for (Connector connector : connectors) {
                masters.add(connector.open());
            }
            return cut(masters, clock);
        } finally {
            masters.forEach(CutMaster::close);
        }
    }

    private static Positions cut(List<CutMaster> masters, Supplier<OptionalLong> clock)
            throws IOException, InterruptedException {
        CutMaster.State[] states = new CutMaster.State[masters.size()];
        Duration[] roundTrips = new Duration[masters.size()];
        onAll(masters, i -> {
            long sentNanos = System.nanoTime();
            states[i] = masters.get(i).check();
            roundTrips[i] = Duration.ofNanos(System.nanoTime() - sentNanos);
        });
        requireRestorable(states);

        for (HoldRound round : HoldRound.plan(List.of(roundTrips))) {
            Parallel.run(Thread::startVirtualThread, round.masters().size(), i -> {
                int master = round.masters().get(i);
                states[master] = masters.get(master).hold(round.timeout());
            });
        }
        OptionalLong millis = clock.get();
        onAll(masters, i -> masters.get(i).release());

        requireRestorable(states);
        onAll(masters, i -> confirm(masters.get(i)));
        return new Positions(
                millis.orElseThrow(() -> new IOException("the time is in doubt, because a clock has jumped")),
                Stream.of(states)
                        .collect(Collectors.toMap(
                                state -> state.record().shard(),
                                state -> new StreamPosition(
                                        state.replicationId(), state.position().offset()))),
                Stream.of(states)
                        .map(CutMaster.State::record)
                        .collect(Collectors.toMap(
                                ShardRecord::shard, record -> record.layout().slotsOf(record.shard()))));
    }

    private static void onAll(List<CutMaster> masters, Parallel.Step step) throws IOException, InterruptedException {
        Parallel.run(Thread::startVirtualThread, masters.size(), step);
    }

    private static void requireRestorable(CutMaster.State[] states) throws IOException {
        ConsistentCut.requireRestorable(
                Stream.of(states).map(CutMaster.State::record).toList());
    }

    /// A master of two voters takes writes while its replica is down, so those must stay restorable. If it had a
    /// successor after all, the cut shows an `Async` failover's loss.
    private static void confirm(CutMaster master) throws IOException, InterruptedException {
        boolean needsMajority = master.voters() >= MIN_VOTERS_FOR_MAJORITY;
        long deadline = System.nanoTime() + (needsMajority ? CONFIRM_TIMEOUT : OPTIONAL_CONFIRM_TIMEOUT).toNanos();
        for (Optional<String> obstacle = master.confirm(); obstacle.isPresent(); obstacle = master.confirm()) {
            if (System.nanoTime() - deadline > 0) {
                if (needsMajority) {
                    throw new IOException(obstacle.get());
                }
                return;
            }
            Thread.sleep(CONFIRM_POLL);
        }
    }
}
