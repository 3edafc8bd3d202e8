package io.redisreplicaset.datanode.script.lua;

/// A value of any Lua type.
///
/// This is a class rather than an interface, because the JVM checks the type of every array store, and that check
/// is much slower for an interface.
public abstract sealed class LuaValue
        permits LuaNil, LuaBoolean, LuaNumber, LuaString, LuaTable, LuaFunction, LuaCoroutine, LuaUserdata {
    /// The name that Lua's `type` function returns.
    public abstract String typeName();

    /// Whether the value is truthy: anything but `nil` and `false`.
    public final boolean isTrue() {
        return this != LuaNil.NIL && this != LuaBoolean.FALSE;
    }

    public final boolean isNil() {
        return this == LuaNil.NIL;
    }

    /// Raw equality, which ignores the `__eq` metamethod.
    @SuppressWarnings("ReferenceEquality") // values other than numbers and strings compare by identity
    public static boolean areEqual(LuaValue one, LuaValue other) {
        if (one == other) {
            // Only NaN is unequal to itself.
            return !(one instanceof LuaNumber number) || !Double.isNaN(number.value());
        }
        if (one instanceof LuaNumber first) {
            return other instanceof LuaNumber second && first.value() == second.value();
        }
        return one instanceof LuaString first && other instanceof LuaString second && first.equals(second);
    }
}
