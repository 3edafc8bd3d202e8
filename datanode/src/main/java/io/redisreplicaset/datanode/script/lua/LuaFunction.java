package io.redisreplicaset.datanode.script.lua;

/// A callable value: a Lua closure or a native function.
public abstract sealed class LuaFunction extends LuaValue permits Closure, NativeFunction {
    @Override
    public final String typeName() {
        return "function";
    }
}
