package io.redisreplicaset.datanode.script.lua;

/// A Lua function together with its upvalues, the outer variables that it captures.
public final class Closure extends LuaFunction {
    private static final Upvalue[] NONE = {};

    final Prototype prototype;
    final Upvalue[] upvalues;

    Closure(Prototype prototype, Upvalue[] upvalues) {
        this.prototype = prototype;
        this.upvalues = upvalues;
    }

    /// Wraps a top-level script, which has no upvalues.
    public Closure(Prototype script) {
        this(script, NONE);
    }
}
