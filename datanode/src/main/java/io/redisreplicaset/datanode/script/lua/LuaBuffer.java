package io.redisreplicaset.datanode.script.lua;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A growable byte buffer for building a Lua string, charged to the script's memory limit.
public final class LuaBuffer {
    private final Meter meter;
    private byte[] bytes = new byte[64];
    private int length;

    public LuaBuffer(Meter meter) {
        this.meter = meter;
    }

    public int length() {
        return length;
    }

    public LuaBuffer add(int b) {
        ensure(1);
        bytes[length++] = (byte) b;
        return this;
    }

    /// Adds characters, each as one byte.
    public LuaBuffer add(String latin) {
        byte[] more = latin.getBytes(StandardCharsets.ISO_8859_1);
        return add(more, 0, more.length);
    }

    public LuaBuffer add(LuaString text) {
        return add(text.bytes(), 0, text.length());
    }

    public LuaBuffer add(byte[] source, int from, int count) {
        ensure(count);
        System.arraycopy(source, from, bytes, length, count);
        length += count;
        return this;
    }

    private void ensure(int more) {
        if (more > bytes.length - length) {
            grow((long) length + more);
        }
    }

    private void grow(long needed) {
        long wanted = Math.max(needed, bytes.length * 2L);
        meter.charge(wanted);
        if (wanted > Integer.MAX_VALUE - 8) {
            throw LuaError.outOfMemory();
        }
        bytes = Arrays.copyOf(bytes, (int) wanted);
    }

    public LuaString string() {
        meter.charge(length);
        return new LuaString(Arrays.copyOf(bytes, length));
    }
}
