package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaUserdata;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import io.redisreplicaset.datanode.script.lua.NativeFunction;
import io.redisreplicaset.datanode.script.lua.NumberText;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Lua's global functions, such as `pairs`, `pcall` and `tostring`.
final class BaseLibrary {
    /// The maximum number of values on the stack of one call, as in C Lua.
    private static final int MAX_RESULTS = 8000;

    private static final LuaString NAME_OF_METATABLE = LuaString.of("__metatable");
    private static final NativeFunction IPAIRS_NEXT = new NativeFunction(BaseLibrary::ipairsNext);
    private static final NativeFunction NEXT = new NativeFunction(BaseLibrary::next);

    private BaseLibrary() {}

    static void install(LuaVm machine) {
        Library.global(machine)
                .add("_G", machine.globals())
                .add("_VERSION", "Lua 5.1")
                .add("assert", BaseLibrary::assertion)
                .add("collectgarbage", BaseLibrary::collectGarbage)
                .add("error", BaseLibrary::error)
                .add("gcinfo", call -> Call.result(usedKilobytes()))
                .add("getmetatable", BaseLibrary::getMetatable)
                .add("ipairs", call -> Call.results(IPAIRS_NEXT, call.table(1), LuaNumber.of(0)))
                .add("next", NEXT)
                .add("pairs", call -> Call.results(NEXT, call.table(1), LuaNil.NIL))
                .add("pcall", NativeFunction.guard())
                .add("rawequal", call -> Call.result(LuaValue.areEqual(call.any(1), call.any(2))))
                .add("rawget", call -> Call.results(call.table(1).get(call.any(2))))
                .add("rawset", BaseLibrary::rawSet)
                .add("select", BaseLibrary::select)
                .add("setmetatable", BaseLibrary::setMetatable)
                .add("tonumber", BaseLibrary::toNumber)
                .add("tostring", call -> Call.results(toString(call, call.any(1))))
                .add("type", call -> Call.result(call.any(1).typeName()))
                .add("unpack", BaseLibrary::unpack)
                .add("xpcall", NativeFunction.guardWithHandler());
    }

    // ---- Raising errors: assert and error

    private static LuaValue[] assertion(Call call) {
        if (call.any(1).isTrue()) {
            return all(call, 1);
        }
        throw call.isAbsent(2) ? call.error("assertion failed!") : call.error(call.string(2));
    }

    private static LuaValue[] all(Call call, int from) {
        LuaValue[] values = new LuaValue[Math.max(0, call.count() - from + 1)];
        for (int i = 0; i < values.length; i++) {
            values[i] = call.get(from + i);
        }
        return values;
    }

    private static LuaValue[] error(Call call) {
        long level = call.integer(2, 1);
        LuaString text = Call.text(call.get(1));
        if (text == null || level <= 0) {
            throw new LuaError(call.get(1));
        }
        String place = call.machine().location((int) Math.min(level, Integer.MAX_VALUE));
        throw new LuaError(text.withPrefix(place, call.meter()));
    }

    // ---- Reporting memory use, and collectgarbage

    /// Returns a constant: scripts expect a number, but the process's real memory usage is not exposed to them.
    private static double usedKilobytes() {
        return 64;
    }

    private static LuaValue[] collectGarbage(Call call) {
        String option = call.isAbsent(1) ? "collect" : call.string(1).excerpt();
        return switch (option) {
            case "count" -> Call.result(usedKilobytes());
            case "step" -> Call.result(false);
            case "setpause", "setstepmul" -> Call.result(200);
            case "collect", "stop", "restart" -> Call.result(0);
            default -> throw call.badArgument(1, "invalid option '" + option + "'");
        };
    }

    // ---- Table iteration, metatables and raw access

    private static LuaValue[] next(Call call) {
        return call.table(1).next(call.get(2));
    }

    private static LuaValue[] ipairsNext(Call call) {
        int place = (int) call.integer(2) + 1;
        LuaValue value = call.table(1).get(place);
        return value.isNil() ? Call.results(LuaNil.NIL) : Call.results(LuaNumber.of(place), value);
    }

    private static LuaValue[] getMetatable(Call call) {
        LuaTable metatable = call.machine().metatable(call.any(1));
        if (metatable == null) {
            return Call.results(LuaNil.NIL);
        }
        LuaValue shown = metatable.get(NAME_OF_METATABLE);
        return Call.results(shown.isNil() ? metatable : shown);
    }

