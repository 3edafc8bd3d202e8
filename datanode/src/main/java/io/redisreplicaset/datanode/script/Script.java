package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.Prototype;
import java.util.Set;

/// A compiled EVAL script.
///
/// @param digest the SHA-1 of the source, as 40 hex digits
/// @param isDeclared whether it has a shebang line, which declares its flags
public record Script(String digest, Prototype body, LuaString source, boolean isDeclared, Set<ScriptFlag> flags)
        implements ScriptCode {
    /// The estimated heap bytes of a cached script per byte of source.
    private static final int BYTES_PER_SOURCE_BYTE = 24;

    private static final int BYTES_PER_SCRIPT = 1024;

    public Script {
        flags = Set.copyOf(flags);
    }

    @Override
    public String name() {
        return digest;
    }

    /// Estimates a compiled script's heap usage in bytes.
    static long keptBytes(int sourceBytes) {
        return BYTES_PER_SCRIPT + (long) sourceBytes * BYTES_PER_SOURCE_BYTE;
    }
}
