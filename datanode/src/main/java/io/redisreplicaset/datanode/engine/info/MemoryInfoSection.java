package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.util.Locale;

/// `INFO memory`.
public final class MemoryInfoSection {
    private static final String UNITS = "KMGTP";
    private static final int UNIT = 1024;

    private MemoryInfoSection() {}

    static void add(InfoLines lines, Settings settings, Keyspace keyspace, AofBuffer aofBuffer, MemoryUse memoryUse) {
        MemoryUsage facts = memoryUse.usage(keyspace, aofBuffer);
        BufferLimits buffers = memoryUse.bufferLimits();
        MemoryBudget budget = memoryUse.budget();
        Runtime runtime = Runtime.getRuntime();
        lines.add("used_memory", facts.used())
                .add("used_memory_human", human(facts.used()))
                .add("used_memory_rss", facts.process())
                .add("used_memory_rss_human", human(facts.process()))
                .add("used_memory_peak", facts.peak())
                .add("used_memory_peak_human", human(facts.peak()))
                .add("used_memory_peak_perc", percent(facts.peakPercent()))
                .add("used_memory_overhead", facts.overhead())
                .add("used_memory_startup", facts.startup())
                .add("used_memory_dataset", facts.dataset())
                .add("used_memory_dataset_perc", percent(facts.datasetPercent()))
                .add("used_memory_heap", runtime.totalMemory() - runtime.freeMemory())
                .add("allocator_allocated", facts.allocated())
                .add("allocator_active", facts.active())
                .add("allocator_resident", facts.resident())
                .add("allocator_muzzy", 0) // a page state that only jemalloc has
                .add("total_system_memory", budget.limitBytes())
                .add("total_system_memory_human", human(budget.limitBytes()))
                .add("maxmemory", memoryUse.maxBytes())
                .add("maxmemory_human", human(memoryUse.maxBytes()))
                .add("maxmemory_policy", settings.get(Directives.MAX_MEMORY_POLICY));
        waste(lines, facts);
        lines.add("mem_limit_heap", Math.min(HeapSize.MAX_BYTES, budget.usableBytes()))
                .add("mem_limit_buffers", buffers.bufferBytes())
                .add("mem_limit_jvm", budget.reservedBytes())
                .add("mem_limit_data", budget.ceilingBytes())
                .add("mem_limit_load", budget.loadBytes())
                .add("mem_limit_sockets", memoryUse.socketLimitBytes())
                .add("mem_sockets", memoryUse.socketBytes())
                .add("mem_budget_free", memoryUse.freeBytes())
                .add("mem_spilled_to_disk", memoryUse.spill().bytes())
                .add("mem_largest_element", keyspace.memory().largestElementBytes())
                .add("mem_detached_values", keyspace.memory().detachedBytes());
        lines.add("mem_not_counted_for_evict", facts.used() - memoryUse.countedBytes())
                .add("mem_held_by_snapshot", keyspace.memory().heldBySnapshot())
                .add(
                        "mem_snapshot_budget",
                        keyspace.memory().hasSnapshot()
                                ? keyspace.memory().budgetOfSnapshot()
                                : memoryUse.snapshotBudget())
                .add("mem_replication_backlog", facts.backlog())
                .add("mem_total_replication_buffers", facts.backlog() + facts.replicas())
                .add("mem_clients_slaves", facts.replicas())
                .add("mem_clients_normal", facts.clients())
                .add("mem_cluster_links", 0)
                .add("mem_aof_buffer", facts.aofBuffer())
                .add("mem_allocator", "rrs")
                .add("mem_overhead_db_hashtable_rehashing", 0) // tables grow in place
                .add("active_defrag_running", keyspace.isCompacting())
                .add("lazyfree_pending_objects", keyspace.objectsToFree())
                .add("lazyfreed_objects", keyspace.objectsFreed());
    }

    private static void waste(InfoLines lines, MemoryUsage facts) {
        lines.add("allocator_frag_ratio", ratio(facts.active(), facts.allocated()))
                .add("allocator_frag_bytes", facts.active() - facts.allocated())
                .add("allocator_rss_ratio", ratio(facts.resident(), facts.active()))
                .add("allocator_rss_bytes", facts.resident() - facts.active())
                .add("rss_overhead_ratio", ratio(facts.process(), facts.resident()))
                .add("rss_overhead_bytes", facts.process() - facts.resident())
                .add("mem_fragmentation_ratio", ratio(facts.process(), facts.used()))
                .add("mem_fragmentation_bytes", facts.process() - facts.used());
    }

    private static String ratio(long one, long other) {
        return String.format(Locale.ROOT, "%.2f", MemoryUsage.ratio(one, other));
    }

    private static String percent(double percent) {
        return String.format(Locale.ROOT, "%.2f%%", percent);
    }

    /// Formats a byte count for the `*_human` fields of INFO: `512B`, `1.50K`, `2.00M`.
    public static String human(long bytes) {
        if (bytes < UNIT) {
            return bytes + "B";
        }
        double shown = bytes;
        int unit = -1;
        while (shown >= UNIT && unit < UNITS.length() - 1) {
            shown /= UNIT;
            unit++;
        }
        return String.format(Locale.ROOT, "%.2f%c", shown, UNITS.charAt(unit));
    }
}
