package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Frame.Running;
import org.jspecify.annotations.Nullable;

/// The interpreter loop, which executes a Lua function's instructions.
///
/// [FastPath] gets the first try at instructions on numbers. `NEXT_FOR` and `GET_CAPTURED` are implemented only
/// there.
final class Interpreter {
    /// Copying this many Lua values counts as one unit of work. Work is counted to decide when to check for a
    /// script timeout or SCRIPT KILL.
    private static final int FEW_VALUES = 64;

    private final LuaVm machine;
    private final Operators operators;
    private final LuaTable globals;

    Interpreter(LuaVm machine, Operators operators, LuaTable globals) {
        this.machine = machine;
        this.operators = operators;
        this.globals = globals;
    }

    /// Executes instructions, starting in `first`, until a call or return that [LuaVm] has to handle.
    void run(Running first) {
        Running frame = first;
        while (true) {
            if (FastPath.startsAt(frame.prototype.code()[frame.at])) {
                frame = FastPath.run(machine, frame);
            }
            int[] code = frame.prototype.code();
            int at = frame.at;
            int op = code[at];
            int a = code[at + 1];
            int b = code[at + 2];
            int c = code[at + 3];
            int next = at + Prototype.STRIDE;
            switch (op) {
                case Op.MOVE -> frame.move(a, b);
                case Op.GET_GLOBAL -> frame.set(a, operators.element(globals, frame.value(b)));
                case Op.GET_ELEMENT -> frame.set(a, operators.element(frame.value(b), frame.value(c)));
                case Op.JUMP -> next = a;
                case Op.JUMP_UNLESS -> next = frame.value(b).isTrue() ? next : a;
                case Op.JUMP_IF -> next = frame.value(b).isTrue() ? a : next;
                case Op.JUMP_UNLESS_EQUAL, Op.JUMP_UNLESS_UNEQUAL, Op.JUMP_UNLESS_LESS, Op.JUMP_UNLESS_AT_MOST ->
                    next = compare(op, frame.value(b), frame.value(c)) ? next : a;
                case Op.BEGIN_FOR -> next = beginFor(frame, a) ? next : b;
                case Op.NEXT_ITERATOR -> {
                    frame.move(a + 2, a + 3);
                    next = frame.value(a + 3).isNil() ? next : b;
                }
                case Op.CALL, Op.CALL_OPEN, Op.TAIL_CALL, Op.TAIL_CALL_OPEN, Op.CALL_ITERATOR -> {
                    Running top = call(frame, op, a, b);
                    if (top == null) {
                        return;
                    }
                    frame = top;
                    continue;
                }
                case Op.RETURN, Op.RETURN_OPEN -> {
                    machine.finish(frame, values(frame, a, b, op == Op.RETURN_OPEN));
                    return;
                }
                default -> step(frame, op, a, b, c);
            }
            // A backward jump is a loop iteration, and counts toward the next check for a timeout.
            if (next <= at) {
                machine.meter().step();
            }
            frame.at = next;
        }
    }

    // ---- Executing instructions that compute values

    private void step(Running frame, int op, int a, int b, int c) {
        switch (op) {
            case Op.CLEAR -> frame.store(a, b, Frame.NO_VALUES);
            case Op.SET_CAPTURED -> frame.upvalues[a].set(frame.value(b));
            case Op.SET_GLOBAL -> operators.setElement(globals, frame.value(a), frame.value(b));
            case Op.SET_ELEMENT -> operators.setElement(frame.value(a), frame.value(b), frame.value(c));
            case Op.GET_METHOD -> {
                LuaValue object = frame.value(b);
                frame.set(a, operators.element(object, frame.value(c)));
                frame.set(a + 1, object);
            }
            case Op.NEW_TABLE -> frame.set(a, new LuaTable(machine.meter(), b, c));
            case Op.SET_ELEMENTS, Op.SET_ELEMENTS_OPEN ->
                fill(
                        (LuaTable) frame.value(a),
                        c / Op.COUNT_LIMIT,
                        values(frame, b, c % Op.COUNT_LIMIT, op != Op.SET_ELEMENTS));
            case Op.NEW_FUNCTION ->
                frame.set(a, function(frame, frame.prototype.functions().get(b)));
            case Op.CLOSE_UPVALUES -> frame.closeUpvalues(a);
            case Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.DIVIDE, Op.MODULO, Op.POWER ->
                frame.set(a, operators.arithmetic(op, frame.value(b), frame.value(c)));
            case Op.EQUAL, Op.UNEQUAL, Op.LESS, Op.AT_MOST ->
                frame.set(a, LuaBoolean.of(compare(op, frame.value(b), frame.value(c))));
            case Op.NEGATE -> frame.set(a, operators.negate(frame.value(b)));
            case Op.NOT -> frame.set(a, LuaBoolean.of(!frame.value(b).isTrue()));
            case Op.LENGTH -> frame.set(a, operators.length(frame.value(b)));
            case Op.GET_VARARGS -> getVarargs(frame, a, b);
            case Op.GET_VARARGS_TABLE -> {
                LuaTable table = new LuaTable(machine.meter());
                fill(table, 0, frame.varargs);
                table.set("n", LuaNumber.of(frame.varargs.length));
                frame.set(a, table);
            }
            default -> frame.set(a, operators.concatenate(frame.values(b, c, false)));
        }
    }

