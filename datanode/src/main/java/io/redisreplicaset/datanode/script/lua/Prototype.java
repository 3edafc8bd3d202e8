package io.redisreplicaset.datanode.script.lua;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A compiled Lua function.
///
/// @param chunk the script's name with Lua's `@` or `=` prefix, or its source text
/// @param code four ints per instruction: see [Op]
/// @param lines the source line of each instruction
/// @param numbers the constants unboxed, with NaN for those that are not numbers
/// @param captures for each upvalue, its register in the enclosing function, or the bitwise complement of its upvalue
///     index in that function
/// @param subjects the names of operands for error messages: see [#subject]
@SuppressWarnings("ArrayRecordComponent") // array fields are safe, since equals() is never called
public record Prototype(
        String chunk,
        int[] code,
        int[] lines,
        LuaValue[] constants,
        double[] numbers,
        List<Prototype> functions,
        int[] captures,
        int parameters,
        boolean isVararg,
        int registers,
        Map<Long, Subject> subjects) {

    /// Identifies a variable in an error message.
    ///
    /// @param kind `local`, `global`, `field`, `method` or `upvalue`
    record Subject(String kind, String name) {
        @Override
        public String toString() {
            return kind + " '" + name + "'";
        }
    }

    /// The number of ints per instruction.
    static final int STRIDE = 4;

    /// Compiles Lua source code. Precompiled bytecode is unsafe and is never accepted.
    ///
    /// @param chunk the script's name: `@name` and `=name` are shown as `name`, other text as a quoted string
    /// @throws LuaError on a syntax error
    public static Prototype compile(LuaString source, String chunk) {
        return FunctionCompiler.compile(Parser.parse(source.bytes(), shown(chunk, 80)), chunk);
    }

    /// Formats a chunk name for runtime error messages.
    static String shown(String chunk) {
        return shown(chunk, 60);
    }

    private static String shown(String chunk, int max) {
        if (chunk.startsWith("@") || chunk.startsWith("=")) {
            return chunk.substring(1, Math.min(chunk.length(), max));
        }
        int nul = chunk.indexOf(0);
        String first =
                (nul < 0 ? chunk : chunk.substring(0, nul)).lines().findFirst().orElse("");
        int maxLength = max - " [string \"...\"] ".length() - 1;
        boolean isUntruncated = first.length() == (nul < 0 ? chunk.length() : nul) && first.length() <= maxLength;
        return "[string \"" + first.substring(0, Math.min(first.length(), maxLength)) + (isUntruncated ? "" : "...")
                + "\"]";
    }

    int line(int at) {
        return lines[at / STRIDE];
    }

    /// Returns the variable name of an operand of the instruction at `at`, or null if it has none.
    ///
    /// @param operand 0 for a, 1 for b, 2 for c; for [Op#CONCATENATE], the index among its input registers
    @Nullable
    Subject subject(int at, int operand) {
        return subjects.get(subjectKey(at, operand));
    }

    static long subjectKey(int at, int operand) {
        return (long) at << 8 | operand;
    }
}
