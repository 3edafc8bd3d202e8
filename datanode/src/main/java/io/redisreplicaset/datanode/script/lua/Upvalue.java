package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Frame.Running;
import org.jspecify.annotations.Nullable;

/// A variable captured by closures. While open, it refers to a register in the declaring frame. When its block ends, it
/// is closed and gets its own storage.
final class Upvalue {
    /// The declaring frame, or null once closed.
    private @Nullable Running frame;

    private final int index;
    private LuaValue closed = LuaNil.NIL;

    Upvalue(Running frame, int index) {
        this.frame = frame;
        this.index = index;
    }

    LuaValue get() {
        return frame == null ? closed : frame.value(index);
    }

    void set(LuaValue value) {
        if (frame == null) {
            closed = value;
        } else {
            frame.set(index, value);
        }
    }

    void close() {
        closed = get();
        frame = null;
    }
}
