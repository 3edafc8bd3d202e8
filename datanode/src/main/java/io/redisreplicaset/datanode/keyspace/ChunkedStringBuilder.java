package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;

/// Builds a long string from chunks that arrive over many event-loop iterations, writing directly into its final
/// allocation. It is assigned to a key only when complete ([Strings#set]).
public final class ChunkedStringBuilder {
    /// The minimum length. Shorter strings are stored inline in the key's record, in one write.
    public static final int MIN_BYTES = KeyRecord.MAX_VALUE_BYTES + 1;

    private final Memory memory;
    private final int reference;
    private final int length;
    private int arrived;

    ChunkedStringBuilder(Memory memory, int length) {
        if (length < MIN_BYTES) {
            throw new IllegalArgumentException("length: expected at least " + MIN_BYTES + ", got " + length);
        }
        this.memory = memory;
        this.length = length;
        this.reference = memory.allocateString(length);
    }

    /// Appends the next chunk.
    public void add(byte[] bytes, int offset, int count) {
        if (count > length - arrived) {
            throw new IllegalArgumentException(
                    "chunk: expected at most " + (length - arrived) + " bytes, got " + count);
        }
        long at = memory.at(reference) + arrived;
        memory.willWrite(at, count);
        memory.copyIn(bytes, offset, at, count);
        arrived += count;
    }

    /// Frees the unfinished string.
    public void discard() {
        memory.free(reference);
    }

    /// Returns the allocation that holds the complete string, to be stored in the key's record.
    int finish() {
        if (arrived != length) {
            throw new IllegalStateException("only " + arrived + " of " + length + " bytes were received");
        }
        return reference;
    }

    int length() {
        return length;
    }
}
