package io.redisreplicaset.datanode.script.lua;

/// Lua's `nil`.
public final class LuaNil extends LuaValue {
    public static final LuaNil NIL = new LuaNil();

    private LuaNil() {}

    @Override
    public String typeName() {
        return "nil";
    }
}
