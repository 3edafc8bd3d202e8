package io.redisreplicaset.datanode.script.lua;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The node types of the abstract syntax tree (AST).
///
/// Chains are stored as flat lists, so that a sum of 1,000 terms is not 1,000 levels deep.
final class Ast {
    private Ast() {}

    // ---- AST nodes for expressions

    sealed interface Expression {}

    /// A literal value.
    ///
    /// @param value nil, a boolean, a number or a string
    record Constant(LuaValue value) implements Expression {}

    /// The vararg expression `...`.
    record Varargs() implements Expression {}

    record Local(LocalVariable variable) implements Expression {}

    /// An upvalue: a variable of an enclosing function.
    record Captured(int upvalue, LuaString name) implements Expression {}

    record Global(LuaString name, int line) implements Expression {}

    /// A parenthesized expression, which yields only the first of multiple values.
    record Enclosed(Expression inner) implements Expression {}

    record Unary(Token operator, Expression operand, int line) implements Expression {}

    /// Binary operations applied from left to right, such as `a + b - c`. The parser appends to `links`.
    record Chain(Expression first, List<Link> links) implements Expression {}

    record Link(Token operator, Expression right, int line) {
        boolean isLogical() {
            return operator == Token.AND || operator == Token.OR;
        }
    }

    record Concatenation(List<Expression> parts, int line) implements Expression {}

    record TableFields(List<Field> fields, int line) implements Expression {}

    /// One item of a Lua table constructor.
    ///
    /// @param key null for a positional item
    record Field(@Nullable Expression key, Expression value, int line) {}

    record FunctionValue(Function function, int line) implements Expression {}

    /// An expression followed by index and call suffixes.
    record Suffixed(Expression first, List<Suffix> suffixes) implements Expression {
        Suffix last() {
            return suffixes.getLast();
        }
    }

    sealed interface Suffix {}

    record Index(Expression key, int line) implements Suffix {}

    /// The call part of an expression: the arguments, and any method name.
    ///
    /// @param method the name in `value:method()`, or null for a plain call
    record Invocation(@Nullable LuaString method, List<Expression> arguments, int line) implements Suffix {}

    // ---- AST nodes for statements

    sealed interface Statement {}

    record Block(List<Statement> statements) {}

    record Declaration(List<LocalVariable> variables, List<Expression> values, int line) implements Statement {}

    record LocalFunction(LocalVariable variable, FunctionValue function) implements Statement {}

    record Assignment(List<Expression> targets, List<Expression> values, int line) implements Statement {}

    record CallStatement(Suffixed call) implements Statement {}

    record Do(Block block) implements Statement {}

    record While(Expression condition, Block block, int line) implements Statement {}

    record Repeat(Block block, Expression condition, int line) implements Statement {}

    record If(List<Branch> branches, @Nullable Block otherwise, int line) implements Statement {}

    record Branch(Expression condition, Block block) {}

    /// A `for variable = start, limit, step` loop.
    ///
    /// @param step null for the default step of 1
    record NumericFor(
            LocalVariable variable,
            Expression start,
            Expression limit,
            @Nullable Expression step,
            Block block,
            int line)
            implements Statement {}

    record GenericFor(List<LocalVariable> variables, List<Expression> values, Block block, int line)
            implements Statement {}

    record Return(List<Expression> values, int line) implements Statement {}

    record Break(int line) implements Statement {}

    // ---- AST nodes for functions and their variables

    /// A function definition, or the top level of a script.
    ///
    /// @param captures the variables captured from the enclosing function
    /// @param argumentTable the implicit `arg` variable of a vararg function
    /// @param makesArgumentTable whether to fill `arg`; as in Lua 5.1, only if the function does not use `...`
    record Function(
            List<LocalVariable> parameters,
            boolean isVararg,
            @Nullable LocalVariable argumentTable,
            boolean makesArgumentTable,
            Block body,
            List<Capture> captures,
            int line,
            int endLine) {}

    /// An outer variable that a nested Lua function uses.
    ///
    /// @param variable the variable, if the directly enclosing function declares it; otherwise null
    /// @param upvalue if `variable` is null, its index among the enclosing function's own captured variables
    record Capture(LuaString name, @Nullable LocalVariable variable, int upvalue) {}

    /// A block-scoped local variable.
    static final class LocalVariable {
        final LuaString name;

        /// Whether a nested function uses the variable.
        boolean isCaptured;

        /// The register that the compiler assigned to the variable.
        int register;

        LocalVariable(LuaString name) {
            this.name = name;
        }
    }

    /// Appends an operator and its right operand to `left`, extending an existing chain if possible.
    static Expression chained(Expression left, Token operator, Expression right, int line) {
        Chain chain = left instanceof Chain begun ? begun : new Chain(left, new ArrayList<>());
        chain.links.add(new Link(operator, right, line));
        return chain;
    }
}
