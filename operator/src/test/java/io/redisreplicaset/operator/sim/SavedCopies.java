package io.redisreplicaset.operator.sim;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/// Checks [Rules.Rule#REPLACEMENT_NODE_HAS_SAVED_FULL_SYNC] against the content of the disks.
final class SavedCopies {
    /// By run id, the last full sync of each process, until the process counts as a replacement.
    private final Map<String, Entry> unchecked = new HashMap<>();

    void received(NodeProcess node, Entry snapshot) {
        unchecked.put(node.runId(), snapshot);
    }

    /// Whether the process has just begun to count as a replacement although its disk lacks a write of its full sync.
    boolean countsTooEarly(NodeProcess node) {
        if (!unchecked.containsKey(node.runId()) || !countsAsReplacement(node)) {
            return false;
        }
        BitSet missing = unchecked.remove(node.runId()).writes();
        node.pod().disk().saved().ifPresent(saved -> missing.andNot(saved.end().writes()));
        return !missing.isEmpty();
    }

    /// The operator relies on the status, and a drain on a replica's readiness.
    private static boolean countsAsReplacement(NodeProcess node) {
        return !node.membership().copy().awaitsSave() || (!node.isMaster() && node.isReady());
    }
}
