package io.redisreplicaset.datanode.modules;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The top-level fields of a Protocol Buffers message, in which valkey-search describes its indexes. The message may be
/// cut off or damaged: the fields up to that point are kept.
final class Protobuf {
    private static final int VARINT = 0;
    private static final int FIXED_64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int FIXED_32 = 5;
    private static final int WIRE_TYPE_BITS = 3;
    private static final int VARINT_BITS = 7;

    /// Later fields are skipped, which bounds the maps.
    private static final int MAX_FIELD = 15;

    private final Map<Long, Long> integers = new HashMap<>();
    private final Map<Long, ByteBuffer> bytes = new HashMap<>();

    Protobuf(ByteBuffer message) {
        ByteBuffer in = message.slice();
        boolean isValid = true;
        while (isValid && in.hasRemaining()) {
            isValid = readField(in);
        }
    }

    private boolean readField(ByteBuffer in) {
        long tag = varint(in);
        long field = Math.min(tag >>> WIRE_TYPE_BITS, MAX_FIELD + 1);
        switch ((int) tag & ((1 << WIRE_TYPE_BITS) - 1)) {
            case VARINT -> integers.put(field, varint(in));
            case LENGTH_DELIMITED -> bytes.put(field, take(in, varint(in)));
            case FIXED_64 -> take(in, Long.BYTES);
            case FIXED_32 -> take(in, Integer.BYTES);
            default -> {
                return false;
            }
        }
        return true;
    }

    private static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += VARINT_BITS) {
            byte next = in.get();
            value |= (long) (next & Byte.MAX_VALUE) << shift;
            if (next >= 0) {
                break;
            }
        }
        return value;
    }

    private static ByteBuffer take(ByteBuffer in, long length) {
        ByteBuffer part = in.slice(in.position(), Math.clamp(length, 0, in.remaining()));
        in.position(in.position() + part.remaining());
        return part;
    }

    /// 0 if the field is absent.
    long integer(long field) {
        return integers.getOrDefault(field, 0L);
    }

    Optional<Protobuf> message(long field) {
        return Optional.ofNullable(bytes.get(field)).map(Protobuf::new);
    }

    /// Returns a string field as a [name][ModuleState#nameOf].
    Optional<String> name(long field) {
        return Optional.ofNullable(bytes.get(field)).map(text -> {
            byte[] name = new byte[Math.min(text.remaining(), ModuleState.MAX_NAME_BYTES)];
            text.get(0, name);
            return ModuleState.nameOf(name);
        });
    }

    boolean has(long field) {
        return bytes.containsKey(field);
    }
}
