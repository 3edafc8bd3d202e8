package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.Xxh128;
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
        Xxh128 sum = new Xxh128(0, 0);
        Xxh128 xor = sum;
        for (int field = fieldsAt; field < request.count(); field += 2) {
            Xxh128 pair = Xxh128.of(littleEndian(request.length(field) + Long.BYTES + request.length(field + 1))
                    .put(request.view(field))
                    .putLong(request.length(field))
                    .put(request.view(field + 1))
                    .array());
            sum = new Xxh128(sum.low() + pair.low(), sum.high() + pair.high());
            xor = new Xxh128(xor.low() ^ pair.low(), xor.high() ^ pair.high());
        }
        return littleEndian(2 * Long.BYTES)
                .putLong(sum.low() ^ Long.rotateLeft(xor.high(), 1))
                .putLong(sum.high() ^ Long.rotateLeft(xor.low(), 1))
                .array();
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
