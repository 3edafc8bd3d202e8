package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.keyspace.StoredString;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;

/// The 64-bit XXH3 hash with seed 0 and the default secret. The algorithm fixes every constant and offset here.
public final class Xxh3 {
    private static final long PRIME32_1 = 0x9E3779B1L;
    static final long PRIME32_2 = 0x85EBCA77L;
    private static final long PRIME32_3 = 0xC2B2AE3DL;
    static final long PRIME64_1 = 0x9E3779B185EBCA87L;
    static final long PRIME64_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME64_3 = 0x165667B19E3779F9L;
    static final long PRIME64_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME64_5 = 0x27D4EB2F165667C5L;
    private static final long PRIME_MX1 = 0x165667919E3779F9L;
    static final long PRIME_MX2 = 0x9FB21C651E98DF25L;
    private static final int STRIPE_BYTES = 64;
    private static final int BLOCK_BYTES = 1024;
    private static final ByteBuffer SECRET = littleEndian(HexFormat.of()
            .parseHex("b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671f"
                    + "cb79e64eccc0e578825ad07dccff7221b8084674f743248ee03590e6813a264c"
                    + "3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                    + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364"
                    + "eac5ac8334d3ebc3c581a0fffa1363eb170ddd51b7f0da49d316552629d4689e"
                    + "2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e"));

    /// An input that is read in parts.
    @FunctionalInterface
    interface Input {
        void copyOut(int from, byte[] to, int offset, int count);
    }

    private Xxh3() {}

    /// The hash as 16 lower-case hexadecimal digits.
    public static String hex(StoredString value) {
        return HexFormat.of().toHexDigits(value.length() > 240 ? ofLong(value) : ofShort(littleEndian(value.bytes())));
    }

    private static long ofShort(ByteBuffer input) {
        int length = input.capacity();
        if (length == 0) {
            return avalancheXxh64(secretPair(56));
        }
        if (length <= 8) {
            return length <= 3 ? upTo3(input, length) : upTo8(input, length);
        }
        if (length <= 16) {
            return upTo16(input, length);
        }
        return length <= 128 ? upTo128(input, length) : upTo240(input, length);
    }

    private static long upTo3(ByteBuffer input, int length) {
        int combined = (input.get(length / 2) << 24)
                | ((input.get(0) & 0xFF) << 16)
                | (length << 8)
                | (input.get(length - 1) & 0xFF);
        return avalancheXxh64(Integer.toUnsignedLong(combined ^ SECRET.getInt(0) ^ SECRET.getInt(4)));
    }

    private static long upTo8(ByteBuffer input, int length) {
        long hash = (((long) input.getInt(0) << 32) | Integer.toUnsignedLong(input.getInt(length - 4))) ^ secretPair(8);
        hash = (hash ^ Long.rotateLeft(hash, 49) ^ Long.rotateLeft(hash, 24)) * PRIME_MX2;
        return xorShift((hash ^ ((hash >>> 35) + length)) * PRIME_MX2, 28);
    }

    private static long upTo16(ByteBuffer input, int length) {
        long low = input.getLong(0) ^ secretPair(24);
        long high = input.getLong(length - 8) ^ secretPair(40);
        return avalanche(length + Long.reverseBytes(low) + high + foldedProduct(low, high));
    }

    private static long upTo128(ByteBuffer input, int length) {
        long hash = length * PRIME64_1;
        for (int at = 0; 2 * at < length; at += 16) {
            hash += mixAt(input, at, 2 * at) + mixAt(input, length - at - 16, 2 * at + 16);
        }
        return avalanche(hash);
    }

    private static long upTo240(ByteBuffer input, int length) {
        long hash = length * PRIME64_1;
        for (int at = 0; at < 128; at += 16) {
            hash += mixAt(input, at, at);
        }
        hash = avalanche(hash);
        for (int at = 128; at + 16 <= length; at += 16) {
            hash += mixAt(input, at, at - 125);
        }
        return avalanche(hash + mixAt(input, length - 16, 119));
    }

    private static long ofLong(StoredString value) {
        return merge(lanes(value::copyOut, value.length()), value.length() * PRIME64_1, 11);
    }

    /// Accumulates more than 240 bytes. They are read block by block, because they may be larger than the heap.
    static long[] lanes(Input value, int length) {
        long[] lanes = {PRIME32_3, PRIME64_1, PRIME64_2, PRIME64_3, PRIME64_4, PRIME32_2, PRIME64_5, PRIME32_1};
        byte[] block = new byte[BLOCK_BYTES];
        ByteBuffer input = littleEndian(block);
        // The last byte always belongs to the final stripe, which may overlap the one before it.
        for (int from = 0; from < length - 1; ) {
            int count = Math.min(BLOCK_BYTES, length - 1 - from);
            value.copyOut(from, block, 0, count);
            for (int stripe = 0; stripe < count / STRIPE_BYTES; stripe++) {
                accumulate(lanes, input, stripe * STRIPE_BYTES, stripe * 8);
            }
            if (count == BLOCK_BYTES) {
                scramble(lanes);
            }
            from += count;
        }
        value.copyOut(length - STRIPE_BYTES, block, 0, STRIPE_BYTES);
        accumulate(lanes, input, 0, 121);
        return lanes;
    }

    static long merge(long[] lanes, long start, int secretAt) {
        long hash = start;
        for (int i = 0; i < lanes.length; i += 2) {
            hash += mix(lanes[i], lanes[i + 1], secretAt + 8 * i);
        }
        return avalanche(hash);
    }

    private static void accumulate(long[] lanes, ByteBuffer input, int at, int secretAt) {
        for (int i = 0; i < lanes.length; i++) {
            long word = input.getLong(at + 8 * i);
            long keyed = word ^ SECRET.getLong(secretAt + 8 * i);
            lanes[i ^ 1] += word;
            lanes[i] += (keyed & 0xFFFFFFFFL) * (keyed >>> 32);
        }
    }

    private static void scramble(long[] lanes) {
        for (int i = 0; i < lanes.length; i++) {
            lanes[i] = (xorShift(lanes[i], 47) ^ SECRET.getLong(128 + 8 * i)) * PRIME32_1;
        }
    }

    static long mixAt(ByteBuffer input, int at, int secretAt) {
        return mix(input.getLong(at), input.getLong(at + 8), secretAt);
    }

    private static long mix(long low, long high, int secretAt) {
        return foldedProduct(low ^ SECRET.getLong(secretAt), high ^ SECRET.getLong(secretAt + 8));
    }

    private static long foldedProduct(long one, long other) {
        return (one * other) ^ Math.unsignedMultiplyHigh(one, other);
    }

    static long secretPair(int at) {
        return SECRET.getLong(at) ^ SECRET.getLong(at + 8);
    }

    static long avalanche(long hash) {
        return xorShift(xorShift(hash, 37) * PRIME_MX1, 32);
    }

    private static long avalancheXxh64(long hash) {
        return xorShift(xorShift(xorShift(hash, 33) * PRIME64_2, 29) * PRIME64_3, 32);
    }

    static long xorShift(long hash, int bits) {
        return hash ^ (hash >>> bits);
    }

    static ByteBuffer littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
