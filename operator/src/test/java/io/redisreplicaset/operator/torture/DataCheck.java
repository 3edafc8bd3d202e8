package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Reads a set's data after a schedule, and compares the master with the history and each replica with the master.
final class DataCheck {
    private static final int MAX_ATTEMPTS = 30;
    private static final int RETRY_MILLIS = 300;

    private final SetAccess set;
    private final List<Operation> history;

    DataCheck(SetAccess set, List<Operation> history) {
        this.set = set;
        this.history = history;
    }

    List<Violation> run(Checker checker) throws IOException, InterruptedException {
        return run(checker, readMaster());
    }

    Content readMaster() throws IOException, InterruptedException {
        return read(set::connectToMaster);
    }

    List<Violation> run(Checker checker, Content master) throws IOException, InterruptedException {
        List<Violation> found = new ArrayList<>(checker.check(master));
        for (String node : set.nodes()) {
            found.addAll(compare(node, master));
        }
        return found;
    }

    private interface Connector {
        NodeConnection connect() throws IOException;
    }

    /// Starts over if the connection fails: a pod may have been replaced or moved, and have a new address.
    private Content read(Connector connector) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try (NodeConnection node = connector.connect()) {
                return new ContentReader(node).read(history);
            } catch (IOException interrupted) {
                if (attempt == MAX_ATTEMPTS) {
                    throw interrupted;
                }
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            set.refresh();
        }
    }

    /// Retries because a replica may lag, and a write delayed by a partition may arrive late. Divergence persists.
    private List<Violation> compare(String node, Content master) throws IOException, InterruptedException {
        List<Violation> differences = List.of();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            differences = Checker.compare(node, read(() -> set.connectTo(node)), attempt == 0 ? master : readMaster());
            if (differences.isEmpty()) {
                break;
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
        return differences;
    }
}
