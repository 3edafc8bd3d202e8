package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaUserdata;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import java.util.List;

/// The Lua `cjson` library. Its settings persist across scripts, as in Redis.
final class JsonLibrary {
    private static final int MAX_DIGITS = 14;
    private static final List<String> OFF_ON = List.of("off", "on");
    private static final List<String> OFF_ON_NULL = List.of("off", "on", "null");

    /// The value of cjson's `encode_invalid_numbers` setting with which encoding NaN or infinity is an error.
    static final int REFUSED = 0;
    static final int AS_NULL = 2;

    int maxWriteLevels = 1000;
    int maxReadLevels = 1000;
    int digits = MAX_DIGITS;
    int invalidNumbers = REFUSED;
    boolean decodesInvalidNumbers = true;
    boolean convertsSparseArrays;
    int sparseRatio = 2;
    int sparseLength = 10;
    private boolean keepsBuffer = true;

    private JsonLibrary() {}

    static void install(LuaVm machine) {
        machine.globals().set("cjson", create(machine));
    }

    private static LuaTable create(LuaVm machine) {
        JsonLibrary own = new JsonLibrary();
        return Library.nameless(machine)
                .add("encode", own::encode)
                .add("decode", own::decode)
                .add("encode_sparse_array", own::sparseArrays)
                .add("encode_max_depth", call -> {
                    own.maxWriteLevels = number(call, 1, own.maxWriteLevels, 1, Integer.MAX_VALUE);
                    return Call.result(own.maxWriteLevels);
                })
                .add("decode_max_depth", call -> {
                    own.maxReadLevels = number(call, 1, own.maxReadLevels, 1, Integer.MAX_VALUE);
                    return Call.result(own.maxReadLevels);
                })
                .add("encode_number_precision", call -> {
                    own.digits = number(call, 1, own.digits, 1, MAX_DIGITS);
                    return Call.result(own.digits);
                })
                .add("encode_keep_buffer", call -> {
                    own.keepsBuffer = choice(call, own.keepsBuffer ? 1 : 0, OFF_ON, 1) == 1;
                    return Call.result(own.keepsBuffer);
                })
                .add("encode_invalid_numbers", call -> {
                    own.invalidNumbers = choice(call, own.invalidNumbers, OFF_ON_NULL, 1);
                    return own.invalidNumbers == AS_NULL ? Call.result("null") : Call.result(own.invalidNumbers == 1);
                })
                .add("decode_invalid_numbers", call -> {
                    own.decodesInvalidNumbers = choice(call, own.decodesInvalidNumbers ? 1 : 0, OFF_ON, 1) == 1;
                    return Call.result(own.decodesInvalidNumbers);
                })
                .add("new", call -> Call.results(create(call.machine())))
                .add("null", LuaUserdata.NULL)
                .add("_NAME", "cjson")
                .add("_VERSION", "2.1.0")
                .table();
    }

    private LuaValue[] encode(Call call) {
        requireOne(call);
        return Call.results(new JsonWriter(call, this).write(call.get(1)));
    }

    private LuaValue[] decode(Call call) {
        requireOne(call);
        return Call.results(new JsonReader(call, this, call.string(1)).read());
    }

    private static void requireOne(Call call) {
        if (call.count() != 1) {
            throw call.badArgument(1, "expected 1 argument");
        }
    }

    // ---- Reading and changing the cjson settings

    private LuaValue[] sparseArrays(Call call) {
        requireAtMost(call, 3);
        convertsSparseArrays = choice(call, convertsSparseArrays ? 1 : 0, OFF_ON, 3) == 1;
        sparseRatio = number(call, 2, sparseRatio, 0, Integer.MAX_VALUE);
        sparseLength = number(call, 3, sparseLength, 0, Integer.MAX_VALUE);
        return Call.results(LuaBoolean.of(convertsSparseArrays), LuaNumber.of(sparseRatio), LuaNumber.of(sparseLength));
    }

    private static void requireAtMost(Call call, int arguments) {
        if (call.count() > arguments) {
            throw call.badArgument(arguments + 1, "found too many arguments");
        }
    }

    private static int number(Call call, int index, int present, int min, int max) {
        if (index == 1) {
            requireAtMost(call, 1);
        }
        if (call.isAbsent(index)) {
            return present;
        }
        long wanted = call.integer(index);
        if (wanted < min || wanted > max) {
            throw call.badArgument(index, "expected integer between " + min + " and " + max);
        }
        return (int) wanted;
    }

    private static int choice(Call call, int present, List<String> options, int arguments) {
        requireAtMost(call, arguments);
        if (call.isAbsent(1)) {
            return present;
        }
        if (call.get(1) instanceof LuaBoolean truth) {
            return truth.isTrue() ? 1 : 0;
        }
        String wanted = call.string(1).excerpt();
        int index = options.indexOf(wanted);
        if (index < 0) {
            throw call.badArgument(1, "invalid option '" + wanted + "'");
        }
        return index;
    }
}
