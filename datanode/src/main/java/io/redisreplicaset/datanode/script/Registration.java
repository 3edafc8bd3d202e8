package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaFunction;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.Meter;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Parses the positional or named arguments of `redis.register_function`.
final class Registration {

    /// The heap overhead per function, excluding its code.
    private static final int BYTES_PER_FUNCTION = 256;

    private final String calledAs;

    /// @param calledAs the name for error messages: `redis.register_function`, or Valkey's alias
    Registration(String calledAs) {
        this.calledAs = calledAs;
    }

    /// Registers the function that a `redis.register_function` call describes.
    ///
    /// @param functions the library's functions by lower-case name, to which the new one is added
    /// @throws ScriptFailure if the arguments are invalid
    void register(Call call, Map<String, LibraryFunction> functions) {
        LibraryFunction function = switch (call.count()) {
            case 1 -> ofNamed(call.get(1), call.meter());
            case 2 -> ofTwo(call.get(1), call.get(2), call.meter());
            default -> throw refused("wrong number of arguments to " + calledAs);
        };
        LibraryShebang.requireName(function.name());
        call.meter().charge(BYTES_PER_FUNCTION);
        if (functions.putIfAbsent(function.name().toLowerCase(Locale.ROOT), function) != null) {
            throw refused("Function already exists in the library");
        }
    }

    private static ScriptFailure refused(String why) {
        return new ScriptFailure("ERR " + why);
    }

    private LibraryFunction ofTwo(LuaValue name, LuaValue body, Meter meter) {
        LuaString text = Call.text(name);
        if (text == null) {
            throw refused("first argument to " + calledAs + " must be a string");
        }
        if (!(body instanceof LuaFunction function)) {
            throw refused("second argument to " + calledAs + " must be a function");
        }
        return new LibraryFunction(keptName(text, meter), null, Set.of(), function);
    }

    private LibraryFunction ofNamed(LuaValue arguments, Meter meter) {
        if (!(arguments instanceof LuaTable table)) {
            throw refused("calling " + calledAs + " with a single argument is only applicable to Lua table"
                    + " (representing named arguments).");
        }
        LuaString name = null;
        LuaString description = null;
        LuaFunction body = null;
        Set<ScriptFlag> flags = Set.of();
        for (int slot = table.occupied(0); slot >= 0; slot = table.occupied(slot + 1)) {
            LuaValue value = table.valueAt(slot);
            switch (argumentName(table.keyAt(slot))) {
                case "function_name" -> name = text("function_name", value);
                case "description" -> description = text("description", value);
                case "callback" -> body = function(value);
                case "flags" -> flags = flags(value);
                default -> throw refused("unknown argument given to " + calledAs);
            }
        }
        if (name == null) {
            throw refused(calledAs + " must get a function name argument");
        }
        if (body == null) {
            throw refused(calledAs + " must get a callback argument");
        }
        return new LibraryFunction(keptName(name, meter), description, flags, body);
    }

    /// Converts a function's name, and counts it twice against the memory limit: it is stored as given and in lower
    /// case.
    private static String keptName(LuaString name, Meter meter) {
        meter.charge(2L * name.length());
        return name.latin();
    }

    private String argumentName(LuaValue key) {
        LuaString name = Call.text(key);
        if (name == null) {
            throw refused("named argument key given to " + calledAs + " is not a string");
        }
        return name.excerpt().toLowerCase(Locale.ROOT);
    }

    private LuaString text(String argument, LuaValue value) {
        LuaString text = Call.text(value);
        if (text == null) {
            throw refused(argument + " argument given to " + calledAs + " must be a string");
        }
        return text;
    }

    private LuaFunction function(LuaValue value) {
        if (value instanceof LuaFunction function) {
            return function;
        }
        throw refused("callback argument given to " + calledAs + " must be a function");
    }

    private Set<ScriptFlag> flags(LuaValue value) {
        if (!(value instanceof LuaTable names)) {
            throw refused("flags argument to " + calledAs + " must be a table representing function flags");
        }
        Set<ScriptFlag> flags = EnumSet.noneOf(ScriptFlag.class);
        for (int i = 1; !names.get(i).isNil(); i++) {
            LuaString name = Call.text(names.get(i));
            @Nullable
            ScriptFlag flag =
                    name == null ? null : ScriptFlag.named(name.excerpt().toLowerCase(Locale.ROOT));
            if (flag == null) {
                throw refused("unknown flag given");
            }
            flags.add(flag);
        }
        return flags;
    }
}
