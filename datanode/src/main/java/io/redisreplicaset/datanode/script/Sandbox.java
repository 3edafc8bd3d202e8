package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.library.StandardLibraries;
import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import io.redisreplicaset.datanode.script.lua.Meter;
import io.redisreplicaset.datanode.script.lua.NativeFunction;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// The Lua VM with its libraries installed. All scripts share it, so it is read-only: a change by one script would
/// affect all others.
final class Sandbox {
    private final LuaVm machine;
    private final RedisLibrary redis;

    /// @param watch polled periodically while a script runs
    /// @param replies receives the reply of each command that a script calls
    Sandbox(Meter.Watch watch, ScriptLog log, RespWriter replies) {
        machine = new LuaVm(new Meter(watch));
        StandardLibraries.install(machine);
        redis = new RedisLibrary(machine, log, replies);
    }

    LuaVm machine() {
        return machine;
    }

    RedisLibrary redis() {
        return redis;
    }

    // ---- Making globals read-only, and rejecting undefined ones

    /// Makes the Lua table raise an error, instead of returning nil, when a script reads a key that does not exist.
    void guard(LuaTable table) {
        LuaTable guard = new LuaTable(machine.meter());
        guard.set("__index", new NativeFunction(Sandbox::missingVariable));
        table.metatable(guard);
    }

    private static LuaValue[] missingVariable(Call call) {
        LuaString name = Call.text(call.get(2));
        throw call.error("Script attempted to access nonexistent global variable '"
                + (name == null ? call.get(2).typeName() : name.excerpt()) + "'");
    }

    /// Makes the table, all nested tables and the string metatable read-only.
    void protect(LuaTable table) {
        protect(table, Collections.newSetFromMap(new IdentityHashMap<>()));
        LuaTable texts = machine.metatable(LuaString.EMPTY);
        if (texts != null) {
            texts.readOnly(true);
        }
    }

    private static void protect(LuaTable table, Set<LuaTable> done) {
        if (!done.add(table)) {
            return;
        }
        table.readOnly(true);
        LuaTable metatable = table.metatable();
        if (metatable != null) {
            protect(metatable, done);
        }
        for (int place = table.occupied(0); place >= 0; place = table.occupied(place + 1)) {
            if (table.valueAt(place) instanceof LuaTable inner) {
                protect(inner, done);
            }
        }
    }

    // ---- Running a script, and reporting its errors

    /// Runs a script or function and writes its result to `reply`.
    ///
    /// @param chunk the Lua chunk name for error messages
    /// @throws ScriptFailure if the code fails or is killed
    void run(ScriptCode code, String chunk, ScriptHost host, RespWriter reply, Supplier<LuaValue[]> call) {
        try {
            redis.begin(host);
            LuaValue[] results = call.get();
            new ReplyWriter(reply, redis.protocol(), host, machine.meter())
                    .write(results.length == 0 ? LuaNil.NIL : results[0]);
        } catch (ScriptKilledException killed) {
            throw new ScriptFailure(
                    killed.getMessage() + " script: " + code.name() + ", on " + chunk + ":" + machine.line() + ".");
        } catch (LuaError error) {
            String place = error.source().isEmpty() ? "" : ", on " + error.source() + ":" + error.line() + ".";
            throw new ScriptFailure(
                    text(error) + " script: " + code.name() + LuaString.decoded(place), isCounted(error));
        } finally {
            redis.end();
            machine.reset();
        }
    }

    LuaTable table(List<byte[]> values) {
        LuaTable table = LuaTable.forList(machine.meter(), values.size());
        int place = 1;
        for (byte[] value : values) {
            table.set(place++, new LuaString(value));
        }
        return table;
    }

    /// Returns the error reply for a Lua error. Redis errors are tables with an `err` field.
    static String text(LuaError error) {
        if (error.value() instanceof LuaTable table) {
            LuaString given = Call.text(table.get(RedisLibrary.ERROR_FIELD));
            return given == null ? "ERR unknown error" : LuaString.decoded(given.excerpt());
        }
        return "ERR " + LuaString.decoded(RedisLibrary.shown(error.value()));
    }

    private static boolean isCounted(LuaError error) {
        return error.value() instanceof LuaTable table
                && table.get(RedisLibrary.IS_COUNTED).isTrue();
    }
}
