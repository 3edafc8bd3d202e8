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

    /// Always true, because a function is treated like an EVAL script that declares its flags in a `#!lua` line.
    /// With no flags it may run any command, so it starts only if writes are allowed and memory is available.
    @Override
    public boolean isDeclared() {
        return true;
    }
}
