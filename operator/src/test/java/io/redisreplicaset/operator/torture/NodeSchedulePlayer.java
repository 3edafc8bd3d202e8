package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.NodeSchedule.Goal;
import io.redisreplicaset.operator.torture.NodeSchedule.NodeFault;
import io.redisreplicaset.operator.torture.NodeSchedule.Step;
import io.redisreplicaset.operator.torture.NodeSchedule.Victim;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Runs the steps of one schedule, repairs its faults, and checks that each set recovers or reports what it waits for.
final class NodeSchedulePlayer {
    private static final Duration GOAL_TIMEOUT = Duration.ofSeconds(90);

    private final Testbed testbed;
    private final WorkerNodes workers;
    private final Map<Victim, List<String>> victims = new EnumMap<>(Victim.class);
    private final List<Injected> injected = new ArrayList<>();
    private final Set<ObservedSet> lostMajority = new HashSet<>();
    private final Set<ObservedSet> approved = new HashSet<>();
    private final List<String> timeline = new ArrayList<>();
    private final List<String> waits = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private record Injected(NodeFault fault, String node) {}

    /// Resolves the victims, which needs a healthy testbed.
    NodeSchedulePlayer(Testbed testbed) {
        this.testbed = testbed;
        this.workers = testbed.workers();
        locate(testbed.disk(), Victim.DISK_MASTER, Victim.DISK_REPLICA);
        locate(testbed.memory(), Victim.MEMORY_MASTER, Victim.MEMORY_REPLICA);
        victims.put(Victim.OPERATOR, List.of(workers.leaderNode().orElseThrow()));
        victims.put(Victim.ZONE, WorkerNodes.LARGEST_ZONE);
    }

    private void locate(ObservedSet set, Victim asMaster, Victim asReplica) {
        String master = set.sampleMaster().orElseThrow().master();
        String replica = set.nodes().stream()
                .filter(node -> !node.equals(master))
                .findFirst()
                .orElseThrow();
        victims.put(asMaster, List.of(set.kubernetesNodeOf(master)));
        victims.put(asReplica, List.of(set.kubernetesNodeOf(replica)));
        log(set.nodes().stream()
                        .map(node -> node + " on " + set.kubernetesNodeOf(node))
                        .toList() + ", master " + master);
    }

    /// @return whether the cluster and both sets are healthy again
    boolean play(NodeSchedule schedule) throws IOException, InterruptedException {
        for (Step step : schedule.steps()) {
            log(NodeSchedule.describe(step));
            switch (step) {
                case Step.Inject(NodeFault fault, Victim victim) -> inject(fault, nodesOf(victim));
                case Step.Pause(int millis) -> Thread.sleep(millis);
                case Step.Await(Goal goal) -> await(goal);
                case Step.StopApiServer() -> workers.stopApiServer();
                case Step.StartApiServer() -> workers.startApiServer();
            }
        }
        log("repair " + faultyNodes() + ": " + testbed.describe());
        for (Injected each : injected) {
            workers.repair(each.fault(), each.node());
        }
        log("await recovery");
        boolean hasRecovered = testbed.await(Testbed.RECOVERY_TIMEOUT, () -> {
            lostMajority.forEach(this::approveDataLossIfAsked);
            return testbed.isHealthy();
        });
        log(testbed.describe());
        if (!hasRecovered) {
            failures.add("no recovery " + Testbed.RECOVERY_TIMEOUT.toSeconds() + " s after the repair: "
                    + testbed.describe());
        }
        return hasRecovered;
    }

    private void inject(NodeFault fault, List<String> nodes) throws IOException {
        for (ObservedSet set : testbed.sets()) {
            if (fault == NodeFault.POWER_OFF && set.membersOn(nodes).size() > ObservedSet.REPLICAS / 2) {
                lostMajority.add(set);
            }
        }
        for (String node : nodes) {
            injected.add(new Injected(fault, node));
            workers.inject(fault, node)
                    .ifPresent(error -> requireExplanation(
                            "the drain of " + node, set -> set.membersOn(nodes).isEmpty(), error));
        }
    }

    private void await(Goal goal) throws InterruptedException {
        switch (goal) {
            case WRITES -> awaitSets("writes", ObservedSet::acceptsWrites);
            case REPLACEMENT ->
                awaitSets("a replacement", set -> set.membersOn(faultyNodes()).isEmpty() && set.isHealthy());
            case NOT_READY -> {
                if (!testbed.await(GOAL_TIMEOUT, () -> workers.areNotReady(faultyNodes()))) {
                    failures.add("Kubernetes still reports " + faultyNodes() + " as ready");
                }
            }
        }
    }

    /// A set must reach the goal while the fault lasts, unless the fault took most of its members. Then its status must
    /// report that.
    private void awaitSets(String goal, Predicate<ObservedSet> isReached) throws InterruptedException {
        for (ObservedSet set : testbed.sets()) {
            boolean mayWait = set.membersOn(faultyNodes()).size() > ObservedSet.REPLICAS / 2;
            if (!testbed.await(GOAL_TIMEOUT, () -> (mayWait && namesProblem(set)) || isReached.test(set))) {
                failures.add("waited " + GOAL_TIMEOUT.toSeconds() + " s for " + goal + ": " + Testbed.describe(set));
            } else if (mayWait && namesProblem(set)) {
                waits.add(Testbed.describe(set));
            }
        }
    }

    /// A disruption budget may hold up a drain, but only for a set that reports why it is not healthy.
    private void requireExplanation(String what, Predicate<ObservedSet> isDone, String error) {
        testbed.sets().forEach(ObservedSet::refresh);
        List<ObservedSet> pending =
                testbed.sets().stream().filter(isDone.negate()).toList();
        if (pending.isEmpty() || !pending.stream().allMatch(NodeSchedulePlayer::namesProblem)) {
            failures.add(what + " did not finish (" + error + "): " + testbed.describe());
        } else {
            pending.forEach(set -> waits.add(what + " waits: " + Testbed.describe(set)));
        }
    }

    private static boolean namesProblem(ObservedSet set) {
        return set.status().filter(StatusView::namesProblem).isPresent();
    }

    /// Acts as the administrator once all members are back and the set still asks for approval.
    private void approveDataLossIfAsked(ObservedSet set) {
        set.status()
                .filter(status -> status.dataLossEpoch().isPresent() && set.isCurrent(status))
                .ifPresent(status -> {
                    set.allowDataLoss(status.dataLossEpoch().orElseThrow());
                    if (approved.add(set)) {
                        waits.add("approved data loss: " + set.name() + " is " + status.describe());
                    }
                });
    }

    private List<String> nodesOf(Victim victim) {
        return victims.getOrDefault(victim, List.of());
    }

    private List<String> faultyNodes() {
        return injected.stream().map(Injected::node).distinct().toList();
    }

    private void log(String entry) {
        timeline.add(Instant.now() + " " + entry);
    }

    /// Whether a faulty node ran this victim when the schedule started, whichever victim the schedule named.
    boolean hit(Victim victim) {
        return faultyNodes().containsAll(nodesOf(victim));
    }

    boolean wasDataLossApproved(ObservedSet set) {
        return approved.contains(set);
    }

    List<String> timeline() {
        return List.copyOf(timeline);
    }

    List<String> waits() {
        return List.copyOf(waits);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }
}
