package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.config.Directives;
import java.util.ArrayList;
import java.util.List;

/// MEMORY DOCTOR: reports memory problems and suggests remedies.
final class MemoryDoctor {
    private static final long MB = 1024L * 1024;

    /// MEMORY DOCTOR gives no diagnosis below this memory usage, where peak and fragmentation ratios mean little.
    private static final long MIN_USED = 5 * MB;

    private static final long MIN_WASTE = 10 * MB;
    private static final double HIGH_PEAK_RATIO = 1.5;
    private static final double HIGH_WASTE_RATIO = 1.1;
    private static final long HIGH_CLIENT_BYTES = 200 * 1024;
    private static final int MANY_SCRIPTS = 1000;

    private MemoryDoctor() {}

    static String report(ServerContext node) {
        MemoryUsage memoryUsage = node.control().memory();
        if (memoryUsage.used() < MIN_USED) {
            return "This node holds too little data for a diagnosis.\n";
        }
        List<String> findings = findings(memoryUsage, node);
        if (findings.isEmpty()) {
            return "No memory problems found.\n";
        }
        StringBuilder text = new StringBuilder("Memory problems:\n\n");
        findings.forEach(finding -> text.append("- ").append(finding).append('\n'));
        return text.toString();
    }

    private static List<String> findings(MemoryUsage memoryUsage, ServerContext node) {
        List<String> findings = new ArrayList<>();
        if (node.stats().isInExcess()) {
            findings.add("The node is full: it uses " + memoryUsage.used() / MB
                    + " MB and has reached maxmemory. Its eviction policy is "
                    + node.settings().get(Directives.MAX_MEMORY_POLICY)
                    + "; if that finds no key to evict, writes get -OOM.");
        }
        if (MemoryUsage.ratio(memoryUsage.peak(), memoryUsage.used()) > HIGH_PEAK_RATIO) {
            findings.add(
                    "At its peak the node used " + memoryUsage.peak() / MB + " MB, and now " + memoryUsage.used() / MB
                            + " MB. Free memory is returned to the OS gradually while no snapshot is running.");
        }
        if (isWaste(memoryUsage.active(), memoryUsage.allocated())) {
            findings.add("Fragmentation wastes " + (memoryUsage.active() - memoryUsage.allocated()) / MB
                    + " MB, left by deleted and replaced values. The node defragments in the "
                    + "background; MEMORY PURGE starts that now.");
        }
        if (isWaste(memoryUsage.resident(), memoryUsage.active())) {
            findings.add((memoryUsage.resident() - memoryUsage.active()) / MB
                    + " MB are free but not yet returned to the OS.");
        }
        if (memoryUsage.replicas() > MIN_WASTE) {
            findings.add("Replica output buffers hold " + memoryUsage.replicas() / MB
                    + " MB beyond the backlog: INFO replication shows which of them lags.");
        }
        if (memoryUsage.clients() / Math.max(1, node.clients().size()) > HIGH_CLIENT_BYTES) {
            findings.add("Client buffers hold " + memoryUsage.clients() / MB
                    + " MB of replies and messages: CLIENT LIST shows the amount per client (omem).");
        }
        if (node.scripts().cache().size() > MANY_SCRIPTS) {
            findings.add(node.scripts().cache().size()
                    + " scripts are cached. Pass values through KEYS and ARGV instead of generating a "
                    + "script for each call.");
        }
        return findings;
    }

    private static boolean isWaste(long taken, long needed) {
        return taken - needed > MIN_WASTE && MemoryUsage.ratio(taken, needed) > HIGH_WASTE_RATIO;
    }
}