    private boolean compare(int op, LuaValue left, LuaValue right) {
        return switch (op) {
            case Op.EQUAL, Op.JUMP_UNLESS_EQUAL -> operators.areEqual(left, right);
            case Op.UNEQUAL, Op.JUMP_UNLESS_UNEQUAL -> !operators.areEqual(left, right);
            case Op.LESS, Op.JUMP_UNLESS_LESS -> operators.isLess(left, right);
            default -> operators.isAtMost(left, right);
        };
    }

    private static void fill(LuaTable table, int before, LuaValue[] values) {
        table.reserveArray(before + values.length);
        for (int i = values.length; i > 0; i--) {
            table.set(before + i, values[i - 1]);
        }
    }

    private Closure function(Running frame, Prototype prototype) {
        int[] captures = prototype.captures();
        machine.meter().charge(40 + 4L * captures.length);
        Upvalue[] upvalues = new Upvalue[captures.length];
        for (int i = 0; i < captures.length; i++) {
            int place = captures[i];
            upvalues[i] = place >= 0 ? frame.capture(place) : frame.upvalues[~place];
        }
        return new Closure(prototype, upvalues);
    }

    // ---- Executing calls, varargs and for loops

    /// @return the frame that continues, or null if the call may have switched coroutines or ended the run
    private @Nullable Running call(Running frame, int op, int a, int b) {
        LuaValue function = frame.value(a);
        if (op == Op.CALL && function instanceof Closure closure) {
            return machine.begin(closure, frame, a + 1, b);
        }
        LuaValue[] arguments = values(frame, a + 1, b, op == Op.CALL_OPEN || op == Op.TAIL_CALL_OPEN);
        if (function instanceof NativeFunction known && known.intrinsic == null) {
            machine.meter().step();
            frame.receive(machine.runNative(known, arguments));
            return frame;
        }
        if (function instanceof Closure && (op == Op.TAIL_CALL || op == Op.TAIL_CALL_OPEN)) {
            machine.pop(frame);
        }
        machine.begin(function, arguments);
        return null;
    }

    /// Collects the values for a Lua call, return or table constructor. A list such as `...` can be huge, so the
    /// copy counts against the script's memory limit and brings the next timeout check closer.
    private LuaValue[] values(Running frame, int from, int count, boolean withOpen) {
        if (withOpen && frame.open.length > FEW_VALUES) {
            machine.meter().charge((long) frame.open.length * Integer.BYTES);
            machine.meter().steps(frame.open.length / FEW_VALUES);
        }
        return frame.values(from, count, withOpen);
    }

    private void getVarargs(Running frame, int target, int wanted) {
        LuaValue[] more = frame.varargs;
        if (wanted == Op.OPEN) {
            frame.open = more;
            return;
        }
        frame.store(target, wanted, more);
    }

    /// Starts a numeric `for` loop, and returns whether the loop has any iterations.
    private static boolean beginFor(Running frame, int a) {
        String[] names = {"initial value", "limit", "step"};
        for (int i = 0; i < names.length; i++) {
            LuaNumber number = Operators.number(frame.value(a + i));
            if (number == null) {
                throw new LuaError("'for' " + names[i] + " must be a number");
            }
            frame.set(a + i, number);
        }
        // Lua 5.1 subtracts the step and adds it again, which can round the first value.
        double step = frame.numbers[a + 2];
        return frame.enterIteration(a, frame.numbers[a] - step + step);
    }
}
