package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Prototype.Subject;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The arguments of one call to a native function, with type checks and error helpers. Indexes start at 1, as in Lua's
/// error messages.
public final class Call {
    private static final LuaValue[] NOTHING = {};

    private final LuaVm machine;
    private final LuaValue[] arguments;

    Call(LuaVm machine, LuaValue[] arguments) {
        this.machine = machine;
        this.arguments = arguments;
    }

    /// Returns a copy of this call with an extra `nil` argument. The error for a missing argument then says "got
    /// nil" instead of "got no value", as some Lua libraries do.
    public Call withNil() {
        LuaValue[] more = Arrays.copyOf(arguments, arguments.length + 1);
        more[arguments.length] = LuaNil.NIL;
        return new Call(machine, more);
    }

    public LuaVm machine() {
        return machine;
    }

    public Meter meter() {
        return machine.meter();
    }

    public int count() {
        return arguments.length;
    }

    /// Returns an argument, or `nil` if the index is past the last one.
    public LuaValue get(int index) {
        return index <= arguments.length ? arguments[index - 1] : LuaNil.NIL;
    }

    public boolean isAbsent(int index) {
        return get(index).isNil();
    }

    // ---- Building the native function's results

    public static LuaValue[] nothing() {
        return NOTHING;
    }

    public static LuaValue[] results(LuaValue... values) {
        return values;
    }

    public static LuaValue[] result(double number) {
        return new LuaValue[] {LuaNumber.of(number)};
    }

    public static LuaValue[] result(boolean truth) {
        return new LuaValue[] {LuaBoolean.of(truth)};
    }

    public static LuaValue[] result(String latin) {
        return new LuaValue[] {LuaString.of(latin)};
    }

    // ---- Building errors, such as for a bad argument

    /// Creates an error prefixed with the calling script's line.
    public LuaError error(String text) {
        return error(LuaString.of(text));
    }

    public LuaError error(LuaString text) {
        return new LuaError(text.withPrefix(machine.location(1), meter()));
    }

    /// Creates Lua's "bad argument" error.
    public LuaError badArgument(int index, String complaint) {
        Subject called = machine.called();
        String name = called == null ? "?" : called.name();
        int shown = index;
        if (called != null && called.kind().equals("method")) {
            shown--;
            if (shown == 0) {
                return error("calling '" + name + "' on bad self (" + complaint + ")");
            }
        }
        return error("bad argument #" + shown + " to '" + name + "' (" + complaint + ")");
    }

    public LuaError wrongType(int index, String expected) {
        String got = index > arguments.length ? "no value" : get(index).typeName();
        return badArgument(index, expected + " expected, got " + got);
    }

    public LuaValue any(int index) {
        if (index > arguments.length) {
            throw badArgument(index, "value expected");
        }
        return arguments[index - 1];
    }

    // ---- Reading arguments with type checks

    public double number(int index) {
        LuaNumber number = Operators.number(get(index));
        if (number == null) {
            throw wrongType(index, "number");
        }
        return number.value();
    }

    public long integer(int index) {
        return LuaNumber.asLong(number(index));
    }

    public long integer(int index, long otherwise) {
        return isAbsent(index) ? otherwise : integer(index);
    }

    public LuaString string(int index) {
        LuaString string = text(get(index));
        if (string == null) {
            throw wrongType(index, "string");
        }
        return string;
    }

    /// A string, or a number as text; null for anything else.
    public static @Nullable LuaString text(LuaValue value) {
        if (value instanceof LuaString string) {
            return string;
        }
        return value instanceof LuaNumber number ? NumberText.string(number) : null;
    }

    public LuaTable table(int index) {
        if (get(index) instanceof LuaTable table) {
            return table;
        }
        throw wrongType(index, "table");
    }

    public LuaFunction function(int index) {
        if (get(index) instanceof LuaFunction function) {
            return function;
        }
        throw wrongType(index, "function");
    }
}
