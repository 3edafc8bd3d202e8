package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Prototype.Subject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Collects the instructions of one function and allocates its registers.
final class Emitter {
    /// The same register limit as in C Lua.
    private static final int MAX_REGISTERS = 250;

    private int[] code = new int[64];
    private int[] lines = new int[16];
    private int length;
    private final List<LuaValue> constants = new ArrayList<>();
    private final Map<LuaValue, Integer> texts = new HashMap<>();
    private final Map<Long, Subject> subjects = new HashMap<>();
    private final List<Prototype> functions = new ArrayList<>();
    private final String chunk;
    private int free;
    private int registers;

    Emitter(String chunk) {
        this.chunk = chunk;
    }

    // ---- Reserving and freeing registers

    /// Returns the first free register.
    int free() {
        return free;
    }

    /// Frees all registers starting at `from`.
    void free(int from) {
        free = from;
    }

    /// Reserves `count` consecutive registers, and returns the first.
    int reserve(int count) {
        int first = free;
        free += count;
        registers = Math.max(registers, free);
        if (free > MAX_REGISTERS) {
            throw new LuaError(
                    LuaString.of(Prototype.shown(chunk) + ":" + lineOfLast() + ": function or expression too complex"));
        }
        return first;
    }

    private int lineOfLast() {
        return length == 0 ? 0 : lines[length / Prototype.STRIDE - 1];
    }

    // ---- Emitting instructions, and patching jumps

    /// The address of the next instruction.
    int here() {
        return length;
    }

    /// Appends an instruction, and returns its address.
    int emit(int line, int op, int a, int b, int c) {
        if (length + Prototype.STRIDE > code.length) {
            code = Arrays.copyOf(code, code.length * 2);
            lines = Arrays.copyOf(lines, lines.length * 2);
        }
        int at = length;
        code[at] = op;
        code[at + 1] = a;
        code[at + 2] = b;
        code[at + 3] = c;
        lines[at / Prototype.STRIDE] = line;
        length += Prototype.STRIDE;
        return at;
    }

    /// Records an operand's variable name for error messages.
    void name(int at, int operand, @Nullable Subject subject) {
        if (subject != null) {
            subjects.put(Prototype.subjectKey(at, operand), subject);
        }
    }

    /// Patches the jumps to target the next instruction.
    void patchToHere(List<Integer> jumps) {
        jumps.forEach(this::patchToHere);
    }

    void patchToHere(int jump) {
        target(jump, length);
    }

    void target(int jump, int at) {
        boolean isLoop = code[jump] == Op.BEGIN_FOR || code[jump] == Op.NEXT_FOR || code[jump] == Op.NEXT_ITERATOR;
        code[jump + (isLoop ? 2 : 1)] = at;
    }

    // ---- Collecting constants and nested functions, and finishing the function

    /// Adds the value to the constant pool if necessary, and returns its operand.
    int constant(LuaValue value) {
        if (value instanceof LuaString) {
            return ~texts.computeIfAbsent(value, this::added);
        }
        for (int i = 0; i < constants.size() && i < 64; i++) {
            if (LuaValue.areEqual(constants.get(i), value)) {
                return ~i;
            }
        }
        return ~added(value);
    }

    private int added(LuaValue value) {
        constants.add(value);
        return constants.size() - 1;
    }

    int function(Prototype function) {
        functions.add(function);
        return functions.size() - 1;
    }

    Prototype finish(int[] captures, int parameters, boolean isVararg) {
        double[] numbers = new double[constants.size()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = LuaNumber.unbox(constants.get(i));
        }
        return new Prototype(
                chunk,
                Arrays.copyOf(code, length),
                Arrays.copyOf(lines, length / Prototype.STRIDE),
                constants.toArray(LuaValue[]::new),
                numbers,
                List.copyOf(functions),
                captures,
                parameters,
                isVararg,
                registers,
                Map.copyOf(subjects));
    }
}
