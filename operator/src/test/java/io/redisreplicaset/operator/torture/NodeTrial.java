package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.NodeSchedule.Victim;
import io.redisreplicaset.operator.torture.NodeTrialResult.SetResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// One schedule on a testbed: starts the clients of both sets, plays the faults, and checks the data.
final class NodeTrial {
    private static final int CLIENT_PAUSE_MICROS = 20_000;
    private static final int MASTER_POLL_MILLIS = 250;

    /// The clients run this long before the first fault, so that there is data to lose.
    private static final Duration WARM_UP = Duration.ofMillis(500);

    private final Testbed testbed;
    private final NodeSchedule schedule;
    private final List<String> failures = new ArrayList<>();

    NodeTrial(Testbed testbed, NodeSchedule schedule) {
        this.testbed = testbed;
        this.schedule = schedule;
    }

    /// @param logs receives the timeline, and the evidence of a failure, in a directory named after the seed
    NodeTrialResult run(Path logs) throws IOException, InterruptedException {
        long began = System.nanoTime();
        testbed.workers().joinZone();
        if (!testbed.await(
                Testbed.RECOVERY_TIMEOUT,
                () -> testbed.isHealthy() && testbed.sets().stream().allMatch(ObservedSet::useNextDatabase))) {
            throw new IOException("not healthy before seed " + schedule.seed() + ": " + testbed.describe());
        }
        NodeSchedulePlayer player = new NodeSchedulePlayer(testbed);
        List<SetResult> sets = runUnderLoad(player);
        failures.addAll(player.failures());
        Path directory = Files.createDirectories(logs.resolve("seed-" + schedule.seed()));
        Files.write(directory.resolve("timeline.txt"), player.timeline());
        if (!failures.isEmpty()) {
            testbed.saveEvidence(directory);
        }
        return new NodeTrialResult(
                schedule.seed(),
                schedule.toString(),
                Duration.ofNanos(System.nanoTime() - began).toMillis(),
                player.hit(Victim.DISK_MASTER) || player.hit(Victim.MEMORY_MASTER),
                player.hit(Victim.OPERATOR),
                sets,
                player.waits(),
                failures);
    }

    private List<SetResult> runUnderLoad(NodeSchedulePlayer player) throws IOException, InterruptedException {
        Masterships diskMasters = new Masterships();
        Masterships memoryMasters = new Masterships();
        try (Workload disk = startClients(testbed.disk(), diskMasters);
                Workload memory = startClients(testbed.memory(), memoryMasters)) {
            Thread.sleep(WARM_UP);
            if (!player.play(schedule)) {
                return List.of();
            }
            return List.of(
                    check(testbed.disk(), disk.finish(), diskMasters, player),
                    check(testbed.memory(), memory.finish(), memoryMasters, player));
        }
    }

    private Workload startClients(ObservedSet set, Masterships masters) {
        return Workload.start(set, masters, schedule.seed(), CLIENT_PAUSE_MICROS, 1, MASTER_POLL_MILLIS);
    }

    private SetResult check(ObservedSet set, List<Operation> history, Masterships masters, NodeSchedulePlayer player)
            throws IOException, InterruptedException {
        boolean mayLose = player.wasDataLossApproved(set);
        List<Violation> violations = new DataCheck(set, history).run(new Checker(history, List.of(), masters, mayLose));
        List<Violation> forbidden = violations.stream()
                .filter(violation -> !(mayLose && violation.isLoss()))
                .toList();
        new Explanation(history, masters, List.of())
                .of(forbidden)
                .forEach(line -> failures.add(set.name() + ": " + line));
        List<Operation> acknowledged =
                history.stream().filter(Operation::isAcknowledgedWrite).toList();
        if (acknowledged.isEmpty()) {
            failures.add(set.name() + " acknowledged no write, so nothing was checked");
        }
        long lost = violations.stream().filter(Violation::isLoss).count();
        return new SetResult(set.name(), acknowledged.size(), lost, mayLose, Workload.longestGapMillis(acknowledged));
    }
}
