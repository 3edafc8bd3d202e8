package io.redisreplicaset.datanode.command.family.strings;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A condition of SET or DELEX on a key's current value, or on its DIGEST.
enum ValueCondition {
    IFEQ,
    IFNE,
    IFDEQ,
    IFDNE;

    private static final int DIGEST_LENGTH = 16;
    private static final List<ValueCondition> ALL = List.of(values());

    private final String word = Ascii.lowerCase(name());

    /// The condition that an argument names, or null.
    static @Nullable ValueCondition at(Request request, int index) {
        for (ValueCondition condition : ALL) {
            if (request.is(index, condition.word)) {
                return condition;
            }
        }
        return null;
    }

    /// Compares a value with the argument at `index`. A missing value differs from every argument.
    boolean holds(Invocation in, @Nullable StoredString value, int index) {
        return switch (this) {
            case IFEQ -> value != null && isEqual(in, value, index);
            case IFNE -> value == null || !isEqual(in, value, index);
            case IFDEQ -> value != null && hasDigest(in, value, index);
            case IFDNE -> value == null || !hasDigest(in, value, index);
        };
    }

    private static boolean isEqual(Invocation in, StoredString value, int index) {
        return value.length() == in.request().length(index)
                && ByteBuffer.wrap(value.bytes()).equals(in.request().view(index));
    }

    private static boolean hasDigest(Invocation in, StoredString value, int index) {
        if (in.request().length(index) != DIGEST_LENGTH) {
            throw new ErrorReply("ERR must be exactly " + DIGEST_LENGTH + " hexadecimal characters");
        }
        return StringDigest.hex(value).equalsIgnoreCase(in.text(index));
    }
}
