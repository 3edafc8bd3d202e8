package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Frame.Running;

/// The interpreter's inner loop: arithmetic and comparison of unboxed numbers, moves, numeric `for` loops, and
/// plain calls between Lua functions. It leaves everything else to the [Interpreter].
///
/// The loop is shaped for the JIT compiler. With tables or library calls in it, the compiler would reach its
/// inlining limit. The operators are written out, because helper methods are not inlined if the first scripts
/// rarely use them. Measure any change with `config/bench/scripts`.
final class FastPath {
    /// A bit for each opcode at which entering the loop pays. Most moves and calls prepare or call a library
    /// function, so they are not included.
    private static final long ENTRY_OPCODES = bits(Op.ADD, Op.MODULO)
            | bits(Op.JUMP_UNLESS_EQUAL, Op.JUMP_UNLESS_AT_MOST)
            | 1L << Op.NEXT_FOR
            | 1L << Op.GET_CAPTURED
            | 1L << Op.RETURN;

    private FastPath() {}

    private static long bits(int first, int last) {
        return (2L << last) - (1L << first);
    }

    /// Whether the interpreter should call [#run] for an instruction with this opcode.
    static boolean startsAt(int op) {
        return (ENTRY_OPCODES >>> op & 1) != 0;
    }

    /// Executes instructions until it meets one that it cannot handle.
    ///
    /// An operand that is not a number reads as NaN, so a test for NaN replaces the type checks. The program
    /// counter is a local variable, and is stored in the frame before any call that can fail or kill the script.
    ///
    /// @return the top frame, whose program counter is at the instruction that is left to the caller
    static Running run(LuaVm machine, Running first) {
        Running frame = first;
        int[] code = frame.prototype.code();
        double[] constants = frame.prototype.numbers();
        double[] numbers = frame.numbers;
        int at = frame.at;
        while (true) {
            int op = code[at];
            int a = code[at + 1];
            int b = code[at + 2];
            int c = code[at + 3];
            if (op >= Op.ADD && op <= Op.MODULO) {
                double left = b >= 0 ? numbers[b] : constants[~b];
                double right = c >= 0 ? numbers[c] : constants[~c];
                double result = switch (op) {
                    case Op.ADD -> left + right;
                    case Op.SUBTRACT -> left - right;
                    case Op.MULTIPLY -> left * right;
                    case Op.DIVIDE -> left / right;
                    default -> left - Math.floor(left / right) * right;
                };
                if (Double.isNaN(result)) {
                    break;
                }
                // Not `frame.set`, which would load the array again and make the loop a fifth slower.
                numbers[a] = result;
                frame.dropBoxed(a);
                at += Prototype.STRIDE;
            } else if (op >= Op.JUMP_UNLESS_EQUAL && op <= Op.JUMP_UNLESS_AT_MOST) {
                double left = b >= 0 ? numbers[b] : constants[~b];
                double right = c >= 0 ? numbers[c] : constants[~c];
                if (Double.isNaN(left - right)) {
                    break;
                }
                boolean holds = switch (op) {
                    case Op.JUMP_UNLESS_EQUAL -> left == right;
                    case Op.JUMP_UNLESS_UNEQUAL -> left != right;
                    case Op.JUMP_UNLESS_LESS -> left < right;
                    default -> left <= right;
                };
                at = holds ? at + Prototype.STRIDE : a;
            } else if (op == Op.NEXT_FOR) {
                frame.at = at;
                machine.meter().step();
                at = frame.enterIteration(a, numbers[a] + numbers[a + 2]) ? b : at + Prototype.STRIDE;
            } else if (op == Op.GET_CAPTURED) {
                frame.set(a, frame.upvalues[b].get());
                at += Prototype.STRIDE;
            } else if (op == Op.MOVE) {
                frame.move(a, b);
                at += Prototype.STRIDE;
            } else {
                frame.at = at;
                if (op == Op.CALL && frame.value(a) instanceof Closure closure) {
                    frame = machine.begin(closure, frame, a + 1, b);
                } else if (op == Op.RETURN && frame.below instanceof Running caller) {
                    caller.receive(frame, a, b);
                    machine.pop(frame);
                    frame = caller;
                } else {
                    return frame;
                }
                code = frame.prototype.code();
                constants = frame.prototype.numbers();
                numbers = frame.numbers;
                at = frame.at;
            }
        }
        frame.at = at;
        return frame;
    }
}
