package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import org.jspecify.annotations.Nullable;

/// Finds the filter under a request's key.
final class FilterLookup {
    private FilterLookup() {}

    /// Returns null if the key is null.
    ///
    /// @throws ErrorReply the value has another type
    static @Nullable BloomFilter optional(Invocation in, @Nullable StoredKey key) {
        return in.extended(key, BloomFilter.class);
    }

    /// @throws ErrorReply the key is missing, or its value has another type
    static FilterReader forRead(Invocation in) {
        BloomFilter filter = optional(in, in.lookupRead(1));
        if (filter == null) {
            throw notFound();
        }
        return filter.reader();
    }

    static ErrorReply notFound() {
        return new ErrorReply("ERR not found");
    }
}
