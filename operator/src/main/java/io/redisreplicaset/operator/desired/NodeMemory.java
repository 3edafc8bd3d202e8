package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The JVM's maximum heap and direct memory sizes for a container memory limit. They are upper bounds and reserve
/// nothing. The data node counts their actual use in one budget with its data, and derives `maxmemory` from the
/// container limit ([MemorySizing]).
///
/// Data nodes after 0.4.0 override the heap size, and use the buffer size only for flow control.
///
/// These JVM options are in the pod spec, so changing the formula would restart every pod at an operator upgrade.
///
/// @param heapMib the heap, used for connections, requests and replies
/// @param bufferMib the direct memory, used for the replication backlog and for output to clients and replicas
record NodeMemory(long heapMib, long bufferMib) {
    private static final Pattern HEAP = Pattern.compile("-Xmx([0-9]{1,9})m");
    private static final int PART = 5;
    private static final long LEAST_HEAP_MIB = 48;
    private static final long LEAST_BUFFER_MIB = 32;

    static NodeMemory of(Quantity limit) {
        long mib = Quantity.getAmountInBytes(limit).longValue() >> 20;
        return new NodeMemory(Math.max(LEAST_HEAP_MIB, mib / PART), Math.max(LEAST_BUFFER_MIB, mib / PART));
    }

    /// Whether `heapMib` exceeds a running pod's maximum heap (`-Xmx` in `javaOptions`) by at most 25%.
    boolean isWithinAQuarterOf(String javaOptions) {
        Matcher heap = HEAP.matcher(javaOptions);
        // Allow 1 MiB of slack, because the pod's -Xmx value was rounded down to whole MiB.
        return heap.find() && heapMib * 4 <= (Long.parseLong(heap.group(1)) + 1) * 5;
    }

    String javaOptions() {
        return "-Xmx" + heapMib + "m -XX:MaxDirectMemorySize=" + bufferMib + "m";
    }
}
