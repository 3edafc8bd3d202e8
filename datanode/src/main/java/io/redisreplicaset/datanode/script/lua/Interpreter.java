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
    void run(Running frame) {
        while (true) {
            int at = frame.at;
            int op = frame.code[at];
            if (op >= Op.CALL) {
                transfer(frame, op, at);
                if (machine.top() != frame) {
                    return;
                }
            } else if (op >= Op.JUMP) {
                jump(frame, op, at);
            } else {
                step(frame, op, at);
                frame.at = at + Prototype.STRIDE;
            }
        }
    }

    // ------------------------------------------------------------------ values

    private void step(Running frame, int op, int at) {
        int[] code = frame.code;
        LuaValue[] registers = frame.registers;
        int a = code[at + 1];
        int b = code[at + 2];
        int c = code[at + 3];
        switch (op) {
            case Op.MOVE -> registers[a] = frame.value(b);
            case Op.CLEAR -> Arrays.fill(registers, a, a + b, LuaNil.NIL);
            case Op.GET_CAPTURED -> registers[a] = frame.closure.upvalues[b].get();
            case Op.SET_CAPTURED -> frame.closure.upvalues[a].set(frame.value(b));
            case Op.GET_GLOBAL -> registers[a] = operators.element(globals, frame.value(b));
            case Op.SET_GLOBAL -> operators.setElement(globals, frame.value(a), frame.value(b));
            case Op.GET_ELEMENT -> registers[a] = operators.element(frame.value(b), frame.value(c));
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
            case Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.DIVIDE, Op.MODULO, Op.POWER ->
                registers[a] = operators.arithmetic(op, frame.value(b), frame.value(c));
            case Op.EQUAL, Op.UNEQUAL, Op.LESS, Op.AT_MOST ->
                registers[a] = LuaBoolean.of(compare(op, frame.value(b), frame.value(c)));
            case Op.NEGATE -> registers[a] = operators.negate(frame.value(b));
            case Op.NOT -> registers[a] = LuaBoolean.of(!frame.value(b).isTrue());
            case Op.LENGTH -> registers[a] = operators.length(frame.value(b));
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

    // ------------------------------------------------------------------ jumps

    private void jump(Running frame, int op, int at) {
        int[] code = frame.code;
        int target = code[at + 1];
        boolean isTaken = switch (op) {
            case Op.JUMP -> true;
            case Op.JUMP_UNLESS -> !frame.value(code[at + 2]).isTrue();
            case Op.JUMP_IF -> frame.value(code[at + 2]).isTrue();
            default ->
                !compare(op - Op.JUMP_UNLESS_EQUAL + Op.EQUAL, frame.value(code[at + 2]), frame.value(code[at + 3]));
        };
        if (isTaken && target <= at) {
            machine.meter().step();
        }
        frame.at = isTaken ? target : at + Prototype.STRIDE;
    }

    // ------------------------------------------------------------------ calls and loops

    private void transfer(Running frame, int op, int at) {
        int[] code = frame.code;
        int a = code[at + 1];
        int b = code[at + 2];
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
            case Op.RETURN, Op.RETURN_OPEN -> machine.finish(frame, values(frame, a, b, op == Op.RETURN_OPEN));
            case Op.CALL_ITERATOR -> machine.begin(frame.registers[a], frame.values(a + 1, 2, false));
            default -> {
                if (!loop(frame, op, a, b)) {
                    frame.at = at + Prototype.STRIDE;
                }
            }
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

    /// Executes a `for` loop or vararg instruction.
    ///
    /// @return whether the instruction jumped
    private boolean loop(Running frame, int op, int a, int b) {
        return switch (op) {
            case Op.GET_VARARGS -> {
                getVarargs(frame, a, b);
                yield false;
            }
            case Op.GET_VARARGS_TABLE -> {
                LuaTable table = new LuaTable(machine.meter());
                fill(table, 0, frame.varargs);
                table.set("n", LuaNumber.of(frame.varargs.length));
                frame.registers[a] = table;
                yield false;
            }
            case Op.BEGIN_FOR -> {
                yield beginFor(frame, a, b);
            }
            case Op.NEXT_FOR -> {
                machine.meter().step();
                double next = number(frame, a) + number(frame, a + 2);
                yield enterIteration(frame, a, next) && goTo(frame, b);
            }
            default -> {
                LuaValue first = frame.registers[a + 3];
                if (first.isNil()) {
                    yield false;
                }
                machine.meter().step();
                frame.registers[a + 2] = first;
                yield goTo(frame, b);
            }
        };
    }

    private static boolean goTo(Running frame, int target) {
        frame.at = target;
        return true;
    }

    private void getVarargs(Running frame, int target, int wanted) {
        LuaValue[] more = frame.varargs;
        if (wanted == Op.OPEN) {
            frame.open = more;
            return;
        }
        int there = Math.min(wanted, more.length);
        System.arraycopy(more, 0, frame.registers, target, there);
        Arrays.fill(frame.registers, target + there, target + wanted, LuaNil.NIL);
    }

    private static double number(Running frame, int register) {
        return ((LuaNumber) frame.registers[register]).value();
    }

    /// @return whether the loop was skipped because it has no iterations
    private boolean beginFor(Running frame, int a, int end) {
        String[] names = {"initial value", "limit", "step"};
        for (int i = 0; i < names.length; i++) {
            LuaNumber number = Operators.number(frame.registers[a + i]);
            if (number == null) {
                throw new LuaError("'for' " + names[i] + " must be a number");
            }
            frame.registers[a + i] = number;
        }
        return !enterIteration(frame, a, number(frame, a)) && goTo(frame, end);
    }

    /// Sets the loop variable to `value` and returns true, unless the value is past the limit.
    private static boolean enterIteration(Running frame, int a, double value) {
        double limit = number(frame, a + 1);
        if (number(frame, a + 2) > 0 ? value <= limit : limit <= value) {
            LuaNumber number = LuaNumber.of(value);
            frame.registers[a] = number;
            frame.registers[a + 3] = number;
            return true;
        }
        return false;
    }
}