    private static LuaValue[] setMetatable(Call call) {
        LuaTable table = call.table(1);
        if (!(call.get(2) instanceof LuaTable) && (call.count() < 2 || !call.isAbsent(2))) {
            throw call.badArgument(2, "nil or table expected");
        }
        LuaTable before = table.metatable();
        if (before != null && !before.get(NAME_OF_METATABLE).isNil()) {
            throw call.error("cannot change a protected metatable");
        }
        table.metatable(call.get(2) instanceof LuaTable metatable ? metatable : null);
        return Call.results(table);
    }

    private static LuaValue[] rawSet(Call call) {
        LuaTable table = call.table(1);
        table.set(call.any(2), call.any(3));
        return Call.results(table);
    }

    // ---- Handling multiple values: select and unpack

    private static LuaValue[] select(Call call) {
        if (call.get(1) instanceof LuaString sign && sign.length() > 0 && sign.at(0) == '#') {
            return Call.result(call.count() - 1);
        }
        int index = (int) call.integer(1);
        int from = index < 0 ? call.count() + index + 1 : index + 1;
        if (index == 0 || from < 2) {
            throw call.badArgument(1, "index out of range");
        }
        return from > call.count() ? Call.nothing() : all(call, from);
    }

    private static LuaValue[] unpack(Call call) {
        LuaTable table = call.table(1);
        long from = (int) call.integer(2, 1);
        long to = (int) call.integer(3, table.length());
        if (from > to) {
            return Call.nothing();
        }
        if (to - from + 1 + call.count() > MAX_RESULTS) {
            throw call.error("too many results to unpack");
        }
        LuaValue[] values = new LuaValue[(int) (to - from + 1)];
        call.meter().charge(4L * values.length);
        for (int i = 0; i < values.length; i++) {
            values[i] = table.get((int) (from + i));
        }
        return values;
    }

    // ---- Converting values: tonumber and tostring

    private static LuaValue[] toNumber(Call call) {
        long base = call.integer(2, 10);
        if (base == 10) {
            LuaNumber number = switch (call.any(1)) {
                case LuaNumber known -> known;
                case LuaString text -> NumberText.parse(text);
                default -> null;
            };
            return Call.results(number == null ? LuaNil.NIL : number);
        }
        LuaString text = call.string(1);
        if (base < 2 || base > 36) {
            throw call.badArgument(2, "base out of range");
        }
        call.meter().charge(3L * text.length()); // the next line copies the text three times
        Double number = digits(text.beforeNul().strip().toLowerCase(Locale.ROOT), (int) base);
        return Call.results(number == null ? LuaNil.NIL : LuaNumber.of(number));
    }

    /// Parses an integer like C's `strtoul`, so a negative one wraps around to a very large value.
    private static @Nullable Double digits(String word, int base) {
        boolean isNegative = word.startsWith("-");
        String digits = isNegative || word.startsWith("+") ? word.substring(1) : word;
        if (base == 16 && digits.startsWith("0x")) {
            digits = digits.substring(2);
        }
        double number = 0;
        for (int i = 0; i < digits.length(); i++) {
            char c = digits.charAt(i);
            int digit = Character.digit(c, base);
            if (digit < 0 || c > 'z') {
                return null;
            }
            number = number * base + digit;
        }
        if (digits.isEmpty()) {
            return null;
        }
        double limited = Math.min(number, 0x1p64);
        return isNegative && limited > 0 && number < 0x1p64 ? 0x1p64 - number : limited;
    }

    private static LuaValue toString(Call call, LuaValue value) {
        LuaTable metatable = call.machine().metatable(value);
        LuaValue handler = metatable == null ? LuaNil.NIL : metatable.get("__tostring");
        if (!handler.isNil()) {
            LuaValue[] results = call.machine().call(handler, value);
            return results.length == 0 ? LuaNil.NIL : results[0];
        }
        return switch (value) {
            case LuaString text -> text;
            case LuaNumber number -> NumberText.string(number);
            case LuaBoolean truth -> LuaString.of(truth.isTrue() ? "true" : "false");
            case LuaNil _ -> LuaString.of("nil");
            case LuaUserdata _ -> LuaString.of("userdata: (nil)");
            // The identity hash distinguishes values without leaking an address.
            default ->
                LuaString.of(value.typeName() + ": 0x"
                        + String.format("%014x", 0xFFFFFFFFL & System.identityHashCode(value)));
        };
    }
}
