package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.Prototype;
import java.util.Set;

/// A compiled EVAL script.
///
/// @param digest the SHA-1 of the source, as 40 hex digits
/// @param bodyBytes the estimated heap of `body`
/// @param isDeclared whether it has a shebang line, which declares its flags
public record Script(
        String digest, Prototype body, long bodyBytes, LuaString source, boolean isDeclared, Set<ScriptFlag> flags)
        implements ScriptCode {
    public Script {
        flags = Set.copyOf(flags);
    }

    @Override
    public String name() {
        return digest;
    }
}
