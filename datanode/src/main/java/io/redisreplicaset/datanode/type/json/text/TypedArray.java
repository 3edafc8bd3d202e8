package io.redisreplicaset.datanode.type.json.text;

/// The element types of CBOR's little-endian typed arrays (RFC 8746), and RedisJSON's private one for bfloat16.
enum TypedArray {
    UINT8(64, 1),
    UINT16(69, 2),
    UINT32(70, 4),
    UINT64(71, 8),
    INT8(72, 1),
    INT16(77, 2),
    INT32(78, 4),
    INT64(79, 8),
    FLOAT16(84, 2),
    FLOAT32(85, 4),
    FLOAT64(86, 8),
    BFLOAT16(65536, 2);

    private final int tag;
    final int elementBytes;

    TypedArray(int tag, int elementBytes) {
        this.tag = tag;
        this.elementBytes = elementBytes;
    }

    static TypedArray ofTag(long tag) {
        for (TypedArray type : values()) {
            if (type.tag == tag) {
                return type;
            }
        }
        throw new InvalidJsonException("unknown CBOR tag " + Long.toUnsignedString(tag));
    }

    /// Reports the number with these bits.
    void report(long bits, JsonSink sink) {
        switch (this) {
            case UINT8, UINT16, UINT32, UINT64 -> sink.unsigned(bits);
            case INT8, INT16, INT32, INT64 -> {
                int unusedBits = Long.SIZE - Byte.SIZE * elementBytes;
                sink.integer((bits << unusedBits) >> unusedBits);
            }
            case FLOAT16 -> reportFloat(Float.float16ToFloat((short) bits), sink);
            case BFLOAT16 -> reportFloat(Float.intBitsToFloat((int) bits << 16), sink);
            case FLOAT32 -> reportFloat(Float.intBitsToFloat((int) bits), sink);
            case FLOAT64 -> reportFloat(Double.longBitsToDouble(bits), sink);
        }
    }

    /// JSON has no infinities and no NaN. Redis prints them as null.
    private static void reportFloat(double value, JsonSink sink) {
        if (Double.isFinite(value)) {
            sink.floating(value);
        } else {
            sink.nullValue();
        }
    }
}
