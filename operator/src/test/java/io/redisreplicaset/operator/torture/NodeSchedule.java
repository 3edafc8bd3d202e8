package io.redisreplicaset.operator.torture;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// The faults that one seed applies to the Kubernetes nodes of a cluster. All are repaired after the last step.
///
/// The last digit of the seed selects the scenario, so any ten consecutive seeds cover all of them. The victims and the
/// pauses are random.
record NodeSchedule(long seed, List<Step> steps) {
    private static final Scenario[] SCENARIOS = Scenario.values();

    /// Twice the default detection timeout: a repair may land before, during or after a failover.
    private static final int MAX_PAUSE_MILLIS = 4_000;

    private static final int MAX_SHORT_PAUSE_MILLIS = 1_000;

    private enum Scenario {
        REBOOT,
        MASTER_LOSS,
        OPERATOR_LOSS,
        REPLACEMENT,
        PEER_PARTITION,
        API_PARTITION,
        ZONE_LOSS,
        DRAIN,
        API_OUTAGE,
        ISOLATION
    }

    enum NodeFault {
        POWER_OFF,
        CUT_PEERS,
        CUT_API,
        DRAIN
    }

    /// Resolved to Kubernetes nodes once, when the schedule starts.
    enum Victim {
        /// The Kubernetes node of the master of the set with volumes.
        DISK_MASTER,
        DISK_REPLICA,
        /// The Kubernetes node of the master of the set without volumes.
        MEMORY_MASTER,
        MEMORY_REPLICA,
        /// The Kubernetes node of the leading operator.
        OPERATOR,
        /// All Kubernetes nodes of the largest zone.
        ZONE
    }

    /// A condition that a schedule waits for while its faults are active.
    enum Goal {
        /// Every set acknowledges a write through its Service.
        WRITES,
        /// Kubernetes reports the victims as not ready.
        NOT_READY,
        /// Every set is healthy without the victims.
        REPLACEMENT
    }

    sealed interface Step {
        record Inject(NodeFault fault, Victim victim) implements Step {}

        record Pause(int millis) implements Step {}

        record Await(Goal goal) implements Step {}

        record StopApiServer() implements Step {}

        record StartApiServer() implements Step {}
    }

    static NodeSchedule of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Victim master = oneOf(random, Victim.DISK_MASTER, Victim.MEMORY_MASTER);
        Victim member = oneOf(random, master, Victim.DISK_REPLICA, master, Victim.MEMORY_REPLICA);
        Victim any = oneOf(random, member, master, Victim.OPERATOR);
        Step pause = new Step.Pause(random.nextInt(MAX_PAUSE_MILLIS));
        Step shortPause = new Step.Pause(random.nextInt(MAX_SHORT_PAUSE_MILLIS));
        Step writes = new Step.Await(Goal.WRITES);
        Step replacement = new Step.Await(Goal.REPLACEMENT);
        List<Step> steps = switch (SCENARIOS[Math.floorMod(seed, SCENARIOS.length)]) {
            case REBOOT -> List.of(powerOff(member), pause);
            case MASTER_LOSS -> List.of(powerOff(master), writes, shortPause);
            case OPERATOR_LOSS -> List.of(powerOff(Victim.OPERATOR), writes, shortPause);
            case REPLACEMENT -> List.of(powerOff(member), writes, replacement);
            case PEER_PARTITION -> List.of(new Step.Inject(NodeFault.CUT_PEERS, any), pause, writes, shortPause);
            case API_PARTITION ->
                List.of(new Step.Inject(NodeFault.CUT_API, any), new Step.Await(Goal.NOT_READY), pause, writes);
            case ZONE_LOSS -> List.of(powerOff(Victim.ZONE), writes, shortPause);
            case DRAIN -> List.of(new Step.Inject(NodeFault.DRAIN, any), writes);
            case API_OUTAGE ->
                List.of(
                        new Step.StopApiServer(),
                        shortPause,
                        powerOff(master),
                        pause,
                        new Step.StartApiServer(),
                        writes);
            // The old pods keep running and keep their clients while they are replaced, and then come back.
            case ISOLATION ->
                List.of(
                        new Step.Inject(NodeFault.CUT_PEERS, member),
                        new Step.Inject(NodeFault.CUT_API, member),
                        writes,
                        replacement);
        };
        return new NodeSchedule(seed, steps);
    }

    private static Step powerOff(Victim victim) {
        return new Step.Inject(NodeFault.POWER_OFF, victim);
    }

    private static Victim oneOf(SplittableRandom random, Victim... victims) {
        return victims[random.nextInt(victims.length)];
    }

    static String describe(Step step) {
        return switch (step) {
            case Step.Inject(NodeFault fault, Victim victim) -> word(fault) + " " + word(victim);
            case Step.Pause(int millis) -> millis + " ms";
            case Step.Await(Goal goal) -> "await " + word(goal);
            case Step.StopApiServer() -> "stop api-server";
            case Step.StartApiServer() -> "start api-server";
        };
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String toString() {
        return steps.stream().map(NodeSchedule::describe).collect(Collectors.joining("; "));
    }
}
