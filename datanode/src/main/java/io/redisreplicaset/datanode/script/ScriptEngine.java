package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.lua.CompiledChunk;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import io.redisreplicaset.datanode.script.lua.Meter;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Compiles and runs EVAL scripts, one at a time.
public final class ScriptEngine {
    private static final String CHUNK = "@user_script";
    private static final LuaString KEYS = LuaString.of("KEYS");
    private static final LuaString ARGV = LuaString.of("ARGV");

    private final Sandbox sandbox;
    private final LuaVm machine;
    private final long ownBytes;

    /// The placeholder for KEYS and ARGV between scripts, preallocated so that clearing them needs no memory.
    private final LuaTable emptyTable;

    /// @param watch polled periodically while a script runs
    /// @param replies receives the reply of each command that a script calls
    public ScriptEngine(Meter.Watch watch, ScriptLog log, RespWriter replies) {
        sandbox = new Sandbox(watch, log, replies);
        machine = sandbox.machine();
        sandbox.redis().addForEval(machine);
        emptyTable = new LuaTable(machine.meter());
        machine.globals().set(KEYS, emptyTable);
        machine.globals().set(ARGV, emptyTable);
        sandbox.guard(machine.globals());
        sandbox.protect(machine.globals());
        ownBytes = machine.meter().charged();
    }

    /// The engine's own heap usage in bytes, excluding scripts.
    public long ownBytes() {
        return ownBytes;
    }

    /// The name of a script: the SHA-1 of its text in 40 hex digits.
    public static String digest(byte[] source) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(source));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// Returns the flags in the script's shebang, or null if the shebang is missing or invalid.
    public static @Nullable Set<ScriptFlag> declared(byte[] source) {
        try {
            Shebang shebang = Shebang.of(source);
            return shebang.isPresent() ? shebang.flags() : null;
        } catch (ScriptFailure _) {
            return null;
        }
    }

    /// Compiles a script, and parses its shebang line, if any.
    ///
    /// @throws ScriptFailure if the source does not compile
    public Script read(byte[] source) {
        Shebang shebang = Shebang.of(source);
        try {
            CompiledChunk compiled = CompiledChunk.of(shebang.body(), CHUNK, machine.meter());
            return new Script(
                    digest(source),
                    compiled.body(),
                    compiled.bytes(),
                    new LuaString(source),
                    shebang.isPresent(),
                    shebang.flags());
        } catch (LuaError refused) {
            throw new ScriptFailure("ERR Error compiling script (new function): " + refused.getMessage());
        }
    }

    /// Runs a script and writes its result to `reply`.
    ///
    /// @throws ScriptFailure if the script fails or is killed
    public void run(Script script, List<byte[]> keys, List<byte[]> arguments, ScriptHost host, RespWriter reply) {
        try {
            sandbox.run(script, CHUNK, host, reply, () -> {
                setGlobal(KEYS, sandbox.table(keys));
                setGlobal(ARGV, sandbox.table(arguments));
                return machine.run(script.body());
            });
        } finally {
            setGlobal(KEYS, emptyTable);
            setGlobal(ARGV, emptyTable);
        }
    }

    private void setGlobal(LuaString name, LuaTable table) {
        machine.globals().readOnly(false);
        machine.globals().set(name, table);
        machine.globals().readOnly(true);
    }
}
