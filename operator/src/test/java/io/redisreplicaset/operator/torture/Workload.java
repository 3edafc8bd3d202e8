package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Client.Routing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/// The clients of one set during one schedule, and the thread that records its masters meanwhile.
final class Workload implements AutoCloseable {
    private static final List<Routing> CLIENTS = List.of(
            Routing.FRONT,
            Routing.FRONT,
            Routing.FRONT,
            Routing.FRONT,
            Routing.FRONT,
            Routing.OLD_CONNECTION,
            Routing.OLD_CONNECTION,
            Routing.ONE_NODE,
            Routing.ONE_NODE,
            Routing.ONE_NODE);

    private final List<Client> clients = new ArrayList<>();
    private volatile boolean isClosed;

    private Workload() {}

    /// @param pauseMicros the pause of each client after each operation
    /// @param pipeline the number of elements that a client adds at once
    /// @param pollMillis the interval at which the master is added to `masterships`
    static Workload start(
            SetAccess set, Masterships masterships, long seed, int pauseMicros, int pipeline, int pollMillis) {
        Workload workload = new Workload();
        Thread.ofVirtual().name("masterships").start(() -> workload.recordMasters(set, masterships, pollMillis));
        SplittableRandom random = new SplittableRandom(seed);
        for (Routing way : CLIENTS) {
            workload.clients.add(
                    new Client(workload.clients.size(), way, set, masterships, random.split(), pauseMicros, pipeline));
        }
        workload.clients.forEach(Client::start);
        return workload;
    }

    private void recordMasters(SetAccess set, Masterships masterships, int pollMillis) {
        try {
            while (!isClosed) {
                long at = System.nanoTime();
                set.sampleMaster().ifPresent(sample -> masterships.add(at, sample));
                TimeUnit.MILLISECONDS.sleep(pollMillis);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops the clients and returns their operations in the order in which they ended.
    List<Operation> finish() throws InterruptedException {
        clients.forEach(Client::end);
        List<Operation> history = new ArrayList<>();
        for (Client client : clients) {
            history.addAll(client.history());
        }
        history.sort(Comparator.comparingLong(Operation::ended));
        return history;
    }

    @Override
    public void close() {
        clients.forEach(Client::end);
        isClosed = true;
    }

    static long longestGapMillis(List<Operation> acknowledged) {
        long longest = 0;
        for (int i = 1; i < acknowledged.size(); i++) {
            longest = Math.max(
                    longest,
                    acknowledged.get(i).ended() - acknowledged.get(i - 1).ended());
        }
        return TimeUnit.NANOSECONDS.toMillis(longest);
    }
}
