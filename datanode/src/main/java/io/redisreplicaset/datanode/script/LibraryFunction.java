package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.script.lua.LuaFunction;
import io.redisreplicaset.datanode.script.lua.LuaString;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A function that FCALL can call.
///
/// @param description human-readable; null if the library gave none
public record LibraryFunction(String name, @Nullable LuaString description, Set<ScriptFlag> flags, LuaFunction body)
        implements ScriptCode {
    public LibraryFunction {
        flags = Set.copyOf(flags);
    }

    /// Always true: unlike an EVAL script without a shebang, a function has no legacy mode. With no flags it may
    /// run any command, but starts only if writes are allowed and memory is available.
    @Override
    public boolean isDeclared() {
        return true;
    }
}
