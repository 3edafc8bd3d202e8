package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Ast.Chain;
import io.redisreplicaset.datanode.script.lua.Ast.Constant;
import io.redisreplicaset.datanode.script.lua.Ast.Expression;
import io.redisreplicaset.datanode.script.lua.Ast.Link;
import io.redisreplicaset.datanode.script.lua.Ast.Suffixed;
import io.redisreplicaset.datanode.script.lua.Prototype.Subject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compiles expressions to instructions.
///
/// An *operand* is a local variable's register, a constant, or a temporary register, which the caller must free.
/// [CallCompiler] compiles calls.
final class ExpressionCompiler {
    private static final int MAX_EXACT_LENGTH = 16;

    private final Emitter out;
    private final String chunk;
    private final CallCompiler calls;

    ExpressionCompiler(Emitter out, String chunk) {
        this.out = out;
        this.chunk = chunk;
        this.calls = new CallCompiler(out, this);
    }

    CallCompiler calls() {
        return calls;
    }

    // ---- Compiling an expression to a single value

    int operand(Expression expression) {
        return switch (expression) {
            case Constant(var value) -> out.constant(value);
            case Ast.Local(var variable) -> variable.register;
            case Ast.Enclosed(var inner) -> operand(inner);
            default -> next(expression);
        };
    }

    /// Compiles the expression into the next free register and reserves it.
    int next(Expression expression) {
        return switch (expression) {
            case Suffixed value -> calls.value(value);
            case Chain chain -> {
                int target = out.reserve(1);
                int mark = out.free();
                move(target, chained(chain, chain.links().size(), target));
                out.free(mark);
                yield target;
            }
            case Ast.TableFields fields -> {
                int target = out.reserve(1);
                table(fields, target);
                yield target;
            }
            case Ast.Enclosed(var inner) -> next(inner);
            default -> {
                int target = out.reserve(1);
                into(expression, target);
                yield target;
            }
        };
    }

    /// Compiles the expression into `target`, which is written last because the expression may read it.
    void into(Expression expression, int target) {
        int mark = out.free();
        switch (expression) {
            case Constant _, Ast.Local _, Suffixed _, Ast.TableFields _ -> move(target, operand(expression));
            case Ast.Enclosed(var inner) -> into(inner, target);
            case Ast.Captured(int upvalue, var _) -> out.emit(0, Op.GET_CAPTURED, target, upvalue, 0);
            case Ast.Global(var name, int line) -> out.emit(line, Op.GET_GLOBAL, target, out.constant(name), 0);
            case Ast.Varargs() -> out.emit(0, Op.GET_VARARGS, target, 1, 0);
            case Ast.Unary unary -> unary(unary, target);
            case Ast.Concatenation parts -> concatenation(parts, target);
            case Ast.FunctionValue(var function, int line) -> {
                int index = out.function(FunctionCompiler.compile(function, chunk));
                out.emit(line, Op.NEW_FUNCTION, target, index, 0);
            }
            case Chain chain -> {
                Link last = chain.links().getLast();
                if (last.isLogical()) {
                    move(target, operand(chain));
                } else {
                    int before = chained(chain, chain.links().size() - 1, out.reserve(1));
                    apply(last, target, before, chain.links().size() == 1 ? subject(chain.first()) : null);
                }
            }
        }
        out.free(mark);
    }

    void move(int target, int operand) {
        if (target != operand) {
            out.emit(0, Op.MOVE, target, operand, 0);
        }
    }

    /// Describes the expression for error messages. Returns null if it has no name.
    static @Nullable Subject subject(Expression expression) {
        return switch (expression) {
            case Ast.Local(var variable) -> new Subject("local", variable.name.latin());
            case Ast.Captured(var _, var name) -> new Subject("upvalue", name.latin());
            case Ast.Global(var name, var _) -> new Subject("global", name.latin());
            case Ast.Enclosed(var inner) -> subject(inner);
            case Suffixed value -> CallCompiler.subject(value, value.suffixes().size());
            default -> null;
        };
    }

    // ---- Compiling unary and binary operators

    private void unary(Ast.Unary unary, int target) {
        int operand = operand(unary.operand());
        int op = switch (unary.operator()) {
            case MINUS -> Op.NEGATE;
            case NOT -> Op.NOT;
            default -> Op.LENGTH;
        };
        out.name(out.emit(unary.line(), op, target, operand, 0), 1, subject(unary.operand()));
    }

    private void concatenation(Ast.Concatenation concatenation, int target) {
        List<Expression> parts = concatenation.parts();
        int first = out.free();
        parts.forEach(this::next);
        int at = out.emit(concatenation.line(), Op.CONCATENATE, target, first, parts.size());
        for (int i = 0; i < parts.size(); i++) {
            out.name(at, i, subject(parts.get(i)));
        }
    }

    /// Compiles the first `count` operations of an expression. For `a + b - c` with `count` 1, this is `a + b`.
    ///
    /// @param scratch a register for intermediate results
    /// @return where the result is: `scratch`, or the first operand if `count` is 0
    private int chained(Chain chain, int count, int scratch) {
        int value = operand(chain.first());
        int mark = out.free();
        Subject name = subject(chain.first());
        for (Link link : chain.links().subList(0, count)) {
            if (link.isLogical()) {
                move(scratch, value);
                int jump = out.emit(
                        link.line(), link.operator() == Token.AND ? Op.JUMP_UNLESS : Op.JUMP_IF, 0, scratch, 0);
                into(link.right(), scratch);
                out.patchToHere(jump);
            } else {
                apply(link, scratch, value, name);
            }
            out.free(mark);
            value = scratch;
            name = null;
        }
        return value;
    }

