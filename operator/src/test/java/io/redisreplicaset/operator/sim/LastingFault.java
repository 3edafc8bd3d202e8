package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.TopologyType;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Faults that begin together and never end. Data nodes are given by ordinal, and 0 is the first master.
///
/// @param hidden the data nodes that the coordinator cannot reach
/// @param dead the data nodes whose machines stop for good
/// @param restarted the data nodes that are killed and start again
record LastingFault(
        SimSettings settings,
        boolean selfElection,
        List<Cut> cuts,
        List<Integer> hidden,
        List<Integer> dead,
        List<Integer> restarted,
        List<Integer> readOnlyDisks) {
    /// The links fail within this time of each other, so that the replicas stop at different offsets.
    private static final long ONSET = 400 * VirtualTime.MS;

    /// One direction of a link.
    record Cut(int from, int to) {
        static Cut parse(String text) {
            String[] ends = text.split(">", -1);
            return new Cut(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]));
        }

        @Override
        public String toString() {
            return from + ">" + to;
        }
    }

    /// Draws faults until they leave a majority that must take writes.
    static LastingFault drawn(SplittableRandom random) {
        LastingFault fault;
        do {
            fault = any(random);
        } while (!fault.leavesUsableMajority());
        return fault;
    }

    private static LastingFault any(SplittableRandom random) {
        int size = random.nextInt(3) == 0 ? 3 : 5;
        SimSettings settings = SimSettings.of(size, oneOf(random, List.of(Durability.values())))
                .with(oneOf(random, List.of(TopologyType.values())));
        boolean selfElection = random.nextBoolean();
        return new LastingFault(
                settings,
                selfElection,
                cuts(random, size),
                some(random, size, oneOf(random, List.of(0, 30, 30, 100))),
                some(random, size, oneOf(random, List.of(0, 0, 25))),
                some(random, size, oneOf(random, List.of(0, 0, 50))),
                random.nextInt(3) == 0 ? List.of(random.nextBoolean() ? 0 : random.nextInt(size)) : List.of());
    }

    /// Either splits the set in two, or cuts single links. A cut may be in one direction only.
    private static List<Cut> cuts(SplittableRandom random, int size) {
        boolean isSplit = random.nextInt(3) == 0;
        List<Integer> side = some(random, size, 40);
        int percent = oneOf(random, List.of(0, 25, 50, 50));
        List<Cut> cuts = new ArrayList<>();
        for (int one = 0; one < size; one++) {
            for (int other = one + 1; other < size; other++) {
                if (isSplit ? side.contains(one) != side.contains(other) : random.nextInt(100) < percent) {
                    Cut forward = new Cut(one, other);
                    Cut back = new Cut(other, one);
                    cuts.addAll(oneOf(random, List.of(List.of(forward), List.of(back), List.of(forward, back))));
                }
            }
        }
        return cuts;
    }

    private static List<Integer> some(SplittableRandom random, int size, int percent) {
        return IntStream.range(0, size)
                .filter(_ -> random.nextInt(100) < percent)
                .boxed()
                .toList();
    }

    private static <T> T oneOf(SplittableRandom random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /// Whether a majority is intact, has working disks, is linked pairwise, and has the coordinator or a permit.
    private boolean leavesUsableMajority() {
        int size = settings.replicas();
        return IntStream.range(0, 1 << size)
                .mapToObj(bits -> IntStream.range(0, size)
                        .filter(node -> (bits & (1 << node)) != 0)
                        .boxed()
                        .toList())
                .anyMatch(nodes -> nodes.size() > size / 2
                        && nodes.stream().allMatch(this::isUsable)
                        && cuts.stream().noneMatch(cut -> nodes.contains(cut.from) && nodes.contains(cut.to)));
    }

    private boolean isUsable(int node) {
        return !dead.contains(node)
                && !readOnlyDisks.contains(node)
                && (settings.waitsForDisk() || !restarted.contains(node))
                && (selfElection || !hidden.contains(node));
    }

    void inject(Sim sim, SplittableRandom random) {
        sim.trace().add("-", "FAULT");
        for (Cut cut : cuts) {
            String from = pod(sim, cut.from).host();
            String to = pod(sim, cut.to).host();
            sim.time().after(random.nextLong(ONSET), () -> sim.network().cut(from, to));
        }
        hidden.forEach(node -> sim.network().cutBothWays("alpha", pod(sim, node).host()));
        readOnlyDisks.forEach(node -> pod(sim, node).disk().isReadOnlyUntil(Long.MAX_VALUE));
        dead.forEach(node -> {
            pod(sim, node).disk().attachesAt(Long.MAX_VALUE);
            sim.cluster().kill(pod(sim, node), false);
        });
        restarted.forEach(node -> sim.time().after(ONSET, () -> sim.cluster().kill(pod(sim, node), true)));
    }

    private static Pod pod(Sim sim, int ordinal) {
        return sim.cluster().pod(sim.intent().name(ordinal)).orElseThrow();
    }
}
