package io.redisreplicaset.datanode.script.lua;

import org.jspecify.annotations.Nullable;

/// A frame on the Lua call stack.
abstract sealed class Frame {
    static final LuaValue[] NO_VALUES = {};

    /// The caller's frame, or null for a coroutine's first frame.
    @Nullable
    Frame below;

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
    ///
    /// Each register has a slot in two arrays, so that arithmetic allocates nothing:
    ///
    /// | the register holds | `numbers` | `boxed` |
    /// |---|---|---|
    /// | a number | the number | its [LuaNumber], or null until one is needed |
    /// | any other value | NaN | the value |
    static final class Running extends Frame {
        private static final Upvalue[] NO_UPVALUES = {};

        final double[] numbers;
        private final @Nullable LuaValue[] boxed;

        Prototype prototype;
        Upvalue[] upvalues = NO_UPVALUES;

        /// The varargs: the arguments after the named parameters.
        LuaValue[] varargs = NO_VALUES;

        /// The program counter: the address of the current instruction.
        int at;

        /// Passes a variable number of values to the next instruction, such as the results of `g()` in
        /// `f(g())`, or `...`.
        LuaValue[] open = NO_VALUES;

        /// The open upvalues by register. Empty until a closure captures a register.
        private @Nullable Upvalue[] captured = NO_UPVALUES;

        /// No register from this one upwards has an open upvalue.
        private int capturedEnd;

        Running(@Nullable Frame below, Prototype prototype) {
            super(below);
            this.prototype = prototype;
            this.numbers = new double[prototype.registers()];
            this.boxed = new LuaValue[prototype.registers()];
        }

        /// Prepares a new or released frame for a call. The caller sets the parameters. The other registers are
        /// undefined: compiled code writes each before it reads it.
        void start(@Nullable Frame caller, Closure closure) {
            below = caller;
            prototype = closure.prototype;
            upvalues = closure.upvalues;
            at = 0;
        }

        /// Ends the call. The frame drops its values, so that they can be collected while it awaits reuse.
        void release() {
            if (capturedEnd > 0) {
                closeUpvalues(0);
            }
            for (int i = 0; i < boxed.length; i++) {
                dropBoxed(i);
            }
            below = null;
            upvalues = NO_UPVALUES;
            if (varargs.length + open.length > 0) {
                varargs = NO_VALUES;
                open = NO_VALUES;
            }
        }

        // ---- Reading and writing registers

        /// Returns a register or a constant.
        LuaValue value(int operand) {
            if (operand < 0) {
                return prototype.constants()[~operand];
            }
            LuaValue value = boxed[operand];
            if (value == null) {
                value = new LuaNumber(numbers[operand]);
                boxed[operand] = value;
            }
            return value;
        }

        void set(int register, LuaValue value) {
            numbers[register] = LuaNumber.unbox(value);
            boxed[register] = value;
        }

        void set(int register, double number) {
            numbers[register] = number;
            dropBoxed(register);
        }

        /// Must follow a direct store to [#numbers].
        void dropBoxed(int register) {
            // Storing a reference, even null, costs a GC write barrier.
            if (boxed[register] != null) {
                boxed[register] = null;
            }
        }

        void move(int register, int operand) {
            if (operand >= 0) {
                copy(register, this, operand);
            } else {
                set(register, prototype.constants()[~operand]);
            }
        }

        /// Sets the variable of a numeric `for` to `value` and returns true, unless the value is past the limit.
        ///
        /// @param loop the first of the loop's registers: counter, limit, step and variable
        boolean enterIteration(int loop, double value) {
            double limit = numbers[loop + 1];
            if (numbers[loop + 2] > 0 ? value <= limit : limit <= value) {
                set(loop, value);
                set(loop + 3, value);
                return true;
            }
            return false;
        }

        /// Copies register `from` of `source` without boxing it.
        private void copy(int register, Running source, int from) {
            numbers[register] = source.numbers[from];
            LuaValue value = source.boxed[from];
            if (value == null) {
                dropBoxed(register);
            } else {
                boxed[register] = value;
            }
        }

        /// Sets `wanted` registers, starting at `target`, to the given values. Missing values become nil.
        void store(int target, int wanted, LuaValue[] values) {
            for (int i = 0; i < wanted; i++) {
                set(target + i, i < values.length ? values[i] : LuaNil.NIL);
            }
        }

        /// Like the other `store`, with the `count` registers of `source` that start at `from` as the values.
        void store(int target, int wanted, Running source, int from, int count) {
            // One value is the common case, and setting up the loop would cost more than the copy.
            if (wanted == 1 && count > 0) {
                copy(target, source, from);
                return;
            }
            for (int i = 0; i < wanted; i++) {
                if (i < count) {
                    copy(target + i, source, from + i);
                } else {
                    set(target + i, LuaNil.NIL);
                }
            }
        }

        // ---- Upvalues, and the results of calls

        int line() {
            return prototype.line(at);
        }

        /// Returns the upvalue through which Lua closures share the local variable in this register. Creates it
        /// on first use.
        Upvalue capture(int register) {
            if (captured.length == 0) {
                captured = new Upvalue[boxed.length];
            }
            Upvalue upvalue = captured[register];
            if (upvalue == null) {
                upvalue = new Upvalue(this, register);
                captured[register] = upvalue;
                capturedEnd = Math.max(capturedEnd, register + 1);
            }
            return upvalue;
        }

        /// Closes the upvalues of all registers starting at `from`, so that closures keep their values.
        void closeUpvalues(int from) {
            while (capturedEnd > from) {
                Upvalue upvalue = captured[--capturedEnd];
                if (upvalue != null) {
                    upvalue.close();
                    captured[capturedEnd] = null;
                }
            }
        }

        /// Stores the results of the current call instruction and advances to the next instruction.
        ///
        /// @param results must not be modified afterwards
        void receive(LuaValue[] results) {
            int[] code = prototype.code();
            int wanted = code[at + 3];
            if (wanted == Op.OPEN) {
                open = results;
            } else {
                store(firstResult(code), wanted, results);
            }
            at += Prototype.STRIDE;
        }

        /// Like the other `receive`, with the `count` registers of `callee` that start at `from` as the results.
        void receive(Running callee, int from, int count) {
            int[] code = prototype.code();
            int wanted = code[at + 3];
            if (wanted == Op.OPEN) {
                open = callee.values(from, count, false);
            } else {
                store(firstResult(code), wanted, callee, from, count);
            }
            at += Prototype.STRIDE;
        }

        private int firstResult(int[] code) {
            return code[at + 1] + (code[at] == Op.CALL_ITERATOR ? 3 : 0);
        }

        /// Returns the values of `count` VM registers, starting at `from`. If `withOpen` is true, they are
        /// followed by all values of the preceding Lua call or `...`.
        LuaValue[] values(int from, int count, boolean withOpen) {
            LuaValue[] values = new LuaValue[withOpen ? count + open.length : count];
            for (int i = 0; i < count; i++) {
                values[i] = value(from + i);
            }
            if (withOpen) {
                System.arraycopy(open, 0, values, count, open.length);
            }
            return values;
        }
    }
}
