package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.nio.charset.StandardCharsets;

/// A record layout for tests: position in the sampling index, key length, key bytes.
final class NumberedRecords implements KeyLayout {
    private static final int KEY = 8;

    @Override
    public long keyAt(DataReader data, long record) {
        return record + KEY;
    }

    @Override
    public int keyLength(DataReader data, long record) {
        return data.getInt(record + 4);
    }

    static byte[] key(int number) {
        return ("key:" + Integer.toString(number, 36) + "-".repeat(number % 19)).getBytes(StandardCharsets.US_ASCII);
    }

    static int write(Memory memory, int number) {
        byte[] key = key(number);
        int record = memory.allocate(KEY + key.length);
        long at = memory.at(record);
        memory.putInt(at, -1);
        memory.putInt(at + 4, key.length);
        memory.copyIn(key, 0, at + KEY, key.length);
        return record;
    }

    static int position(Memory memory, int record) {
        return memory.getInt(memory.at(record));
    }

    static void position(Memory memory, int record, int position) {
        memory.willWrite(memory.at(record), 4);
        memory.putInt(memory.at(record), position);
    }

    static int number(DataReader data, int record) {
        byte[] key = new byte[data.getInt(data.at(record) + 4)];
        data.copyOut(data.at(record) + KEY, key, 0, key.length);
        String text = new String(key, StandardCharsets.US_ASCII);
        int end = text.indexOf('-');
        return Integer.parseInt(text.substring(4, end < 0 ? text.length() : end), 36);
    }
}
