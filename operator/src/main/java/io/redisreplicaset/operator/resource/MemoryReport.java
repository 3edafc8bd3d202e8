package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.desired.MemorySizing;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.time.Instant;
import java.util.Optional;

/// Builds the conditions `MemoryAvailable` and `MaxMemoryFits` from the master's memory usage. Pure.
///
/// The messages omit the master's name and `used_memory`, so they do not change with every write or failover. Full
/// memory does not affect `Ready` or `Stalled`, because the replica set still matches its spec and serves reads and
/// deletions.
public final class MemoryReport {
    private static final long MIB = 1 << 20;
    private static final String LIMIT_FIELD = "spec.resources.limits.memory";

    /// When memory is full, the condition message suggests raising `maxmemory` to this percentage of its current value.
    private static final long SUGGESTED_PERCENT = 150;

    private final NodeStatus master;
    private final NodeStatus.MemoryBudget budget;
    private final Instant now;
    private final long generation;

    private MemoryReport(NodeStatus master, NodeStatus.MemoryBudget budget, Instant now, long generation) {
        this.master = master;
        this.budget = budget;
        this.now = now;
        this.generation = generation;
    }

    /// Sets the `MemoryAvailable` and `MaxMemoryFits` conditions. They keep their last value while no master is
    /// serving.
    static StatusBuilder describe(StatusBuilder status, ClusterView view, long generation) {
        Optional<NodeStatus> master = view.servingMaster();
        if (master.isEmpty()) {
            return status;
        }
        Optional<NodeStatus.MemoryBudget> budget = master.get().memory().budget();
        if (budget.isEmpty()) {
            return status.withoutCondition(ConditionType.MEMORY_AVAILABLE)
                    .withoutCondition(ConditionType.MAX_MEMORY_FITS);
        }
        MemoryReport report = new MemoryReport(master.get(), budget.get(), view.now(), generation);
        return status.condition(report.memoryAvailable()).condition(report.maxMemoryFits());
    }

    /// Returns a suffix for `status.phaseReason` if the master's memory is full. The dashboard and Argo CD show
    /// that field.
    static String phaseNote(ClusterView view) {
        return view.servingMaster().filter(master -> master.memory().isFull()).isPresent() ? "; memory is full" : "";
    }

    private SetCondition memoryAvailable() {
        if (!budget.isFull()) {
            return condition(ConditionType.MEMORY_AVAILABLE, true, "NotFull", "The master has memory for writes");
        }
        String message = "The master has filled its maxmemory of " + size(maxBytes())
                + ", so commands that add data get -OOM. " + howToGrow()
                + ". Or delete keys, or set a maxmemory-policy that can evict them, such as allkeys-lru";
        return condition(ConditionType.MEMORY_AVAILABLE, false, Reason.MEMORY_FULL.word(), message);
    }

    private String howToGrow() {
        if (isCapped()) {
            return howToHold(mib(budget.configuredBytes()));
        }
        if (master.runtimeChanges().settings().contains("maxmemory")) {
            return "A client changed maxmemory with CONFIG SET: set it back";
        }
        if (mib(maxBytes()) >= MemorySizing.MAX_DATA_MIB) {
            return "No data node holds more: spread the keys over more shards of a RedisShardedSet";
        }
        long suggestedMib = Math.min(MemorySizing.MAX_DATA_MIB, Math.ceilDiv(mib(maxBytes()) * SUGGESTED_PERCENT, 100));
        if (budget.configuredBytes() == 0) {
            return howToHold(suggestedMib);
        }
        long limitMib = limitMibFor(suggestedMib);
        boolean fits = !hasLimit() || limitMib <= budget.limitBytes() / MIB;
        return "Raise maxmemory in spec.config, for example to " + suggestedMib + "mb"
                + (fits ? "" : ", and " + LIMIT_FIELD + " to " + limitMib + "Mi");
    }

    private String howToHold(long dataMib) {
        long limitMib = limitMibFor(dataMib);
        String action = hasLimit()
                ? "Raise " + LIMIT_FIELD + " to " + limitMib + "Mi"
                : "Use machines with " + limitMib + " MiB for each data node";
        return action + " to hold " + dataMib + " MiB";
    }

    private SetCondition maxMemoryFits() {
        if (!isCapped()) {
            return condition(ConditionType.MAX_MEMORY_FITS, true, "NotCapped", "maxmemory is " + size(maxBytes()));
        }
        String bound = hasLimit() ? "the memory limit of " + size(budget.limitBytes()) : "the machine's memory";
        String message = "maxmemory is configured as " + size(budget.configuredBytes()) + ", but " + bound
                + " caps it at " + size(maxBytes()) + ". " + howToHold(mib(budget.configuredBytes()))
                + ", or lower or remove maxmemory in spec.config";
        return condition(ConditionType.MAX_MEMORY_FITS, false, Reason.MAX_MEMORY_CAPPED.word(), message);
    }

    private long limitMibFor(long dataMib) {
        return MemorySizing.of(mib(budget.limitBytes()), maxBytes() / MIB).limitMibFor(dataMib);
    }

    private long maxBytes() {
        return master.memory().maxBytes();
    }

    private boolean isCapped() {
        return budget.configuredBytes() > maxBytes();
    }

    private boolean hasLimit() {
        return budget.limitBytes() > 0;
    }

    private SetCondition condition(ConditionType type, boolean holds, String reason, String message) {
        return SetCondition.of(type, holds, reason, message, now, generation);
    }

    /// Converts bytes to MiB, rounding up so that a memory limit suggested to the user is large enough.
    private static long mib(long bytes) {
        return Math.ceilDiv(bytes, MIB);
    }

    /// Formats a size for a message, rounding down so that a `maxmemory` copied from it into the spec fits the
    /// memory limit.
    private static String size(long bytes) {
        return bytes < MIB ? bytes + " bytes" : bytes / MIB + " MiB";
    }
}
