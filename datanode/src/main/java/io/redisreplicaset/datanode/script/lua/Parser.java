package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Ast.Block;
import io.redisreplicaset.datanode.script.lua.Ast.Branch;
import io.redisreplicaset.datanode.script.lua.Ast.Expression;
import io.redisreplicaset.datanode.script.lua.Ast.FunctionValue;
import io.redisreplicaset.datanode.script.lua.Ast.LocalVariable;
import io.redisreplicaset.datanode.script.lua.Ast.Statement;
import io.redisreplicaset.datanode.script.lua.Ast.Suffixed;
import java.util.ArrayList;
import java.util.List;

/// Parses Lua statements into an AST.
final class Parser {
    /// The same nesting limit as in C Lua. It bounds the parser's recursion.
    private static final int MAX_LEVELS = 200;

    private final Lexer lexer;
    private final ExpressionParser expressions;
    private Scope scope;
    private int levels;

    private Parser(byte[] source, String chunk) {
        lexer = new Lexer(source, chunk);
        scope = new Scope(null, 0, true);
        expressions = new ExpressionParser(this, lexer);
    }

    /// Parses a whole script as the body of a vararg function.
    ///
    /// @throws LuaError on a syntax error
    static Ast.Function parse(byte[] source, String chunk) {
        Parser parser = new Parser(source, chunk);
        Block body = parser.block();
        parser.expect(Token.END_OF_TEXT);
        return new Ast.Function(List.of(), true, null, false, body, List.of(), 0, parser.lexer.line());
    }

    Scope scope() {
        return scope;
    }

    // ---- Consuming tokens, and enforcing the parser's limits

    void enter() {
        if (++levels > MAX_LEVELS) {
            throw lexer.errorWithoutToken("chunk has too many syntax levels");
        }
    }

    void leave() {
        levels--;
    }

    boolean accept(Token wanted) {
        if (lexer.token() != wanted) {
            return false;
        }
        lexer.advance();
        return true;
    }

    void expect(Token wanted) {
        if (lexer.token() != wanted) {
            throw lexer.error("'" + wanted.text + "' expected");
        }
    }

    void require(Token wanted) {
        expect(wanted);
        lexer.advance();
    }

    /// Consumes the closing token that matches `opener`, or throws a syntax error.
    void close(Token wanted, Token opener, int openedAt) {
        if (accept(wanted)) {
            return;
        }
        if (openedAt == lexer.line()) {
            expect(wanted);
        }
        throw lexer.error("'" + wanted.text + "' expected (to close '" + opener.text + "' at line " + openedAt + ")");
    }

    LuaString name() {
        expect(Token.NAME);
        LuaString name = lexer.text();
        lexer.advance();
        return name;
    }

    private void declare(LocalVariable variable) {
        scope.declare(variable);
        if (scope.mark() > Scope.MAX_LOCALS) {
            throw tooMany(Scope.MAX_LOCALS, "local variables");
        }
    }

    private LuaError tooMany(int max, String what) {
        String function = scope.line == 0 ? "main function" : "function at line " + scope.line;
        return lexer.errorWithoutToken(function + " has more than " + max + " " + what);
    }

    // ---- Parsing blocks and their statements

    private boolean isAtEndOfBlock() {
        return switch (lexer.token()) {
            case ELSE, ELSEIF, END, UNTIL, END_OF_TEXT -> true;
            default -> false;
        };
    }

    private Block block() {
        int mark = scope.mark();
        Block block = statements();
        scope.leaveBlock(mark);
        return block;
    }

    private Block statements() {
        enter();
        List<Statement> statements = new ArrayList<>();
        boolean isOver = false;
        while (!isOver && !isAtEndOfBlock()) {
            Statement statement = statement();
            statements.add(statement);
            isOver = statement instanceof Ast.Return || statement instanceof Ast.Break;
            accept(Token.SEMICOLON);
        }
        leave();
        return new Block(statements);
    }

    private Block loopBlock() {
        scope.loops++;
        Block block = block();
        scope.loops--;
        return block;
    }

    private Statement statement() {
        int line = lexer.line();
        return switch (lexer.token()) {
            case IF -> condition(line);
            case WHILE -> whileLoop(line);
            case DO -> {
                lexer.advance();
                Block block = block();
                close(Token.END, Token.DO, line);
                yield new Ast.Do(block);
            }
            case FOR -> forLoop(line);
            case REPEAT -> repeatLoop(line);
            case FUNCTION -> function(line);
            case LOCAL -> {
                lexer.advance();
                yield accept(Token.FUNCTION) ? localFunction() : declaration();
            }
            case RETURN -> returned(line);
            case BREAK -> {
                lexer.advance();
                if (scope.loops == 0) {
                    throw lexer.error("no loop to break");
                }
                yield new Ast.Break(line);
            }
            default -> callOrAssignment();
        };
    }

    private Statement condition(int line) {
        List<Branch> branches = new ArrayList<>();
        Block otherwise = null;
        do {
            lexer.advance();
            Expression condition = expressions.expression();
            require(Token.THEN);
            branches.add(new Branch(condition, block()));
        } while (lexer.token() == Token.ELSEIF);
        if (accept(Token.ELSE)) {
            otherwise = block();
        }
        close(Token.END, Token.IF, line);
        return new Ast.If(branches, otherwise, line);
    }

    private Statement whileLoop(int line) {
        lexer.advance();
        Expression condition = expressions.expression();
        require(Token.DO);
        Block block = loopBlock();
        close(Token.END, Token.WHILE, line);
        return new Ast.While(condition, block, line);
    }

