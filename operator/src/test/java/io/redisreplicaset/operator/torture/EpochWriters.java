package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Asks every data node for its role throughout a trial. The coordinator's record misses the masters that were
/// elected in its absence.
final class EpochWriters implements AutoCloseable {

    private static final int POLL_MILLIS = 20;

    private final Map<Long, Set<String>> masters = new TreeMap<>();
    private final Set<Long> selfElected = new HashSet<>();
    private volatile boolean isClosed;

    /// Polls on one thread for each data node, so that a frozen one hides no other.
    void watch(SetAccess set, List<String> nodes) {
        nodes.forEach(node -> Thread.ofVirtual().name("role-of-" + node).start(() -> poll(set, node)));
    }

    private void poll(SetAccess set, String node) {
        while (!isClosed) {
            try (NodeConnection connection = set.connectTo(node)) {
                while (!isClosed) {
                    SetAccess.NodeIdentity identity = set.identifyNode(connection);
                    if (identity.isMaster()) {
                        add(identity.node(), identity.epoch(), set.sampleMaster());
                    }
                    pause();
                }
            } catch (IOException down) {
                pause();
            }
        }
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }

    /// @param recorded read after the data node's answer
    synchronized void add(String master, long epoch, Optional<Masterships.MasterSample> recorded) {
        // The coordinator's own winner first appears in the highest reserved epoch or, if the election renews the
        // permit, in that election's epoch.
        if (!masters.containsKey(epoch)
                && recorded.filter(sample -> sample.epoch() < epoch && epoch < sample.highestEpoch())
                        .filter(sample -> epoch != sample.electionEpoch())
                        .isPresent()) {
            selfElected.add(epoch);
        }
        masters.computeIfAbsent(epoch, _ -> new TreeSet<>()).add(master);
    }

    /// Leaves out a master that the coordinator adopted before it was polled.
    synchronized int selfElected() {
        return selfElected.size();
    }

    synchronized List<Violation> violations() {
        return masters.entrySet().stream()
                .filter(epoch -> epoch.getValue().size() > 1)
                .map(epoch -> Violation.of(
                        Violation.Kind.TWO_WRITERS, epoch.getValue() + " were master of epoch " + epoch.getKey()))
                .toList();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
