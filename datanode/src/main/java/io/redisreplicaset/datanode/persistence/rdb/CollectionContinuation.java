package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.value.StoredBytes;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The unwritten remainder of a collection. Long elements are written in chunks, like long strings, so a snapshot needs
/// little heap regardless of the data.
abstract class CollectionContinuation implements ValueContinuation {
    /// Small, because a snapshot job can yield the CPU or pause only between two parts.
    private static final int FIRST_PART_BYTES = 4096;

    private @Nullable ValueContinuation longString;
    private Consumer<RdbOutput> afterLongString = _ -> {};

    /// Writes the next element or other item of the value.
    ///
    /// @return false if nothing remains
    abstract boolean writeNext(RdbOutput out);

    /// Starts writing the collection to the RDB. Only the first part of a large one is written.
    ///
    /// @return the object that writes the rest, or null if nothing is left
    final @Nullable ValueContinuation begin(RdbOutput out) {
        return write(out, FIRST_PART_BYTES) ? null : this;
    }

    @Override
    public final boolean write(RdbOutput out, int maxBytes) {
        int from = out.size();
        while (out.size() - from < maxBytes) {
            if (longString == null) {
                if (!writeNext(out)) {
                    return true;
                }
            } else if (longString.write(out, maxBytes)) {
                longString = null;
                afterLongString.accept(out);
            }
        }
        return false;
    }

    /// Writes a string. A long one is finished later in chunks, so [#writeNext] must write nothing after it.
    ///
    /// @return whether the string is complete
    final boolean string(StoredBytes bytes, RdbOutput out) {
        ValueContinuation rest = StringFormat.writeBytes(bytes, out);
        if (rest == null) {
            return true;
        }
        longString = rest;
        afterLongString = _ -> {};
        return false;
    }

    /// Writes a string and then calls `after`. A long string is written in chunks, so `after` may run after this
    /// method has returned.
    ///
    /// @param after writes what follows the string, such as a score; its last step may be another `string` call
    final void string(StoredBytes bytes, RdbOutput out, Consumer<RdbOutput> after) {
        if (string(bytes, out)) {
            after.accept(out);
        } else {
            afterLongString(after);
        }
    }

    /// Sets what to write once the incomplete string is finished.
    final void afterLongString(Consumer<RdbOutput> after) {
        afterLongString = after;
    }
}