    /// The `until` condition is in the scope of the loop body's local variables.
    private Statement repeatLoop(int line) {
        lexer.advance();
        int mark = scope.mark();
        scope.loops++;
        Block block = statements();
        scope.loops--;
        close(Token.UNTIL, Token.REPEAT, line);
        Expression condition = expressions.expression();
        scope.leaveBlock(mark);
        return new Ast.Repeat(block, condition, line);
    }

    private Statement forLoop(int line) {
        lexer.advance();
        LuaString first = name();
        return switch (lexer.token()) {
            case ASSIGN -> numericFor(new LocalVariable(first), line);
            case COMMA, IN -> genericFor(new LocalVariable(first), line);
            default -> throw lexer.error("'=' or 'in' expected");
        };
    }

    private Statement numericFor(LocalVariable variable, int line) {
        lexer.advance();
        Expression start = expressions.expression();
        require(Token.COMMA);
        Expression limit = expressions.expression();
        Expression step = accept(Token.COMMA) ? expressions.expression() : null;
        Block block = forBlock(List.of(variable), line);
        return new Ast.NumericFor(variable, start, limit, step, block, line);
    }

    private Statement genericFor(LocalVariable first, int line) {
        List<LocalVariable> variables = new ArrayList<>(List.of(first));
        while (accept(Token.COMMA)) {
            variables.add(new LocalVariable(name()));
        }
        require(Token.IN);
        List<Expression> values = expressions.list();
        Block block = forBlock(variables, line);
        return new Ast.GenericFor(variables, values, block, line);
    }

    private Block forBlock(List<LocalVariable> variables, int line) {
        require(Token.DO);
        int mark = scope.mark();
        variables.forEach(this::declare);
        Block block = loopBlock();
        scope.leaveBlock(mark);
        close(Token.END, Token.FOR, line);
        return block;
    }

    private Statement returned(int line) {
        lexer.advance();
        boolean isBare = isAtEndOfBlock() || lexer.token() == Token.SEMICOLON;
        return new Ast.Return(isBare ? List.of() : expressions.list(), line);
    }

    private Statement declaration() {
        List<LocalVariable> variables = new ArrayList<>();
        do {
            variables.add(new LocalVariable(name()));
        } while (accept(Token.COMMA));
        List<Expression> values = accept(Token.ASSIGN) ? expressions.list() : List.of();
        int line = lexer.lineBefore();
        variables.forEach(this::declare);
        return new Ast.Declaration(variables, values, line);
    }

    private Statement callOrAssignment() {
        Expression first = expressions.suffixed();
        if (first instanceof Suffixed call && call.last() instanceof Ast.Invocation) {
            return new Ast.CallStatement(call);
        }
        List<Expression> targets = new ArrayList<>(List.of(assignable(first)));
        while (accept(Token.COMMA)) {
            if (targets.size() >= MAX_LEVELS) {
                throw tooMany(MAX_LEVELS, "variables in assignment");
            }
            targets.add(assignable(expressions.suffixed()));
        }
        require(Token.ASSIGN);
        List<Expression> values = expressions.list();
        return new Ast.Assignment(targets, values, lexer.lineBefore());
    }

    private Expression assignable(Expression target) {
        return switch (target) {
            case Ast.Local _, Ast.Captured _, Ast.Global _ -> target;
            case Suffixed value when value.last() instanceof Ast.Index -> target;
            default -> throw lexer.error("syntax error");
        };
    }

    // ---- Parsing function definitions

    private Statement function(int line) {
        lexer.advance();
        int nameLine = lexer.line();
        Expression target = scope.find(name(), nameLine);
        List<Ast.Suffix> path = new ArrayList<>();
        boolean isMethod = false;
        while (!isMethod && (lexer.token() == Token.DOT || lexer.token() == Token.COLON)) {
            isMethod = lexer.token() == Token.COLON;
            lexer.advance();
            int keyLine = lexer.line();
            path.add(new Ast.Index(new Ast.Constant(name()), keyLine));
        }
        FunctionValue function = functionBody(isMethod, line);
        return new Ast.Assignment(
                List.of(path.isEmpty() ? target : new Suffixed(target, path)), List.of(function), line);
    }

    private Statement localFunction() {
        LocalVariable variable = new LocalVariable(name());
        declare(variable);
        return new Ast.LocalFunction(variable, functionBody(false, lexer.line()));
    }

    /// Parses a function from its parameter list through `end`.
    FunctionValue functionBody(boolean isMethod, int line) {
        require(Token.OPEN_ROUND);
        List<LocalVariable> parameters = new ArrayList<>();
        if (isMethod) {
            parameters.add(new LocalVariable(LuaString.of("self")));
        }
        boolean isVararg = false;
        if (lexer.token() != Token.CLOSE_ROUND) {
            do {
                isVararg = accept(Token.DOTS);
                if (!isVararg) {
                    if (lexer.token() != Token.NAME) {
                        throw lexer.error("<name> or '...' expected");
                    }
                    parameters.add(new LocalVariable(name()));
                }
            } while (!isVararg && accept(Token.COMMA));
        }
        require(Token.CLOSE_ROUND);
        Scope outer = scope;
        scope = new Scope(outer, line, isVararg);
        parameters.forEach(this::declare);
        LocalVariable argumentTable = isVararg ? new LocalVariable(LuaString.of("arg")) : null;
        if (argumentTable != null) {
            declare(argumentTable);
        }
        Block body = block();
        int endLine = lexer.line();
        close(Token.END, Token.FUNCTION, line);
        if (scope.captures().size() > Scope.MAX_UPVALUES) {
            throw tooMany(Scope.MAX_UPVALUES, "upvalues");
        }
        Ast.Function function = new Ast.Function(
                parameters, isVararg, argumentTable, !scope.usesVarargs, body, scope.captures(), line, endLine);
        scope = outer;
        return new FunctionValue(function, endLine);
    }
}
