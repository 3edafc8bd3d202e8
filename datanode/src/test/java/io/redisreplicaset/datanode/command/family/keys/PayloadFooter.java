package io.redisreplicaset.datanode.command.family.keys;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Appends the DUMP footer (version and checksum). The checksum is computed bit by bit, without production code.
public final class PayloadFooter {
    private static final long REFLECTED_POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final short VERSION = 10;

    private PayloadFooter() {}

    public static byte[] appendTo(byte[] value) {
        return appendTo(value, VERSION);
    }

    static byte[] appendTo(byte[] value, int version) {
        ByteBuffer payload = ByteBuffer.allocate(value.length + 10).order(ByteOrder.LITTLE_ENDIAN);
        payload.put(value).putShort((short) version);
        long checksum = 0;
        for (int i = 0; i < payload.position(); i++) {
            checksum ^= payload.get(i) & 0xff;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                checksum = (checksum & 1) == 0 ? checksum >>> 1 : (checksum >>> 1) ^ REFLECTED_POLYNOMIAL;
            }
        }
        return payload.putLong(checksum).array();
    }
}
