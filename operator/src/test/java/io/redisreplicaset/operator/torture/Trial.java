package io.redisreplicaset.operator.torture;

import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Runs one schedule on a new system: starts the clients, injects the faults, awaits recovery and checks the data.
final class Trial {
    private static final int START_MILLIS = 90_000;
    private static final int RECOVERY_MILLIS = 90_000;
    private static final int POLL_MILLIS = 10;

    /// How long the clients keep writing after the set has recovered.
    private static final int AFTERMATH_MILLIS = 300;

    private final SystemUnderTest system;
    private final Mode mode;
    private final Schedule schedule;
    private final long seed;
    private final TrialOptions options;
    private final Masterships masterships = new Masterships();
    private final EpochWriters writers = new EpochWriters();
    private final List<Violation> found = new ArrayList<>();
    private boolean wasDataLossApproved;
    private long porcupineWrites;
    private long porcupineReads;

    Trial(SystemUnderTest system, Mode mode, Schedule schedule, long seed, TrialOptions options) {
        this.system = system;
        this.mode = mode;
        this.schedule = schedule;
        this.seed = seed;
        this.options = options;
    }

    /// @param directory for the files of the checks
    /// @param logs where the caller keeps the files of a failed trial
    TrialReport run(Path directory, String logs) throws IOException, InterruptedException {
        system.start();
        SchedulePlayer player = new SchedulePlayer(system, mode);
        if (!await(START_MILLIS, system::isHealthy)) {
            found.add(Violation.of(Kind.NOT_WHOLE, "it did not start: " + system.describeStatus()));
            return report(List.of(), List.of(), List.of(), player, logs);
        }
        try (writers;
                Subscribers subscribers = Subscribers.start(system);
                Workload workload = Workload.start(
                        system, masterships, seed, options.pauseMicros(), options.pipeline(), POLL_MILLIS)) {
            if (options.selfElection()) {
                writers.watch(system, LocalSystem.possibleNodes());
            }
            player.play(schedule);
            boolean isWhole = awaitRecovery(player);
            TimeUnit.MILLISECONDS.sleep(AFTERMATH_MILLIS);
            List<Operation> history = workload.finish();
            List<Notice> notices = subscribers.finish();
            Checker checker = new Checker(history, notices, masterships, mode == Mode.ASYNC || wasDataLossApproved);
            List<Violation> judged = isWhole ? check(history, checker, directory) : List.of();
            return report(history, notices, judged, player, logs);
        }
    }

    private List<Violation> check(List<Operation> history, Checker checker, Path directory)
            throws IOException, InterruptedException {
        DataCheck data = new DataCheck(system, history);
        Content master = data.readMaster();
        List<Violation> violations = new ArrayList<>(data.run(checker, master));
        if (options.porcupine() && !wasDataLossApproved) {
            PorcupineHistory checked = new PorcupineHistory(history, master, options.linearizableReads());
            violations.addAll(new Porcupine(directory).check(checked.lines()));
            porcupineWrites =
                    checked.operations().filter(Operation::isAcknowledgedWrite).count();
            porcupineReads =
                    checked.operations().filter(op -> op.verb().isRead()).count();
        }
        return violations;
    }

    /// Waits for the set to recover. Approves data loss only if more nodes were killed than the set tolerates.
    private boolean awaitRecovery(SchedulePlayer player) throws InterruptedException {
        boolean mayAsk = player.strikes().stream()
                .anyMatch(strike ->
                        strike.event().fault() == Fault.KILL && strike.nodes().size() > 1);
        // Only data nodes with a CPU limit run the JIT warm-up, for which a rolling update waits.
        boolean mayAwaitWarmUp = options.millicores().isPresent()
                && player.strikes().stream().anyMatch(strike -> strike.event().fault() == Fault.ROLL_OUT);
        int millis = RECOVERY_MILLIS + (mayAwaitWarmUp ? (int) Deadlines.WARM_UP.toMillis() : 0);
        boolean isWhole = await(millis, () -> {
            wasDataLossApproved |= mode != Mode.FSYNC && mayAsk && tryApproveDataLoss();
            return system.isHealthy();
        });
        if (!isWhole) {
            found.add(Violation.of(
                    Kind.NOT_WHOLE,
                    millis / 1_000 + " s after the last fault it does not serve as it should: "
                            + system.describeStatus()));
        }
        return isWhole;
    }

    private boolean tryApproveDataLoss() {
        try {
            return !wasDataLossApproved && system.approveDataLoss();
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static boolean await(int millis, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return true;
    }

    // ------------------------------------------------------------------ report

    private TrialReport report(
            List<Operation> history, List<Notice> notices, List<Violation> judged, SchedulePlayer player, String logs) {
        List<Operation> acknowledged =
                history.stream().filter(Operation::isAcknowledgedWrite).toList();
        LossBound bound = LossBound.of(player.strikes(), system.nodes().size(), SetManifest.DETECTION_MILLIS);
        List<Violation> grave = new ArrayList<>(found);
        grave.addAll(writers.violations());
        judged.stream()
                .filter(violation -> !isAllowed(violation, bound, player.strikes()))
                .forEach(grave::add);
        long lost = judged.stream().filter(Violation::isLoss).count();
        long unknown = history.stream()
                .filter(operation -> operation.outcome() == Outcome.UNKNOWN)
                .count();
        int events = (int) notices.stream().filter(Notice::isKeyspaceEvent).count();
        return new TrialReport(
                seed,
                mode,
                schedule,
                player.strikes(),
                player.leftOut(),
                acknowledged.size(),
                acknowledged.stream().map(Operation::object).collect(Collectors.toSet()),
                (int) lost,
                (int) unknown,
                notices.size() - events,
                events,
                porcupineWrites,
                porcupineReads,
                writers.selfElected(),
                Workload.longestGapMillis(acknowledged),
                bound(bound, acknowledged),
                new Explanation(history, masterships, player.strikes()).of(grave),
                logs);
    }

    private boolean isAllowed(Violation violation, LossBound bound, List<InjectedFault> strikes) {
        if (violation.kind() == Kind.TORN) {
            // A killed script keeps its writes if no other data node takes over, which a second fault can cause.
            return strikes.size() > 1;
        }
        return violation.isLoss()
                && (wasDataLossApproved
                        || (mode == Mode.ASYNC
                                && violation.operation().filter(bound::allows).isPresent()));
    }

    private String bound(LossBound bound, List<Operation> acknowledged) {
        if (wasDataLossApproved) {
            return "more was killed at once than it can bear; it waited, and was allowed to go on with less";
        }
        return mode == Mode.ASYNC ? bound.describe(acknowledged) : "";
    }
}
