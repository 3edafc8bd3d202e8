package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Frame.Running;
import java.util.Arrays;

/// The interpreter loop, which executes a Lua function's instructions.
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

    /// Executes the frame's instructions until another frame is on top of the stack.
    ///
    /// The most frequent instructions are handled right here, so that they cost a single dispatch.
    void run(Running frame) {
        int[] code = frame.code;
        LuaValue[] registers = frame.registers;
        int next = frame.at;
        while (true) {
            int at = next;
            frame.at = at;
            next = at + Prototype.STRIDE;
            int op = code[at];
            int a = code[at + 1];
            int b = code[at + 2];
            int c = code[at + 3];
            switch (op) {
                case Op.MOVE -> registers[a] = frame.value(b);
                case Op.GET_CAPTURED -> registers[a] = frame.closure.upvalues[b].get();
                case Op.GET_GLOBAL -> registers[a] = operators.element(globals, frame.value(b));
                case Op.GET_ELEMENT -> registers[a] = operators.element(frame.value(b), frame.value(c));
                // A constant opcode lets the JIT compiler reduce each of these calls to one operation.
                case Op.ADD -> registers[a] = operators.arithmetic(Op.ADD, frame.value(b), frame.value(c));
                case Op.SUBTRACT -> registers[a] = operators.arithmetic(Op.SUBTRACT, frame.value(b), frame.value(c));
                case Op.MULTIPLY -> registers[a] = operators.arithmetic(Op.MULTIPLY, frame.value(b), frame.value(c));
                case Op.DIVIDE -> registers[a] = operators.arithmetic(Op.DIVIDE, frame.value(b), frame.value(c));
                case Op.MODULO -> registers[a] = operators.arithmetic(Op.MODULO, frame.value(b), frame.value(c));
                case Op.JUMP -> next = jumpUnless(false, at, a);
                case Op.JUMP_UNLESS -> next = jumpUnless(frame.value(b).isTrue(), at, a);
                case Op.JUMP_IF -> next = jumpUnless(!frame.value(b).isTrue(), at, a);
                case Op.JUMP_UNLESS_EQUAL ->
                    next = jumpUnless(operators.areEqual(frame.value(b), frame.value(c)), at, a);
                case Op.JUMP_UNLESS_UNEQUAL ->
                    next = jumpUnless(!operators.areEqual(frame.value(b), frame.value(c)), at, a);
                case Op.JUMP_UNLESS_LESS -> next = jumpUnless(operators.isLess(frame.value(b), frame.value(c)), at, a);
                case Op.JUMP_UNLESS_AT_MOST ->
                    next = jumpUnless(operators.isAtMost(frame.value(b), frame.value(c)), at, a);
                case Op.BEGIN_FOR -> next = jumpUnless(beginFor(frame, a), at, b);
                case Op.NEXT_FOR ->
                    next = jumpUnless(!enterIteration(frame, a, number(frame, a) + number(frame, a + 2)), at, b);
                case Op.NEXT_ITERATOR -> {
                    registers[a + 2] = registers[a + 3];
                    next = jumpUnless(registers[a + 3].isNil(), at, b);
                }
                case Op.RETURN -> {
                    machine.finish(frame, a, b);
                    return;
                }
                case Op.CALL, Op.CALL_OPEN, Op.TAIL_CALL, Op.TAIL_CALL_OPEN, Op.RETURN_OPEN, Op.CALL_ITERATOR -> {
                    if (op == Op.CALL && registers[a] instanceof Closure closure) {
                        machine.enter(closure, registers, a + 1, b);
                        return;
                    }
                    transfer(frame, op, a, b);
                    if (machine.top() != frame) {
                        return;
                    }
                }
                default -> step(frame, op, a, b, c);
            }
        }
    }

    // ---- Executing instructions that compute values

    private void step(Running frame, int op, int a, int b, int c) {
        LuaValue[] registers = frame.registers;
        switch (op) {
            case Op.CLEAR -> Arrays.fill(registers, a, a + b, LuaNil.NIL);
            case Op.SET_CAPTURED -> frame.closure.upvalues[a].set(frame.value(b));
            case Op.SET_GLOBAL -> operators.setElement(globals, frame.value(a), frame.value(b));
            case Op.SET_ELEMENT -> operators.setElement(frame.value(a), frame.value(b), frame.value(c));
            case Op.GET_METHOD -> {
                LuaValue object = frame.value(b);
                registers[a] = operators.element(object, frame.value(c));
                registers[a + 1] = object;
            }
            case Op.NEW_TABLE -> registers[a] = new LuaTable(machine.meter(), b, c);
            case Op.SET_ELEMENTS, Op.SET_ELEMENTS_OPEN ->
                fill(
                        (LuaTable) registers[a],
                        c / Op.COUNT_LIMIT,
                        values(frame, b, c % Op.COUNT_LIMIT, op != Op.SET_ELEMENTS));
            case Op.NEW_FUNCTION ->
                registers[a] = function(frame, frame.prototype.functions().get(b));
            case Op.CLOSE_UPVALUES -> frame.closeUpvalues(a);
            case Op.POWER -> registers[a] = operators.arithmetic(op, frame.value(b), frame.value(c));
            case Op.EQUAL, Op.UNEQUAL, Op.LESS, Op.AT_MOST ->
                registers[a] = LuaBoolean.of(compare(op, frame.value(b), frame.value(c)));
            case Op.NEGATE -> registers[a] = operators.negate(frame.value(b));
            case Op.NOT -> registers[a] = LuaBoolean.of(!frame.value(b).isTrue());
            case Op.LENGTH -> registers[a] = operators.length(frame.value(b));
            case Op.GET_VARARGS -> getVarargs(frame, a, b);
            case Op.GET_VARARGS_TABLE -> {
                LuaTable table = new LuaTable(machine.meter());
                fill(table, 0, frame.varargs);
                table.set("n", LuaNumber.of(frame.varargs.length));
                registers[a] = table;
            }
            default -> registers[a] = operators.concatenate(frame.values(b, c, false));
        }
    }

    private boolean compare(int op, LuaValue left, LuaValue right) {
        return switch (op) {
            case Op.EQUAL -> operators.areEqual(left, right);
            case Op.UNEQUAL -> !operators.areEqual(left, right);
            case Op.LESS -> operators.isLess(left, right);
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
            upvalues[i] = place >= 0 ? frame.capture(place) : frame.closure.upvalues[~place];
        }
        return new Closure(prototype, upvalues);
    }

    // ---- Executing conditional jumps

    /// Returns the address of the instruction to run after the one at `at`. A backward jump is a loop iteration,
    /// and counts toward the next check for a timeout.
    private int jumpUnless(boolean condition, int at, int target) {
        if (condition) {
            return at + Prototype.STRIDE;
        }
        if (target <= at) {
            machine.meter().step();
        }
        return target;
    }

    // ---- Executing calls, varargs and for loops

    private void transfer(Running frame, int op, int a, int b) {
        switch (op) {
            case Op.CALL, Op.CALL_OPEN ->
                machine.begin(frame.registers[a], values(frame, a + 1, b, op == Op.CALL_OPEN));
            case Op.TAIL_CALL, Op.TAIL_CALL_OPEN -> {
                LuaValue[] arguments = values(frame, a + 1, b, op == Op.TAIL_CALL_OPEN);
                if (frame.registers[a] instanceof Closure closure) {
                    machine.replace(frame, closure, arguments);
                } else {
                    machine.begin(frame.registers[a], arguments);
                }
            }
            case Op.RETURN_OPEN -> machine.finish(frame, values(frame, a, b, true));
            case Op.CALL_ITERATOR -> machine.begin(frame.registers[a], frame.values(a + 1, 2, false));
            default -> throw new IllegalStateException("not a call or return: " + op);
        }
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
        frame.store(target, wanted, more, 0, more.length);
    }

    private static double number(Running frame, int register) {
        return ((LuaNumber) frame.registers[register]).value();
    }

    /// Starts a numeric `for` loop, and returns whether the loop has any iterations.
    private static boolean beginFor(Running frame, int a) {
        String[] names = {"initial value", "limit", "step"};
        for (int i = 0; i < names.length; i++) {
            LuaNumber number = Operators.number(frame.registers[a + i]);
            if (number == null) {
                throw new LuaError("'for' " + names[i] + " must be a number");
            }
            frame.registers[a + i] = number;
        }
        return enterIteration(frame, a, number(frame, a));
    }

    /// Sets the loop variable to `value` and returns true, unless the value is past the limit.
    private static boolean enterIteration(Running frame, int a, double value) {
        double limit = number(frame, a + 1);
        if (number(frame, a + 2) > 0 ? value <= limit : limit <= value) {
            LuaNumber number = new LuaNumber(value);
            frame.registers[a] = number;
            frame.registers[a + 3] = number;
            return true;
        }
        return false;
    }
}
