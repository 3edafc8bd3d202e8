package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;

/// The Lua `cmsgpack` library.
final class MessagePackLibrary {
    /// Tables nested deeper than this are encoded as nil.
    private static final int MAX_LEVELS = 16;

    private static final int NIL = 0xC0;

    private final LuaBuffer out;

    private MessagePackLibrary(Call call) {
        out = new LuaBuffer(call.meter());
    }

    static void install(LuaVm machine) {
        Library.named(machine, "cmsgpack")
                .add("pack", MessagePackLibrary::pack)
                .add("unpack", call -> MessagePackReader.read(call, 0, 0))
                .add("unpack_one", call -> MessagePackReader.read(call, 1, (int) call.integer(2, 0)))
                .add("unpack_limit", call -> {
                    int limit = (int) call.integer(2);
                    return MessagePackReader.read(call, limit, (int) call.integer(3, 0));
                })
                .add("_NAME", "cmsgpack")
                .add("_VERSION", "lua-cmsgpack 0.4.0")
                .add("_COPYRIGHT", "Copyright (C) 2012, Salvatore Sanfilippo")
                .add("_DESCRIPTION", "MessagePack C implementation for Lua");
    }

    private static LuaValue[] pack(Call call) {
        if (call.count() == 0) {
            throw call.badArgument(0, "MessagePack pack needs input.");
        }
        MessagePackLibrary writer = new MessagePackLibrary(call);
        for (int i = 1; i <= call.count(); i++) {
            writer.add(call.get(i), 0);
        }
        return Call.results(writer.out.string());
    }

    private void add(LuaValue value, int level) {
        switch (value) {
            case LuaString text -> add(text);
            case LuaBoolean truth -> out.add(truth.isTrue() ? 0xC3 : 0xC2);
            case LuaNumber number -> add(number.value());
            case LuaTable table when level < MAX_LEVELS -> add(table, level);
            default -> out.add(NIL);
        }
    }

    /// Writes a type byte followed by a big-endian integer of the given width.
    private void add(int type, long number, int bytes) {
        out.add(type);
        for (int i = bytes - 1; i >= 0; i--) {
            out.add((int) (number >> (i * 8)));
        }
    }

    private void add(LuaString text) {
        int length = text.length();
        if (length < 32) {
            out.add(0xA0 | length);
        } else if (length <= 0xFF) {
            add(0xD9, length, 1);
        } else if (length <= 0xFFFF) {
            add(0xDA, length, 2);
        } else {
            add(0xDB, length, 4);
        }
        out.add(text);
    }

    private void add(double number) {
        long whole = LuaNumber.asLong(number);
        if (whole == number && !Double.isInfinite(number)) {
            add(whole);
        } else if ((float) number == number) {
            add(0xCA, Float.floatToRawIntBits((float) number), 4);
        } else {
            add(0xCB, Double.doubleToRawLongBits(number), 8);
        }
    }

    private void add(long whole) {
        if (whole >= -32 && whole <= 127) {
            out.add((int) whole);
        } else if (whole >= 0) {
            if (whole <= 0xFF) {
                add(0xCC, whole, 1);
            } else if (whole <= 0xFFFF) {
                add(0xCD, whole, 2);
            } else if (whole <= 0xFFFFFFFFL) {
                add(0xCE, whole, 4);
            } else {
                add(0xCF, whole, 8);
            }
        } else if (whole >= Byte.MIN_VALUE) {
            add(0xD0, whole, 1);
        } else if (whole >= Short.MIN_VALUE) {
            add(0xD1, whole, 2);
        } else if (whole >= Integer.MIN_VALUE) {
            add(0xD2, whole, 4);
        } else {
            add(0xD3, whole, 8);
        }
    }

    private void add(LuaTable table, int level) {
        int elements = 0;
        double largest = 0;
        boolean hasOnlyIndexes = true;
        for (int slot = table.occupied(0); slot >= 0; slot = table.occupied(slot + 1)) {
            elements++;
            if (table.keyAt(slot) instanceof LuaNumber key && key.value() >= 1 && key.value() == key.asLong()) {
                largest = Math.max(largest, key.value());
            } else {
                hasOnlyIndexes = false;
            }
        }
        if (hasOnlyIndexes && largest == elements) {
            header(elements, 0x90, 0xDC);
            for (int i = 1; i <= elements; i++) {
                add(table.get(i), level + 1);
            }
            return;
        }
        header(elements, 0x80, 0xDE);
        for (int slot = table.occupied(0); slot >= 0; slot = table.occupied(slot + 1)) {
            add(table.keyAt(slot), level + 1);
            add(table.valueAt(slot), level + 1);
        }
    }

    private void header(int elements, int shortType, int longType) {
        if (elements < 16) {
            out.add(shortType | elements);
        } else if (elements <= 0xFFFF) {
            add(longType, elements, 2);
        } else {
            add(longType + 1, elements, 4);
        }
    }
}
