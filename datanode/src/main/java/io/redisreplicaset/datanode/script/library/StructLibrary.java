package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The Lua `struct` library, which packs and unpacks C-style binary data.
final class StructLibrary {
    private static final int LONG_BYTES = 8;
    private static final int MAX_RESULTS = 8000;

    /// The heap overhead of each unpacked value.
    private static final int VALUE_BYTES = 40;

    private StructLibrary() {}

    static void install(LuaVm machine) {
        Library.named(machine, "struct")
                .add("pack", call -> pack(call.withNil()))
                .add("unpack", StructLibrary::unpack)
                .add("size", StructLibrary::size);
    }

    // ---- Encoding values: struct.pack

    private static LuaValue[] pack(Call call) {
        StructFormat format = new StructFormat(call);
        LuaBuffer out = new LuaBuffer(call.meter());
        int argument = 2;
        for (int option = format.next(); option != StructFormat.END; option = format.next()) {
            for (int i = format.padding(option, out.length()); i > 0; i--) {
                out.add(0);
            }
            switch (option) {
                case 'x' -> out.add(0);
                case 'f' -> add(out, format, Float.floatToRawIntBits((float) call.number(argument++)), Integer.BYTES);
                case 'd' -> add(out, format, Double.doubleToRawLongBits(call.number(argument++)), LONG_BYTES);
                case 'c', 's' -> {
                    LuaString text = call.string(argument++);
                    int length = format.size() == 0 ? text.length() : format.size();
                    if (text.length() < length) {
                        throw call.badArgument(argument, "string too short");
                    }
                    out.add(text.bytes(), 0, length);
                    if (option == 's') {
                        out.add(0);
                    }
                }
                default -> add(out, format, toInteger(call.number(argument++)), format.size());
            }
        }
        return Call.results(out.string());
    }

    /// Converts a double like a C cast to an unsigned 64-bit integer.
    private static long toInteger(double number) {
        return number >= 0x1p63 ? LuaNumber.asLong(number - 0x1p63) ^ Long.MIN_VALUE : LuaNumber.asLong(number);
    }

    private static void add(LuaBuffer out, StructFormat format, long number, int bytes) {
        for (int i = 0; i < bytes; i++) {
            int position = format.isBigEndian() ? bytes - 1 - i : i;
            out.add(position < LONG_BYTES ? (int) (number >>> (position * 8)) : 0);
        }
    }

    // ---- Decoding and measuring values: struct.unpack and struct.size

    private static LuaValue[] unpack(Call call) {
        StructFormat format = new StructFormat(call);
        byte[] data = call.string(2).bytes();
        long from = call.integer(3, 1);
        if (from <= 0) {
            throw call.badArgument(3, "offset must be 1 or greater");
        }
        int at = (int) Math.min(from - 1, Integer.MAX_VALUE / 2);
        List<LuaValue> values = new ArrayList<>();
        for (int option = format.next(); option != StructFormat.END; option = format.next()) {
            int size = format.size();
            at += format.padding(option, at);
            require(call, data, at, size);
            if (values.size() >= MAX_RESULTS) {
                throw call.error("stack overflow (too many results)");
            }
            switch (option) {
                case 'x' -> {}
                case 'f' ->
                    values.add(LuaNumber.of(Float.intBitsToFloat((int) number(data, at, size, format.isBigEndian()))));
                case 'd' ->
                    values.add(LuaNumber.of(Double.longBitsToDouble(number(data, at, size, format.isBigEndian()))));
                case 'c' -> {
                    if (size == 0) {
                        size = lastSize(call, values);
                        require(call, data, at, size);
                    }
                    values.add(part(call, data, at, at + size));
                }
                case 's' -> {
                    int end = at;
                    while (end < data.length && data[end] != 0) {
                        end++;
                    }
                    if (end == data.length) {
                        throw call.error("unfinished string in data");
                    }
                    values.add(part(call, data, at, end));
                    size = end + 1 - at;
                }
                default -> values.add(toInteger(data, at, option, format));
            }
            call.meter().charge(VALUE_BYTES);
            at += size;
        }
        values.add(LuaNumber.of(at + 1));
        return values.toArray(LuaValue[]::new);
    }

    private static void require(Call call, byte[] data, int at, int size) {
        if (size > data.length || at > data.length - size) {
            throw call.badArgument(2, "data string too short");
        }
    }

    /// Pops the previously unpacked value, which is the length for the option `c0`.
    private static int lastSize(Call call, List<LuaValue> values) {
        if (values.isEmpty() || !(values.getLast() instanceof LuaNumber size)) {
            throw call.error("format 'c0' needs a previous size");
        }
        values.removeLast();
        double bytes = size.value();
        return bytes >= 0 && bytes <= Integer.MAX_VALUE ? (int) bytes : Integer.MAX_VALUE;
    }

    private static long number(byte[] data, int from, int size, boolean isBigEndian) {
        long number = 0;
        for (int i = 0; i < size; i++) {
            number = number << 8 | (data[isBigEndian ? from + i : from + size - 1 - i] & 0xFF);
        }
        return number;
    }

    private static LuaNumber toInteger(byte[] data, int at, int option, StructFormat format) {
        int size = format.size();
        long number = number(data, at, size, format.isBigEndian());
        boolean isSigned = option >= 'a';
        if (!isSigned) {
            return LuaNumber.of(number >= 0 ? number : number + 0x1p64);
        }
        int unused = Math.max(0, Long.SIZE - size * 8);
        return LuaNumber.of((double) (number << unused >> unused));
    }

    private static LuaValue[] size(Call call) {
        StructFormat format = new StructFormat(call);
        int total = 0;
        for (int option = format.next(); option != StructFormat.END; option = format.next()) {
            if (option == 's' || (option == 'c' && format.size() == 0)) {
                throw call.badArgument(1, "option '" + (option == 's' ? "s" : "c0") + "' has no fixed size");
            }
            total += format.padding(option, total) + format.size();
        }
        return Call.result(total);
    }

    private static LuaString part(Call call, byte[] data, int from, int to) {
        call.meter().charge(to - from);
        return new LuaString(Arrays.copyOfRange(data, from, to));
    }
}
