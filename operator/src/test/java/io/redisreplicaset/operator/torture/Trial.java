package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.torture.Client.Way;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// One schedule on one new system: clients, faults, peace, and the reckoning.
final class Trial {
    private static final int START_MILLIS = 90_000;
    private static final int PEACE_MILLIS = 90_000;
    private static final int LOOK_MILLIS = 10;

    /// So long is written once all is well again.
    private static final int AFTERMATH_MILLIS = 300;

    private static final int READINGS = 30;
    private static final int READING_PAUSE_MILLIS = 300;

    private static final List<Way> CLIENTS = List.of(
            Way.FRONT,
            Way.FRONT,
            Way.FRONT,
            Way.FRONT,
            Way.FRONT,
            Way.OLD_CONNECTION,
            Way.OLD_CONNECTION,
            Way.ONE_NODE,
            Way.ONE_NODE,
            Way.ONE_NODE);

    private final SystemUnderTest system;
    private final Mode mode;
    private final Schedule schedule;
    private final long seed;
    private final int pauseMicros;
    private final Masterships masterships = new Masterships();
    private final List<Violation> found = new ArrayList<>();
    private volatile boolean isOver;
    private boolean wasGivenUp;

    /// @param pauseMicros of each client after each operation
    Trial(SystemUnderTest system, Mode mode, Schedule schedule, long seed, int pauseMicros) {
        this.system = system;
        this.mode = mode;
        this.schedule = schedule;
        this.seed = seed;
        this.pauseMicros = pauseMicros;
    }

    TrialReport run(String logs) throws IOException, InterruptedException {
        Thread watcher = Thread.ofVirtual().name("watcher").start(this::watch);
        try {
            system.start();
            if (!await(START_MILLIS, system::isWhole)) {
                found.add(Violation.of(Kind.NOT_WHOLE, "it did not start: " + system.lastWords()));
                return report(List.of(), List.of(), new SchedulePlayer(system, mode), logs);
            }
            List<Client> clients = clients();
            clients.forEach(Client::start);
            SchedulePlayer player = new SchedulePlayer(system, mode);
            player.play(schedule);
            boolean isWhole = awaitPeace(player);
            TimeUnit.MILLISECONDS.sleep(AFTERMATH_MILLIS);
            clients.forEach(Client::end);
            List<Operation> history = new ArrayList<>();
            for (Client client : clients) {
                history.addAll(client.history());
            }
            history.sort(Comparator.comparingLong(Operation::ended));
            List<Violation> judged = isWhole ? judge(history) : List.of();
            return report(history, judged, player, logs);
        } finally {
            isOver = true;
            watcher.join();
        }
    }

    private void watch() {
        try {
            while (!isOver) {
                long at = System.nanoTime();
                system.look().ifPresent(look -> masterships.add(at, look));
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Client> clients() {
        SplittableRandom random = new SplittableRandom(seed);
        List<Client> clients = new ArrayList<>();
        for (Way way : CLIENTS) {
            clients.add(new Client(clients.size(), way, system, random.split(), pauseMicros));
        }
        return clients;
    }

    /// Until the set is whole by itself, or, where more was taken than it can bear, with a person's permission.
    private boolean awaitPeace(SchedulePlayer player) throws InterruptedException {
        boolean mayAsk = player.strikes().stream()
                .anyMatch(strike ->
                        strike.event().fault() == Fault.KILL && strike.nodes().size() > 1);
        boolean isWhole = await(PEACE_MILLIS, () -> {
            wasGivenUp |= mode != Mode.FSYNC && mayAsk && givesUp();
            return system.isWhole();
        });
        if (!isWhole) {
            found.add(Violation.of(
                    Kind.NOT_WHOLE,
                    PEACE_MILLIS / 1_000 + " s after the last fault it does not serve as it should: "
                            + system.lastWords()));
        }
        return isWhole;
    }

    private boolean givesUp() {
        try {
            return !wasGivenUp && system.giveUpWhatIsMissing();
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
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
        return true;
    }

    // ------------------------------------------------------------------ the reckoning

    private List<Violation> judge(List<Operation> history) throws IOException, InterruptedException {
        List<Long> asked = history.stream()
                .filter(operation ->
                        operation.verb() == Verb.ADD && operation.object().equals(Home.KEYS.key))
                .map(Operation::element)
                .toList();
        Content content = read(system::connectToMaster, asked);
        for (String node : system.nodes()) {
            found.addAll(compare(node, asked));
        }
        return new Checker(history, masterships, mode == Mode.ASYNC || wasGivenUp).check(content);
    }

    private interface Door {
        NodeConnection connect() throws IOException;
    }

    /// A roll-out may still replace nodes: then it is read once more, from the beginning.
    private static Content read(Door door, List<Long> asked) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try (NodeConnection node = door.connect()) {
                return new ContentReader(node).read(asked);
            } catch (IOException interrupted) {
                if (attempt == READINGS) {
                    throw interrupted;
                }
            }
            TimeUnit.MILLISECONDS.sleep(READING_PAUSE_MILLIS);
        }
    }

    /// A replica is a moment behind, and what a cut held back can reach the master late; one that has diverged stays
    /// so.
    private List<Violation> compare(String node, List<Long> asked) throws IOException, InterruptedException {
        List<Violation> differences = List.of();
        for (int attempt = 0; attempt < READINGS; attempt++) {
            differences = Checker.compare(
                    node, read(() -> system.connectTo(node), asked), read(system::connectToMaster, asked));
            if (differences.isEmpty()) {
                break;
            }
            TimeUnit.MILLISECONDS.sleep(READING_PAUSE_MILLIS);
        }
        return differences;
    }

    private TrialReport report(List<Operation> history, List<Violation> judged, SchedulePlayer player, String logs) {
        List<Operation> acknowledged =
                history.stream().filter(Operation::isAcknowledgedWrite).toList();
        LossBound bound = LossBound.of(player.strikes(), system.nodes().size(), WantedSet.DETECTION_MILLIS);
        List<Violation> grave = new ArrayList<>(found);
        judged.stream().filter(violation -> !isAllowed(violation, bound)).forEach(grave::add);
        long lost = judged.stream().filter(Violation::isLoss).count();
        long unknown = history.stream()
                .filter(operation -> operation.outcome() == Outcome.UNKNOWN)
                .count();
        return new TrialReport(
                seed,
                mode,
                schedule,
                player.strikes(),
                player.leftOut(),
                acknowledged.size(),
                (int) lost,
                (int) unknown,
                longestGapMillis(acknowledged),
                bound(bound, acknowledged),
                new Explanation(history, masterships, player.strikes()).of(grave),
                logs);
    }

    private boolean isAllowed(Violation violation, LossBound bound) {
        return violation.isLoss()
                && (wasGivenUp
                        || (mode == Mode.ASYNC
                                && violation.operation().filter(bound::allows).isPresent()));
    }

    private String bound(LossBound bound, List<Operation> acknowledged) {
        if (wasGivenUp) {
            return "more was killed at once than it can bear; it waited, and was allowed to go on with less";
        }
        return mode == Mode.ASYNC ? bound.words(acknowledged) : "";
    }

    private static long longestGapMillis(List<Operation> acknowledged) {
        long longest = 0;
        for (int i = 1; i < acknowledged.size(); i++) {
            longest = Math.max(
                    longest,
                    acknowledged.get(i).ended() - acknowledged.get(i - 1).ended());
        }
        return TimeUnit.NANOSECONDS.toMillis(longest);
    }
}
