package io.redisreplicaset.datanode.command.family.streams;

import com.dynatrace.hash4j.hashing.HashValue128;
import com.dynatrace.hash4j.hashing.Hashing;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.resp.Request;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// XADD's `IDMP producer message` or `IDMPAUTO producer`.
///
/// @param at the argument index of the keyword
record IdempotencyOption(int at, boolean isAutomatic) {
    /// The option that starts at an argument, or null.
    static @Nullable IdempotencyOption parse(Invocation in, int at) {
        boolean isAutomatic = in.is(at, "idmpauto");
        if (!isAutomatic && !in.is(at, "idmp")) {
            return null;
        }
        IdempotencyOption option = new IdempotencyOption(at, isAutomatic);
        if (option.end() > in.count()) {
            return null;
        }
        if (isAutomatic) {
            requireName(in, at + 1, "syntax error, IDMPAUTO requires a non-empty producer ID");
        } else {
            requireName(in, at + 1, "syntax error, IDMP requires a non-empty producer ID");
            requireName(in, at + 2, "syntax error, IDMP requires a non-empty idempotent ID");
        }
        return option;
    }

    /// Checks the name of a producer or message. Its length is limited, because each lookup copies stored names.
    static void requireName(Invocation in, int index, String errorIfEmpty) {
        StreamCommands.require(in.request().length(index) > 0, errorIfEmpty);
        if (!in.client().isUpstream()) {
            in.requireText(index);
        }
    }

    /// The index of the first argument after the option.
    int end() {
        return at + (isAutomatic ? 2 : 3);
    }

    byte[] producer(Invocation in) {
        return in.bytes(at + 1);
    }

    /// @param fieldsAt the argument index of the entry's first field
    byte[] message(Invocation in, int fieldsAt) {
        return isAutomatic ? contentHash(in.request(), fieldsAt) : in.bytes(at + 2);
    }

    /// Hashes the fields and values, regardless of their order. The result must equal that of Redis 8.8, so that
    /// the IDs in its snapshots still match after a migration.
    private static byte[] contentHash(Request request, int fieldsAt) {
        long sumLow = 0;
        long sumHigh = 0;
        long xorLow = 0;
        long xorHigh = 0;
        for (int field = fieldsAt; field < request.count(); field += 2) {
            HashValue128 hash = Hashing.xxh3_128()
                    .hashStream()
                    .putBytes(request.buffer(), request.offset(field), request.length(field))
                    .putLong(request.length(field))
                    .putBytes(request.buffer(), request.offset(field + 1), request.length(field + 1))
                    .get();
            sumLow += hash.getLeastSignificantBits();
            sumHigh += hash.getMostSignificantBits();
            xorLow ^= hash.getLeastSignificantBits();
            xorHigh ^= hash.getMostSignificantBits();
        }
        return littleEndian(2 * Long.BYTES)
                .putLong(sumLow ^ Long.rotateLeft(xorHigh, 1))
                .putLong(sumHigh ^ Long.rotateLeft(xorLow, 1))
                .array();
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
