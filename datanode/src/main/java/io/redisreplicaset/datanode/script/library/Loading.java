package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.Closure;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaFunction;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import io.redisreplicaset.datanode.script.lua.Prototype;
import io.redisreplicaset.datanode.script.lua.SourceSize;

/// Implements `load` and `loadstring`. Accepts only source code, never precompiled bytecode.
final class Loading {
    private Loading() {}

    static void install(LuaVm machine) {
        Library.global(machine).add("load", Loading::load).add("loadstring", Loading::loadString);
    }

    private static LuaValue[] loadString(Call call) {
        LuaString source = call.string(1);
        return compile(call, source, (call.isAbsent(2) ? source : call.string(2)).excerpt());
    }

    private static LuaValue[] load(Call call) {
        LuaFunction reader = call.function(1);
        String chunk = call.isAbsent(2) ? "=(load)" : call.string(2).excerpt();
        LuaBuffer source = new LuaBuffer(call.meter());
        while (true) {
            LuaValue[] results = call.machine().call(reader);
            LuaValue part = results.length == 0 ? LuaNil.NIL : results[0];
            LuaString text = Call.text(part);
            if (part.isNil() || (text != null && text.length() == 0)) {
                return compile(call, source.string(), chunk);
            }
            if (text == null) {
                return Call.results(LuaNil.NIL, LuaString.of("reader function must return a string"));
            }
            source.add(text);
        }
    }

    private static LuaValue[] compile(Call call, LuaString source, String chunk) {
        call.meter().charge(chunk.length());
        SourceSize _ = SourceSize.charge(call.meter(), source.bytes());
        try {
            return Call.results(new Closure(Prototype.compile(source, chunk)));
        } catch (LuaError refused) {
            return Call.results(LuaNil.NIL, refused.value());
        }
    }
}
