package io.redisreplicaset.datanode.script.lua;

import org.jspecify.annotations.Nullable;

/// A Lua coroutine, with its own call stack.
public final class LuaCoroutine extends LuaValue {
    /// The top call frame, or null if the coroutine has not started or has finished.
    @Nullable
    Frame top;

    /// The coroutine that resumed this one, or null while this one is not active.
    @Nullable
    LuaCoroutine resumer;

    /// The number of nested resumes that lead to this coroutine.
    int depth;

    /// The function to call on the first resume; null once it has started.
    @Nullable
    LuaFunction body;

    /// Whether `coroutine.wrap` created it, in which case its errors propagate to the resumer.
    boolean isWrapped;

    private LuaCoroutine(@Nullable LuaFunction body) {
        this.body = body;
    }

    public LuaCoroutine(LuaFunction body, boolean isWrapped) {
        this(body);
        this.isWrapped = isWrapped;
    }

    /// Creates the main coroutine, in which the script itself runs.
    static LuaCoroutine first() {
        return new LuaCoroutine(null);
    }

    boolean isDead() {
        return body == null && top == null;
    }

    /// Implements `coroutine.status`.
    ///
    /// @param running the currently running coroutine
    public String status(LuaCoroutine running) {
        if (this == running) {
            return "running";
        }
        if (isDead()) {
            return "dead";
        }
        return resumer == null ? "suspended" : "normal";
    }

    @Override
    public String typeName() {
        return "thread";
    }
}
