package io.redisreplicaset.datanode.command.family.shared;

import static io.redisreplicaset.datanode.command.family.shared.Xxh3.PRIME32_2;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.PRIME64_1;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.PRIME64_2;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.PRIME64_4;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.PRIME_MX2;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.avalanche;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.mixAt;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.secretPair;
import static io.redisreplicaset.datanode.command.family.shared.Xxh3.xorShift;

import java.nio.ByteBuffer;

/// The 128-bit variant of [Xxh3]. The algorithm fixes every constant and offset here.
public record Xxh128(long low, long high) {
    /// @param bytes at least 4; the algorithm's branches for shorter inputs are not implemented
    public static Xxh128 of(byte[] bytes) {
        ByteBuffer input = Xxh3.littleEndian(bytes);
        int length = bytes.length;
        if (length <= 16) {
            return length <= 8 ? upTo8(input, length) : upTo16(input, length);
        }
        if (length <= 240) {
            return length <= 128 ? upTo128(input, length) : upTo240(input, length);
        }
        long[] lanes = Xxh3.lanes(input::get, length);
        return new Xxh128(Xxh3.merge(lanes, length * PRIME64_1, 11), Xxh3.merge(lanes, ~(length * PRIME64_2), 117));
    }

    private static Xxh128 upTo8(ByteBuffer input, int length) {
        long word = ((long) input.getInt(length - 4) << 32) | Integer.toUnsignedLong(input.getInt(0));
        Xxh128 product = product(word ^ secretPair(16), PRIME64_1 + 4L * length);
        long high = product.high + (product.low << 1);
        return new Xxh128(xorShift(xorShift(product.low ^ (high >>> 3), 35) * PRIME_MX2, 28), avalanche(high));
    }

    private static Xxh128 upTo16(ByteBuffer input, int length) {
        long last = input.getLong(length - 8);
        long keyed = last ^ secretPair(48);
        Xxh128 first = product(input.getLong(0) ^ last ^ secretPair(32), PRIME64_1);
        long high = first.high + keyed + (keyed & 0xFFFFFFFFL) * (PRIME32_2 - 1);
        Xxh128 second = product((first.low + ((length - 1L) << 54)) ^ Long.reverseBytes(high), PRIME64_2);
        return new Xxh128(avalanche(second.low), avalanche(second.high + high * PRIME64_2));
    }

    private static Xxh128 upTo128(ByteBuffer input, int length) {
        Xxh128 hash = new Xxh128(length * PRIME64_1, 0);
        for (int at = (length - 1) / 32 * 16; at >= 0; at -= 16) {
            hash = hash.mix(input, at, length - at - 16, 2 * at);
        }
        return hash.finish(length);
    }

    private static Xxh128 upTo240(ByteBuffer input, int length) {
        Xxh128 hash = new Xxh128(length * PRIME64_1, 0);
        for (int at = 0; at < 128; at += 32) {
            hash = hash.mix(input, at, at + 16, at);
        }
        hash = new Xxh128(avalanche(hash.low), avalanche(hash.high));
        for (int at = 128; at + 32 <= length; at += 32) {
            hash = hash.mix(input, at, at + 16, at - 125);
        }
        return hash.mix(input, length - 16, length - 32, 103).finish(length);
    }

    private Xxh128 mix(ByteBuffer input, int one, int other, int secretAt) {
        return new Xxh128(
                (low + mixAt(input, one, secretAt)) ^ (input.getLong(other) + input.getLong(other + 8)),
                (high + mixAt(input, other, secretAt + 16)) ^ (input.getLong(one) + input.getLong(one + 8)));
    }

    private Xxh128 finish(int length) {
        return new Xxh128(avalanche(low + high), -avalanche(low * PRIME64_1 + high * PRIME64_4 + length * PRIME64_2));
    }

    private static Xxh128 product(long one, long other) {
        return new Xxh128(one * other, Math.unsignedMultiplyHigh(one, other));
    }
}
