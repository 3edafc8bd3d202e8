package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Ast.Constant;
import io.redisreplicaset.datanode.script.lua.Ast.Expression;
import io.redisreplicaset.datanode.script.lua.Ast.Index;
import io.redisreplicaset.datanode.script.lua.Ast.Invocation;
import io.redisreplicaset.datanode.script.lua.Ast.Suffixed;
import io.redisreplicaset.datanode.script.lua.Prototype.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compiles indexing, calls and expression lists, whose last item may yield multiple values.
///
/// A call's function and arguments, and later its results, occupy the first free registers.
final class CallCompiler {
    private final Emitter out;
    private final ExpressionCompiler expressions;

    CallCompiler(Emitter out, ExpressionCompiler expressions) {
        this.out = out;
        this.expressions = expressions;
    }

    /// Whether a Lua expression can yield multiple values: a function call or `...`.
    static boolean isOpen(Expression expression) {
        return expression instanceof Ast.Varargs
                || (expression instanceof Suffixed value && value.last() instanceof Invocation);
    }

    /// Returns the name that error messages use for a prefix of an expression, or null if it has none. For `a.b.c`
    /// with `count` 1, this is "field 'b'".
    static @Nullable Subject subject(Suffixed value, int count) {
        if (count == 0) {
            return ExpressionCompiler.subject(value.first());
        }
        if (!(value.suffixes().get(count - 1) instanceof Index index)) {
            return null;
        }
        return new Subject("field", index.key() instanceof Constant(LuaString name) ? name.latin() : "?");
    }

    // ---- Compiling indexing and function calls

    /// Compiles an index or call expression into the next free VM register, and reserves that register.
    int value(Suffixed value) {
        int target = out.free();
        int operand = prefix(value, value.suffixes().size());
        if (operand != target) {
            throw new IllegalStateException("an index or a call leaves its value in the first free register");
        }
        return target;
    }

    /// Compiles the first `count` index or call steps of an expression. For `a.b(c).d` with `count` 2, this is
    /// `a.b(c)`. Returns a newly reserved register with the result, or the operand for `a` if `count` is 0.
    private int prefix(Suffixed value, int count) {
        int target = out.free();
        int operand = expressions.operand(value.first());
        for (int i = 0; i < count; i++) {
            switch (value.suffixes().get(i)) {
                case Index index -> {
                    int key = expressions.operand(index.key());
                    out.name(out.emit(index.line(), Op.GET_ELEMENT, target, operand, key), 1, subject(value, i));
                }
                case Invocation call -> call(value, i, call, operand, target, 1);
            }
            out.free(target);
            operand = out.reserve(1);
        }
        return operand;
    }

    private void call(Suffixed value, int position, Invocation call, int function, int target, int results) {
        int arguments = prepare(value, position, call, function, target);
        boolean isOpen = expressions.calls().openValues(call.arguments());
        int count = arguments + call.arguments().size() - (isOpen ? 1 : 0);
        int at = out.emit(call.line(), isOpen ? Op.CALL_OPEN : Op.CALL, target, count, results);
        out.name(at, 0, called(value, position, call));
    }

    private static @Nullable Subject called(Suffixed value, int position, Invocation call) {
        LuaString method = call.method();
        return method == null ? subject(value, position) : new Subject("method", method.latin());
    }

    /// Emits the code that loads the called Lua function into register `target`. For `obj:method()`, it also loads
    /// `obj` into the next register, as the first argument.
    ///
    /// @return the number of arguments loaded: 1 for a method call, otherwise 0
    private int prepare(Suffixed value, int position, Invocation call, int function, int target) {
        LuaString method = call.method();
        out.free(target);
        if (method == null) {
            out.reserve(1);
            expressions.move(target, function);
            return 0;
        }
        out.reserve(2);
        int at = out.emit(call.line(), Op.GET_METHOD, target, function, out.constant(method));
        out.name(at, 1, subject(value, position));
        return 1;
    }

    /// Compiles a Lua function call. Its results go to the first free VM registers, which the caller must reserve
    /// if it needs them.
    void call(Suffixed value, int results) {
        int target = out.free();
        int last = value.suffixes().size() - 1;
        int function = prefix(value, last);
        call(value, last, (Invocation) value.last(), function, target, results);
        out.free(target);
    }

