package io.redisreplicaset.operator.sim;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;

/// The kinds and rates of faults in a run. Each seed draws its own mix, because some faults expose bugs only when
/// others are absent.
///
/// @param meanMillis the mean time between two faults of a kind; absent kinds never occur
/// @param isGentle whether simultaneous node failures stay within the number that the set tolerates
record FaultMix(Map<Kind, Long> meanMillis, boolean isGentle, Network.Conditions networkConditions) {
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
        PRIORITY
    }

    FaultMix {
        // An EnumMap keeps the order of the kinds deterministic.
        meanMillis = Collections.unmodifiableMap(new EnumMap<>(meanMillis));
    }

    static FaultMix drawn(SplittableRandom random) {
        Map<Kind, Long> means = new EnumMap<>(Kind.class);
        int percent = 15 + random.nextInt(45);
        for (Kind kind : Kind.values()) {
            // Faults that hit the whole set mask the others, so they are rare.
            boolean isRare = kind == Kind.FORGET || kind == Kind.CREATE_AGAIN;
            boolean happens = kind == Kind.SAVE || random.nextInt(isRare ? 400 : 100) < percent;
            long mean = random.nextLong(1_000, 15_000);
            if (happens) {
                means.put(kind, mean);
            }
        }
        if (means.containsKey(Kind.FORGET) || means.containsKey(Kind.CREATE_AGAIN)) {
            // Losing both the record and a disk would destroy information that cannot be recovered.
            means.remove(Kind.LOSE_DISK);
            means.remove(Kind.ORPHAN);
        }
        long min = random.nextLong(VirtualTime.MS / 10, VirtualTime.MS);
        long max = min + random.nextLong(random.nextInt(4) == 0 ? 200 * VirtualTime.MS : 5 * VirtualTime.MS);
        boolean isLossy = random.nextInt(3) == 0;
        Network.Conditions networkConditions =
                new Network.Conditions(min, max, isLossy ? random.nextInt(20) : 0, isLossy ? random.nextInt(10) : 0);
        return new FaultMix(means, random.nextInt(3) > 0, networkConditions);
    }
}
