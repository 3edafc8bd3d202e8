package io.redisreplicaset.datanode.script.lua;

/// A Lua boolean.
public final class LuaBoolean extends LuaValue {
    public static final LuaBoolean FALSE = new LuaBoolean();
    public static final LuaBoolean TRUE = new LuaBoolean();

    private LuaBoolean() {}

    public static LuaBoolean of(boolean value) {
        return value ? TRUE : FALSE;
    }

    @Override
    public String typeName() {
        return "boolean";
    }
}