    /// Compiles a tail call.
    void tailCall(Suffixed value) {
        int target = out.free();
        int last = value.suffixes().size() - 1;
        int function = prefix(value, last);
        Invocation call = (Invocation) value.last();
        int arguments = prepare(value, last, call, function, target);
        boolean isOpen = openValues(call.arguments());
        int count = arguments + call.arguments().size() - (isOpen ? 1 : 0);
        int at = out.emit(call.line(), isOpen ? Op.TAIL_CALL_OPEN : Op.TAIL_CALL, target, count, Op.OPEN);
        out.name(at, 0, called(value, last, call));
        out.free(target);
    }

    // ---- Compiling expression lists

    /// Compiles a Lua function call or `...` and keeps all its values for the next instruction, as for `g()` in
    /// `f(g())`.
    void open(Expression expression) {
        if (expression instanceof Suffixed value) {
            call(value, Op.OPEN);
        } else {
            out.emit(0, Op.GET_VARARGS, 0, Op.OPEN, 0);
        }
    }

    /// Compiles the expressions into the next free registers and reserves them.
    ///
    /// @return whether the last expression yields a variable number of values
    boolean openValues(List<Expression> values) {
        for (int i = 0; i < values.size(); i++) {
            if (i == values.size() - 1 && isOpen(values.get(i))) {
                open(values.get(i));
                return true;
            }
            expressions.next(values.get(i));
        }
        return false;
    }

    /// Compiles exactly `wanted` values into the next free registers and reserves them. Missing values become nil.
    void values(List<Expression> values, int wanted, int line) {
        int first = out.free();
        for (int i = 0; i < values.size(); i++) {
            Expression value = values.get(i);
            int missing = wanted - i;
            if (i == values.size() - 1 && missing > 0 && isOpen(value)) {
                several(value, missing);
                return;
            }
            expressions.next(value);
            if (missing <= 0) {
                out.free(first + wanted);
            }
        }
        int missing = wanted - values.size();
        if (missing > 0) {
            out.emit(line, Op.CLEAR, out.reserve(missing), missing, 0);
        }
    }

    private void several(Expression value, int count) {
        if (value instanceof Suffixed call) {
            call(call, count);
            out.reserve(count);
        } else {
            out.emit(0, Op.GET_VARARGS, out.reserve(count), count, 0);
        }
    }

    // ---- Compiling assignments

    /// Compiles the assignment `target = value`.
    void assign(Expression target, Expression value, int line) {
        if (target instanceof Ast.Local(var variable)) {
            expressions.into(value, variable.register);
            return;
        }
        int[] targetOperands = target instanceof Suffixed element ? targetOperands(element, false) : new int[0];
        store(target, targetOperands, expressions.operand(value), line);
    }

    /// Compiles `t` and `k` of the Lua assignment `t[k] = v`, and returns their operands.
    ///
    /// @param isKept whether to copy local variables first, because the same statement may change them, as in
    ///     `t[k], k = 1, 2`
    int[] targetOperands(Suffixed element, boolean isKept) {
        int last = element.suffixes().size() - 1;
        int table = kept(prefix(element, last), isKept && last == 0);
        Expression key = ((Index) element.last()).key();
        return new int[] {table, kept(expressions.operand(key), isKept && key instanceof Ast.Local)};
    }

    private int kept(int operand, boolean isCopied) {
        if (!isCopied || operand < 0) {
            return operand;
        }
        int copy = out.reserve(1);
        expressions.move(copy, operand);
        return copy;
    }

    void store(Expression target, int[] targetOperands, int value, int line) {
        switch (target) {
            case Ast.Local(var variable) -> expressions.move(variable.register, value);
            case Ast.Captured(int upvalue, var _) -> out.emit(line, Op.SET_CAPTURED, upvalue, value, 0);
            case Ast.Global(var name, var _) -> out.emit(line, Op.SET_GLOBAL, out.constant(name), value, 0);
            case Suffixed element -> {
                int at = out.emit(line, Op.SET_ELEMENT, targetOperands[0], targetOperands[1], value);
                out.name(at, 0, subject(element, element.suffixes().size() - 1));
            }
            default -> throw new IllegalStateException("invalid assignment target");
        }
    }
}
