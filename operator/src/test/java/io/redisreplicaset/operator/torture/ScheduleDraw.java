package io.redisreplicaset.operator.torture;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/// Generates a schedule from a seed, identically on every machine. Pure.
///
/// Each seed first selects its own subset of faults, because some bugs show only when other faults are absent.
final class ScheduleDraw {
    private static final int LENGTH_MILLIS = 8_000;
    private static final int MAX_EVENTS = 6;
    private static final int SHORTEST_MILLIS = 200;
    private static final int LONGEST_MILLIS = 4_000;

    private final SplittableRandom random;
    private final Set<Fault> faults;

    private ScheduleDraw(long seed, Set<Fault> faults) {
        this.random = new SplittableRandom(seed);
        this.faults = faults;
    }

    /// @param faults the faults to choose from
    static Schedule of(long seed, EnumSet<Fault> faults) {
        return new ScheduleDraw(seed, faults).draw();
    }

    private Schedule draw() {
        List<Fault> mix = mix();
        int count = 1 + random.nextInt(MAX_EVENTS);
        List<Event> events = new ArrayList<>();
        // Each set-wide fault occurs at most once, because an overlapping second one would undo the first.
        Map<Fault, Event> setWideEvents = new EnumMap<>(Fault.class);
        for (int i = 0; i < count; i++) {
            Event event = event(mix.get(random.nextInt(mix.size())));
            if (!event.fault().isForTheWholeSet() || setWideEvents.put(event.fault(), event) == null) {
                events.add(event);
            }
        }
        return new Schedule(events);
    }

    private List<Fault> mix() {
        int percent = 15 + random.nextInt(45);
        List<Fault> mix = new ArrayList<>();
        for (Fault fault : faults) {
            if (random.nextInt(100) < percent) {
                mix.add(fault);
            }
        }
        return mix.isEmpty() ? List.of(Fault.KILL) : mix;
    }

    private Event event(Fault fault) {
        int at = random.nextInt(LENGTH_MILLIS);
        int lasting = SHORTEST_MILLIS + random.nextInt(LONGEST_MILLIS - SHORTEST_MILLIS);
        Target target = fault.isForTheWholeSet() ? Target.ALL : target(fault);
        return new Event(at, fault.lasts() ? lasting : 0, fault, target);
    }

    /// Picks the master half of the time. Otherwise most faults would hit replicas, where they reveal little.
    private Target target(Fault fault) {
        int percent = random.nextInt(100);
        if (fault == Fault.SWITCH_OVER || fault == Fault.STALL) {
            return percent < 50 ? Target.REPLICA : Target.OTHER_REPLICA;
        }
        if (percent < 50 || fault.isWritingScript()) {
            return Target.MASTER;
        }
        if (percent < 70) {
            return Target.REPLICA;
        }
        if (percent < 90) {
            return Target.OTHER_REPLICA;
        }
        return percent < 95 ? Target.SEVERAL : Target.ALL;
    }
}
