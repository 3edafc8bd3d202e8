package io.redisreplicaset.operator.sim;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The kinds and rates of faults in a run. Each seed draws its own mix, because some faults expose bugs only when
/// others are absent.
///
/// @param meanMillis the mean time between two faults of a kind; absent kinds never occur
/// @param aimed the fault that may strike at each transition
/// @param hasStandby whether there are two coordinators, of which one at a time reaches the API server
/// @param isGentle whether simultaneous node failures stay within the number that the set tolerates
record FaultMix(
        Map<Kind, Long> meanMillis,
        Map<Transition, Kind> aimed,
        boolean hasStandby,
        boolean isGentle,
        Network.Conditions networkConditions) {
    enum Kind {
        CUT_NODE,
        CUT_ONE_WAY,
        CUT_PAIR,
        CUT_COORDINATOR,
        CUT_API,
        KILL,
        KILL_IN_A_TURN,
        VANISH,
        LOSE_DISK,
        ORPHAN,
        DRAIN,
        FREEZE,
        FREEZE_COORDINATOR,
        CRASH_COORDINATOR,
        STORM,
        SWITCHOVER,
        SCALE,
        UPDATE,
        /// The set's status is gone.
        FORGET,
        /// The set is deleted and recreated on its disks, some of which attach late.
        CREATE_AGAIN,
        SAVE,
        SLOW_DISK,
        FULL_DISK,
        READ_ONLY_DISK,
        /// A script or command, which may outlast the busy timeout.
        BUSY,
        /// A replica applies nothing for a while.
        STALL,
        /// A data node gets another `replica-priority`, often 0.
        PRIORITY,
        /// The data nodes and the coordinators fall into two sides.
        SPLIT,
        /// The other coordinator becomes the only one that reaches the API server.
        TAKEOVER,
        /// Several pods are killed, deleted or lose their disks together.
        HURT_SEVERAL,
        /// All pods are deleted, and stop cleanly.
        STOP_ALL
    }

    /// What a user does on purpose. With volumes, none of it may lose a write in any mode.
    private static final Set<Kind> PLANNED =
            EnumSet.of(Kind.STOP_ALL, Kind.SWITCHOVER, Kind.UPDATE, Kind.SAVE, Kind.PRIORITY);

    /// Faults that hit the whole set mask the others, so they are rare.
    private static final Set<Kind> RARE = EnumSet.of(Kind.FORGET, Kind.CREATE_AGAIN, Kind.STOP_ALL, Kind.HURT_SEVERAL);

    FaultMix {
        // An EnumMap keeps the order of the kinds deterministic.
        meanMillis = Collections.unmodifiableMap(new EnumMap<>(meanMillis));
    }

    boolean isOnlyPlanned() {
        return PLANNED.containsAll(meanMillis.keySet())
                && PLANNED.containsAll(aimed.values())
                && networkConditions.equals(Network.Conditions.CALM);
    }

    boolean losesRecord() {
        return Stream.of(Kind.FORGET, Kind.CREATE_AGAIN).anyMatch(meanMillis::containsKey);
    }

    static FaultMix drawn(SplittableRandom random) {
        return switch (random.nextInt(10)) {
            case 0 -> planned(random);
            case 1, 2, 3 -> atTransitions(random);
            default -> broad(random);
        };
    }

    private static FaultMix planned(SplittableRandom random) {
        Map<Kind, Long> means = new EnumMap<>(Kind.class);
        PLANNED.forEach(kind -> means.put(kind, random.nextLong(5_000, 25_000)));
        return new FaultMix(means, aim(random, List.copyOf(PLANNED), 20), false, true, Network.Conditions.CALM);
    }

    /// Spec changes cause transitions, and only those attract faults, so the set is healthy enough to reach the next.
    private static FaultMix atTransitions(SplittableRandom random) {
        Map<Kind, Long> means = new EnumMap<>(Kind.class);
        List.of(Kind.SCALE, Kind.UPDATE, Kind.SAVE).forEach(kind -> means.put(kind, random.nextLong(2_000, 12_000)));
        List<Kind> others =
                Stream.of(Kind.values()).filter(kind -> !RARE.contains(kind)).toList();
        List<Kind> kinds = List.of(Kind.SPLIT, Kind.TAKEOVER, others.get(random.nextInt(others.size())));
        return new FaultMix(means, aim(random, kinds, 50), true, random.nextBoolean(), network(random));
    }

    private static Map<Transition, Kind> aim(SplittableRandom random, List<Kind> kinds, int percent) {
        Map<Transition, Kind> aimed = new EnumMap<>(Transition.class);
        for (Transition transition : Transition.values()) {
            if (random.nextInt(100) < percent) {
                aimed.put(transition, kinds.get(random.nextInt(kinds.size())));
            }
        }
        return aimed;
    }

    private static FaultMix broad(SplittableRandom random) {
        Map<Kind, Long> means = new EnumMap<>(Kind.class);
        int percent = 15 + random.nextInt(45);
        for (Kind kind : Kind.values()) {
            boolean happens = kind == Kind.SAVE || random.nextInt(RARE.contains(kind) ? 400 : 100) < percent;
            long mean = random.nextLong(1_000, 15_000);
            if (happens) {
                means.put(kind, mean);
            }
        }
        if (means.containsKey(Kind.FORGET) || means.containsKey(Kind.CREATE_AGAIN)) {
            // Losing both the record and a disk would destroy information that cannot be recovered.
            means.remove(Kind.LOSE_DISK);
            means.remove(Kind.ORPHAN);
            means.remove(Kind.HURT_SEVERAL);
        }
        Map<Transition, Kind> aimed = aim(random, List.copyOf(means.keySet()), 25);
        return new FaultMix(means, aimed, random.nextInt(8) == 0, random.nextInt(3) > 0, network(random));
    }

    private static Network.Conditions network(SplittableRandom random) {
        long min = random.nextLong(VirtualTime.MS / 10, VirtualTime.MS);
        long max = min + random.nextLong(random.nextInt(4) == 0 ? 200 * VirtualTime.MS : 5 * VirtualTime.MS);
        boolean isLossy = random.nextInt(3) == 0;
        return new Network.Conditions(min, max, isLossy ? random.nextInt(20) : 0, isLossy ? random.nextInt(10) : 0);
    }
}
