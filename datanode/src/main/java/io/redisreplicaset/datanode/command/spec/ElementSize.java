package io.redisreplicaset.datanode.command.spec;

import io.redisreplicaset.datanode.resp.Request;
import java.util.Set;

/// Finds the largest collection element in a request. Reading or loading an element takes its size on the heap.
public final class ElementSize {

    private static final Set<CommandGroup> COLLECTIONS = Set.of(
            CommandGroup.LIST,
            CommandGroup.SET,
            CommandGroup.SORTED_SET,
            CommandGroup.GEO,
            CommandGroup.HASH,
            CommandGroup.STREAM);

    private ElementSize() {}

    /// Returns 0 unless the command works on a collection. A hash field with its value is one element, and so is a
    /// whole stream entry.
    public static long of(CommandSpec spec, Request request) {
        if (!COLLECTIONS.contains(spec.group())) {
            return 0;
        }
        if (spec.name().equals("xadd")) {
            return request.argumentBytes();
        }
        long largest = 0;
        for (int i = 1; i < request.count(); i++) {
            long fieldBytes = spec.group() == CommandGroup.HASH ? request.length(i - 1) : 0;
            largest = Math.max(largest, fieldBytes + request.length(i));
        }
        return largest;
    }
}
