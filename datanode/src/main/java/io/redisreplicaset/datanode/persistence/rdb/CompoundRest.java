package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.value.StoredBytes;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What is left to be written of a value of many elements. A long element is written in pieces, as a long string is:
/// whatever the data hold, a snapshot takes little of the heap.
abstract class CompoundRest implements ValueRest {
    private @Nullable ValueRest longString;
    private Consumer<RdbOutput> behindLongString = _ -> {};

    /// Writes the next element, or whatever else is next.
    ///
    /// @return false where there is nothing left
    abstract boolean writeNext(RdbOutput out);

    /// Writes the first piece.
    ///
    /// @return what is left to be written; null for nothing
    final @Nullable ValueRest begin(RdbOutput out) {
        return write(out, RdbOutput.MAX_PIECE_BYTES) ? null : this;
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
                behindLongString.accept(out);
            }
        }
        return false;
    }

    /// Writes a string as the last token of [#writeNext].
    final void string(StoredBytes bytes, RdbOutput out) {
        string(bytes, out, _ -> {});
    }

    /// The same where more tokens belong to it.
    ///
    /// @param behind writes them, now or when the string is whole. It may end with a string, too
    final void string(StoredBytes bytes, RdbOutput out, Consumer<RdbOutput> behind) {
        longString = StringFormat.writeBytes(bytes, out);
        if (longString == null) {
            behind.accept(out);
        } else {
            behindLongString = behind;
        }
    }
}