    private void apply(Link link, int target, int left, @Nullable Subject leftName) {
        int right = operand(link.right());
        boolean isSwapped = link.operator() == Token.GREATER || link.operator() == Token.AT_LEAST;
        int at = out.emit(link.line(), op(link.operator()), target, isSwapped ? right : left, isSwapped ? left : right);
        out.name(at, 1, leftName);
        out.name(at, 2, subject(link.right()));
    }

    private static int op(Token operator) {
        return switch (operator) {
            case PLUS -> Op.ADD;
            case MINUS -> Op.SUBTRACT;
            case STAR -> Op.MULTIPLY;
            case SLASH -> Op.DIVIDE;
            case PERCENT -> Op.MODULO;
            case CARET -> Op.POWER;
            case EQUAL -> Op.EQUAL;
            case UNEQUAL -> Op.UNEQUAL;
            case LESS, GREATER -> Op.LESS;
            case AT_MOST, AT_LEAST -> Op.AT_MOST;
            default -> throw new IllegalStateException("no operator: " + operator);
        };
    }

    // ---- Compiling conditions to jumps

    /// Emits jumps that are taken if the condition is false.
    ///
    /// @return the jumps, whose targets the caller must patch
    List<Integer> jumpUnless(Expression condition) {
        int mark = out.free();
        List<Integer> jumps = new ArrayList<>();
        switch (condition) {
            case Ast.Enclosed(var inner) -> jumps.addAll(jumpUnless(inner));
            case Constant(var value) when value.isTrue() -> {}
            case Chain chain -> {
                List<Link> links = chain.links();
                int first = links.size();
                while (first > 0 && links.get(first - 1).operator() == Token.AND) {
                    first--;
                }
                jumps.addAll(first == 0 ? jumpUnless(chain.first()) : List.of(jumpUnless(chain, first)));
                out.free(mark);
                links.subList(first, links.size()).forEach(link -> jumps.addAll(jumpUnless(link.right())));
            }
            case Ast.Unary(var operator, var operand, int line)
            when operator == Token.NOT -> jumps.add(out.emit(line, Op.JUMP_IF, 0, operand(operand), 0));
            default -> jumps.add(out.emit(0, Op.JUMP_UNLESS, 0, operand(condition), 0));
        }
        out.free(mark);
        return jumps;
    }

    private int jumpUnless(Chain chain, int count) {
        int scratch = out.reserve(1);
        Link last = chain.links().get(count - 1);
        int op = last.isLogical() ? Op.ADD : op(last.operator());
        if (op < Op.EQUAL || op > Op.AT_MOST) {
            return out.emit(last.line(), Op.JUMP_UNLESS, 0, chained(chain, count, scratch), 0);
        }
        int left = chained(chain, count - 1, scratch);
        int right = operand(last.right());
        boolean isSwapped = last.operator() == Token.GREATER || last.operator() == Token.AT_LEAST;
        int jump = op - Op.EQUAL + Op.JUMP_UNLESS_EQUAL;
        return out.emit(last.line(), jump, 0, isSwapped ? right : left, isSwapped ? left : right);
    }

    // ---- Compiling table constructors

    @SuppressWarnings("ReferenceEquality") // the last field is found with ==, since fields can be equal
    private void table(Ast.TableFields table, int target) {
        List<Ast.Field> fields = table.fields();
        boolean isOpen = !fields.isEmpty()
                && fields.getLast().key() == null
                && CallCompiler.isOpen(fields.getLast().value());
        int withKey = (int) fields.stream().filter(field -> field.key() != null).count();
        int positional = fields.size() - withKey - (isOpen ? 1 : 0);
        out.emit(table.line(), Op.NEW_TABLE, target, rounded(positional), rounded(withKey));
        int first = out.free();
        int before = 0;
        int waiting = 0;
        for (Ast.Field field : fields) {
            if (waiting == Op.ELEMENTS_AT_ONCE) {
                out.emit(field.line(), Op.SET_ELEMENTS, target, first, before * Op.COUNT_LIMIT + waiting);
                before += waiting;
                waiting = 0;
                out.free(first);
            }
            Expression key = field.key();
            if (key != null) {
                int mark = out.free();
                int keyOperand = operand(key);
                out.emit(field.line(), Op.SET_ELEMENT, target, keyOperand, operand(field.value()));
                out.free(mark);
            } else if (isOpen && field == fields.getLast()) {
                calls.open(field.value());
            } else {
                next(field.value());
                waiting++;
            }
        }
        if (waiting > 0 || isOpen) {
            int op = isOpen ? Op.SET_ELEMENTS_OPEN : Op.SET_ELEMENTS;
            out.emit(table.line(), op, target, first, before * Op.COUNT_LIMIT + waiting);
        }
        out.free(first);
    }

    /// Rounds a table size up to four significant bits, as C Lua does to store it in one byte.
    private static int rounded(int length) {
        int shift = 0;
        int mantissa = length;
        while (mantissa >= MAX_EXACT_LENGTH) {
            mantissa = (mantissa + 1) >> 1;
            shift++;
        }
        return mantissa << shift;
    }
}
