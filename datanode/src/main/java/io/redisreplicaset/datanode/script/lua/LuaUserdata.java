package io.redisreplicaset.datanode.script.lua;

/// Lua userdata: an opaque value that scripts can only pass around and compare.
public final class LuaUserdata extends LuaValue {
    /// `cjson.null`, which represents JSON's null.
    public static final LuaUserdata NULL = new LuaUserdata();

    private LuaUserdata() {}

    @Override
    public String typeName() {
        return "userdata";
    }
}
