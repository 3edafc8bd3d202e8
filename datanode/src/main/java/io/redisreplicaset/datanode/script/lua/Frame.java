package io.redisreplicaset.datanode.script.lua;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A frame on the Lua call stack.
abstract sealed class Frame {
    static final LuaValue[] NO_VALUES = {};

    /// The caller's frame, or null for a coroutine's first frame.
    final @Nullable Frame below;

    /// The number of frames below this one.
    final int depth;

    private Frame(@Nullable Frame below) {
        this.below = below;
        this.depth = below == null ? 0 : below.depth + 1;
    }

    /// Marks a call from Java into Lua and receives its results.
    static final class Entry extends Frame {
        LuaValue[] results = NO_VALUES;
        boolean isDone;

        Entry(@Nullable Frame below) {
            super(below);
        }
    }

    /// The frame of `pcall` or `xpcall`, at which error unwinding stops.
    static final class Guard extends Frame {
        final @Nullable LuaValue handler;

        Guard(@Nullable Frame below, @Nullable LuaValue handler) {
            super(below);
            this.handler = handler;
        }
    }

    /// The frame of a Lua function.
    static final class Running extends Frame {
        final Closure closure;
        final Prototype prototype;
        final int[] code;
        final LuaValue[] constants;
        final LuaValue[] registers;

        /// The varargs: the arguments after the named parameters.
        final LuaValue[] varargs;

        /// The program counter: the address of the current instruction.
        int at;

        /// Passes a variable number of values to the next instruction, such as the results of `g()` in
        /// `f(g())`, or `...`.
        LuaValue[] open = NO_VALUES;

        private @Nullable Upvalue captured;

        /// The function's arguments are the `count` values of `source` that start at `from`.
        Running(@Nullable Frame below, Closure closure, LuaValue[] source, int from, int count) {
            super(below);
            this.closure = closure;
            this.prototype = closure.prototype;
            this.code = prototype.code();
            this.constants = prototype.constants();
            this.registers = new LuaValue[prototype.registers()];
            int named = Math.min(prototype.parameters(), count);
            store(0, registers.length, source, from, named);
            boolean hasMore = prototype.isVararg() && count > named;
            varargs = hasMore ? Arrays.copyOfRange(source, from + named, from + count) : NO_VALUES;
        }

        /// Sets `wanted` registers, starting at `target`, to the given values. Missing values become nil.
        void store(int target, int wanted, LuaValue[] source, int from, int count) {
            // There are usually very few values, for which a loop is faster than System.arraycopy.
            for (int i = 0; i < wanted; i++) {
                registers[target + i] = i < count ? source[from + i] : LuaNil.NIL;
            }
        }

        LuaValue value(int operand) {
            return operand >= 0 ? registers[operand] : constants[~operand];
        }

        int line() {
            return prototype.line(at);
        }

        /// Returns the upvalue through which Lua closures share the local variable in this register. Creates it
        /// on first use.
        Upvalue capture(int register) {
            for (Upvalue some = captured; some != null; some = some.next) {
                if (some.index() == register) {
                    return some;
                }
            }
            Upvalue added = new Upvalue(registers, register, captured);
            captured = added;
            return added;
        }

        /// Closes the upvalues of all registers starting at `from`, so that closures keep their values.
        void closeUpvalues(int from) {
            Upvalue kept = null;
            Upvalue some = captured;
            while (some != null) {
                Upvalue next = some.next;
                if (some.index() >= from) {
                    some.close();
                    some.next = null;
                } else {
                    some.next = kept;
                    kept = some;
                }
                some = next;
            }
            captured = kept;
        }

        /// Stores the results of the current call instruction and advances to the next instruction.
        ///
        /// @param source holds the `count` results, starting at `from`; must not be modified afterwards
        void receive(LuaValue[] source, int from, int count) {
            int op = code[at];
            int target = code[at + 1] + (op == Op.CALL_ITERATOR ? 3 : 0);
            int wanted = op == Op.TAIL_CALL || op == Op.TAIL_CALL_OPEN ? Op.OPEN : code[at + 3];
            at += Prototype.STRIDE;
            if (wanted == Op.OPEN) {
                open = count == source.length ? source : Arrays.copyOfRange(source, from, from + count);
            } else {
                store(target, wanted, source, from, count);
            }
        }

        /// Returns the values of `count` VM registers, starting at `from`. If `withOpen` is true, they are
        /// followed by all values of the preceding Lua call or `...`.
        LuaValue[] values(int from, int count, boolean withOpen) {
            if (!withOpen) {
                return count == 0 ? NO_VALUES : Arrays.copyOfRange(registers, from, from + count);
            }
            LuaValue[] values = Arrays.copyOf(open, count + open.length);
            System.arraycopy(open, 0, values, count, open.length);
            System.arraycopy(registers, from, values, 0, count);
            return values;
        }
    }
}
