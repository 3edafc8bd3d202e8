package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.library.Library;
import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.CompiledChunk;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.LuaVm;
import io.redisreplicaset.datanode.script.lua.Meter;
import io.redisreplicaset.datanode.script.lua.Prototype;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Loads function libraries and calls their functions, one at a time.
///
/// Libraries share no mutable state: each keeps its state in local variables. The globals table is empty, and its
/// `__index` depends on the phase:
///
/// ```
///   loading a library     only `redis`, with register_function but no data access
///   running a function    the same globals as scripts, without KEYS and ARGV
/// ```
public final class FunctionEngine {
    private static final String CHUNK = "@user_function";
    private static final String INDEX = "__index";

    private final Sandbox sandbox;
    private final LuaVm machine;
    private final LuaTable globalsMetatable;
    private final LuaTable runtimeGlobals;
    private final LuaTable loadTimeGlobals;
    private final long ownBytes;

    /// The functions of the library being loaded, by lower-case name; null at other times.
    private @Nullable Map<String, LibraryFunction> registered;

    /// @param watch polled periodically while a library loads or a function runs
    /// @param replies receives the reply of each command that a function calls
    public FunctionEngine(Meter.Watch watch, ScriptLog log, RespWriter replies) {
        sandbox = new Sandbox(watch, log, replies);
        machine = sandbox.machine();
        runtimeGlobals = new LuaTable(machine.meter());
        moveGlobals();
        sandbox.guard(runtimeGlobals);

        loadTimeGlobals = Library.nameless(machine)
                .add("redis", loadTimeApi("redis", log))
                .add(RedisLibrary.VALKEY_NAME, loadTimeApi(RedisLibrary.VALKEY_NAME, log))
                .table();
        sandbox.guard(loadTimeGlobals);
        globalsMetatable = new LuaTable(machine.meter());
        globalsMetatable.set(INDEX, runtimeGlobals);
        machine.globals().metatable(globalsMetatable);
        sandbox.protect(machine.globals());
        sandbox.protect(loadTimeGlobals);
        ownBytes = machine.meter().charged();
    }

    private LuaTable loadTimeApi(String name, ScriptLog log) {
        Registration registration = new Registration(name + ".register_function");
        Library api = Library.nameless(machine).add("register_function", call -> register(call, registration));
        RedisLibrary.addLoadTimeApi(api, log);
        sandbox.guard(api.table());
        return api.table();
    }

    private void moveGlobals() {
        LuaTable globals = machine.globals();
        for (int slot = globals.occupied(0); slot >= 0; slot = globals.occupied(slot + 1)) {
            LuaValue name = globals.keyAt(slot);
            runtimeGlobals.set(name, globals.valueAt(slot));
            globals.set(name, LuaNil.NIL);
        }
        runtimeGlobals.set("_G", runtimeGlobals);
    }

    private void switchGlobals(LuaTable to) {
        globalsMetatable.readOnly(false);
        globalsMetatable.set(INDEX, to);
        globalsMetatable.readOnly(true);
    }

    /// The engine's own heap usage in bytes, excluding libraries.
    public long ownBytes() {
        return ownBytes;
    }

    // ---- Compiling a library, and registering its functions

    /// Loads a library and adds it to `libraries`.
    ///
    /// @param replaces whether to replace a library of the same name instead of failing
    /// @return the library's name
    /// @throws ScriptFailure if the source is invalid or a name is in use; `libraries` is then unchanged
    public String load(byte[] source, FunctionLibraries libraries, boolean replaces) {
        LibraryShebang shebang = LibraryShebang.of(source);
        String name = shebang.name();
        if (!replaces && libraries.contains(name)) {
            throw new ScriptFailure("ERR Library '" + name + "' already exists");
        }
        CompiledChunk compiled = compile(shebang.body());
        long takenBefore = machine.meter().charged();
        List<LibraryFunction> functions = registeredBy(compiled.body());
        if (functions.isEmpty()) {
            throw new ScriptFailure("ERR No functions registered");
        }
        // Count everything allocated during loading: the library's local variables may still reference it.
        long bytes = source.length + compiled.bytes() + machine.meter().charged() - takenBefore;
        libraries.add(List.of(new FunctionLibrary(name, new LuaString(source), functions, bytes)), replaces);
        return name;
    }

    private CompiledChunk compile(byte[] body) {
        try {
            return CompiledChunk.of(body, CHUNK, machine.meter());
        } catch (LuaError refused) {
            throw new ScriptFailure("ERR Error compiling function: " + refused.getMessage());
        }
    }

    private List<LibraryFunction> registeredBy(Prototype body) {
        Map<String, LibraryFunction> functions = new LinkedHashMap<>();
        registered = functions;
        switchGlobals(loadTimeGlobals);
        try {
            machine.run(body);
            return List.copyOf(functions.values());
        } catch (ScriptKilledException _) {
            throw notRegistered("ERR FUNCTION LOAD timeout");
        } catch (LuaError error) {
            throw notRegistered(Sandbox.text(error));
        } finally {
            registered = null;
            switchGlobals(runtimeGlobals);
            machine.reset();
        }
    }

    private static ScriptFailure notRegistered(String why) {
        return new ScriptFailure("ERR Error registering functions: " + why);
    }

    private LuaValue[] register(Call call, Registration registration) {
        Map<String, LibraryFunction> functions = registered;
        if (functions == null) {
            throw RedisLibrary.raised(call, "ERR redis.register_function can only be called on FUNCTION LOAD command");
        }
        try {
            registration.register(call, functions);
            return Call.nothing();
        } catch (ScriptFailure refused) {
            throw RedisLibrary.raised(call, refused.text());
        }
    }

    // ---- Calling a registered function

    /// Calls a function and writes its result to `reply`.
    ///
    /// @throws ScriptFailure if the function fails or is killed
    public void call(
            LibraryFunction function, List<byte[]> keys, List<byte[]> arguments, ScriptHost host, RespWriter reply) {
        sandbox.run(
                function,
                CHUNK,
                host,
                reply,
                () -> machine.call(function.body(), sandbox.table(keys), sandbox.table(arguments)));
    }
}
