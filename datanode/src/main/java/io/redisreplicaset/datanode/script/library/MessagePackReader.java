package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Implements `cmsgpack.unpack`, `unpack_one` and `unpack_limit`.
final class MessagePackReader {
    /// The nesting limit, which bounds the reader's recursion.
    private static final int MAX_LEVELS = 1000;

    /// The maximum number of values on the stack of one call, as in C Lua.
    private static final int MAX_RESULTS = 8000;

    private final Call call;
    private final byte[] data;
    private int at;
    private int levels;

    private MessagePackReader(Call call, byte[] data, int from) {
        this.call = call;
        this.data = data;
        this.at = from;
    }

    /// Decodes MessagePack values from the call's first argument, starting at offset `from`.
    ///
    /// @param limit the maximum number of values; 0 reads all, and omits the next offset from the results
    static LuaValue[] read(Call call, int limit, int from) {
        byte[] data = call.string(1).bytes();
        if (from < 0 || limit < 0) {
            throw call.error("Invalid request to unpack with offset of " + from + " and limit of " + data.length + ".");
        }
        if (from > data.length) {
            throw call.error("Start offset " + from + " greater than input length " + data.length + ".");
        }
        MessagePackReader reader = new MessagePackReader(call, data, from);
        List<LuaValue> values = new ArrayList<>();
        while (reader.at < data.length && (limit == 0 || values.size() < limit)) {
            if (values.size() >= MAX_RESULTS) {
                throw call.error("stack overflow (in function mp_unpack_full)");
            }
            values.add(reader.value());
        }
        if (limit > 0) {
            values.addFirst(LuaNumber.of(reader.at == data.length ? -1 : reader.at));
        }
        return values.toArray(LuaValue[]::new);
    }

    /// Reads an unsigned big-endian integer.
    private long number(int bytes) {
        require(bytes);
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            number = number << 8 | (data[at++] & 0xFF);
        }
        return number;
    }

    private void require(long bytes) {
        if (data.length - at < bytes) {
            throw call.error("Missing bytes in input.");
        }
    }

    private static LuaNumber ofInteger(long number) {
        return LuaNumber.of((double) number);
    }

    private LuaValue value() {
        call.meter().step();
        int type = (int) number(1);
        if (type < 0x80) {
            return ofInteger(type);
        }
        if (type >= 0xE0) {
            return ofInteger((byte) type);
        }
        if (type < 0x90) {
            return map(type & 15);
        }
        if (type < 0xA0) {
            return array(type & 15);
        }
        if (type < 0xC0) {
            return text(type & 31);
        }
        return switch (type) {
            case 0xC0 -> LuaNil.NIL;
            case 0xC2 -> LuaBoolean.FALSE;
            case 0xC3 -> LuaBoolean.TRUE;
            case 0xCA -> LuaNumber.of(Float.intBitsToFloat((int) number(4)));
            case 0xCB -> LuaNumber.of(Double.longBitsToDouble(number(8)));
            case 0xCC -> ofInteger(number(1));
            case 0xCD -> ofInteger(number(2));
            case 0xCE -> ofInteger(number(4));
            case 0xCF -> unsigned(number(8));
            case 0xD0 -> ofInteger((byte) number(1));
            case 0xD1 -> ofInteger((short) number(2));
            case 0xD2 -> ofInteger(number(4) << 32 >> 32);
            case 0xD3 -> ofInteger(number(8));
            case 0xD9 -> text(number(1));
            case 0xDA -> text(number(2));
            case 0xDB -> text(number(4));
            case 0xDC -> array(number(2));
            case 0xDD -> array(number(4));
            case 0xDE -> map(number(2));
            case 0xDF -> map(number(4));
            default -> throw call.error("Bad data format in input.");
        };
    }

    private static LuaNumber unsigned(long number) {
        return LuaNumber.of(number >= 0 ? number : number + 0x1p64);
    }

    private LuaString text(long length) {
        require(length);
        call.meter().charge(length);
        at += (int) length;
        return new LuaString(Arrays.copyOfRange(data, at - (int) length, at));
    }

    private void descend() {
        if (++levels > MAX_LEVELS) {
            throw call.error("stack overflow (in function mp_decode_to_lua_type)");
        }
    }

    private LuaTable array(long length) {
        descend();
        LuaTable table = new LuaTable(call.meter());
        for (int i = 1; i <= length; i++) {
            table.set(i, value());
        }
        levels--;
        return table;
    }

    private LuaTable map(long length) {
        descend();
        LuaTable table = new LuaTable(call.meter());
        for (long i = 0; i < length; i++) {
            LuaValue key = value();
            table.set(key, value());
        }
        levels--;
        return table;
    }
}
