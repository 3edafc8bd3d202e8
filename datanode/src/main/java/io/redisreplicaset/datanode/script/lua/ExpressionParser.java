package io.redisreplicaset.datanode.script.lua;

import io.redisreplicaset.datanode.script.lua.Ast.Constant;
import io.redisreplicaset.datanode.script.lua.Ast.Expression;
import io.redisreplicaset.datanode.script.lua.Ast.Suffix;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses Lua expressions.
final class ExpressionParser {
    private static final int UNARY_BINDS = 8;

    private final Parser parser;
    private final Lexer lexer;

    ExpressionParser(Parser parser, Lexer lexer) {
        this.parser = parser;
        this.lexer = lexer;
    }

    List<Expression> list() {
        List<Expression> all = new ArrayList<>();
        do {
            all.add(expression());
        } while (parser.accept(Token.COMMA));
        return all;
    }

    Expression expression() {
        return expression(0);
    }

    /// Returns a binary operator's left precedence, or 0 for any other token.
    private static int bindsLeft(Token operator) {
        return switch (operator) {
            case OR -> 1;
            case AND -> 2;
            case LESS, GREATER, AT_MOST, AT_LEAST, UNEQUAL, EQUAL -> 3;
            case CONCAT -> 5;
            case PLUS, MINUS -> 6;
            case STAR, SLASH, PERCENT -> 7;
            case CARET -> 10;
            default -> 0;
        };
    }

    /// Returns the right precedence, which is lower for right-associative operators: `a ^ b ^ c` is `a ^ (b ^ c)`.
    private static int bindsRight(Token operator) {
        return operator == Token.CONCAT || operator == Token.CARET ? bindsLeft(operator) - 1 : bindsLeft(operator);
    }

    /// Parses a subexpression whose operators have a higher precedence than `binding`.
    private Expression expression(int binding) {
        parser.enter();
        Expression left = operand();
        while (bindsLeft(lexer.token()) > binding) {
            Token operator = lexer.token();
            lexer.advance();
            Expression right = expression(bindsRight(operator));
            int line = lexer.lineBefore();
            left = operator == Token.CONCAT
                    ? concatenated(left, right, line)
                    : Ast.chained(left, operator, right, line);
        }
        parser.leave();
        return left;
    }

    private static Expression concatenated(Expression left, Expression right, int line) {
        List<Expression> parts = new ArrayList<>(List.of(left));
        if (right instanceof Ast.Concatenation more) {
            parts.addAll(more.parts());
        } else {
            parts.add(right);
        }
        return new Ast.Concatenation(parts, line);
    }

    private Expression operand() {
        Token token = lexer.token();
        if (token != Token.NOT && token != Token.MINUS && token != Token.HASH) {
            return simple();
        }
        lexer.advance();
        Expression operand = expression(UNARY_BINDS);
        if (token == Token.MINUS && operand instanceof Constant(LuaNumber number)) {
            return new Constant(LuaNumber.of(-number.value()));
        }
        return new Ast.Unary(token, operand, lexer.lineBefore());
    }

    private Expression simple() {
        return switch (lexer.token()) {
            case NUMBER -> constant(LuaNumber.of(lexer.number()));
            case STRING -> constant(lexer.text());
            case NIL -> constant(LuaNil.NIL);
            case TRUE -> constant(LuaBoolean.TRUE);
            case FALSE -> constant(LuaBoolean.FALSE);
            case DOTS -> varargs();
            case OPEN_CURLY -> table();
            case FUNCTION -> {
                int line = lexer.line();
                lexer.advance();
                yield parser.functionBody(false, line);
            }
            default -> suffixed();
        };
    }

    private Expression constant(LuaValue value) {
        lexer.advance();
        return new Constant(value);
    }

    private Expression varargs() {
        if (!parser.scope().isVararg) {
            throw lexer.error("cannot use '...' outside a vararg function");
        }
        parser.scope().usesVarargs = true;
        lexer.advance();
        return new Ast.Varargs();
    }

    // ---- Parsing variables, indexing and calls

    private Expression primary() {
        int line = lexer.line();
        if (lexer.token() == Token.NAME) {
            return parser.scope().find(parser.name(), line);
        }
        if (lexer.token() != Token.OPEN_ROUND) {
            throw lexer.error("unexpected symbol");
        }
        lexer.advance();
        Expression inner = expression();
        parser.close(Token.CLOSE_ROUND, Token.OPEN_ROUND, line);
        return new Ast.Enclosed(inner);
    }

    /// Parses a variable or parenthesized expression, followed by any index and call suffixes.
    Expression suffixed() {
        Expression first = primary();
        List<Suffix> suffixes = new ArrayList<>();
        for (Suffix suffix = suffix(); suffix != null; suffix = suffix()) {
            suffixes.add(suffix);
        }
        return suffixes.isEmpty() ? first : new Ast.Suffixed(first, suffixes);
    }

    private @Nullable Suffix suffix() {
        int line = lexer.line();
        return switch (lexer.token()) {
            case DOT -> {
                lexer.advance();
                int nameLine = lexer.line();
                yield new Ast.Index(new Constant(parser.name()), nameLine);
            }
            case OPEN_SQUARE -> {
                lexer.advance();
                Expression key = expression();
                parser.require(Token.CLOSE_SQUARE);
                yield new Ast.Index(key, lexer.lineBefore());
            }
            case COLON -> {
                lexer.advance();
                LuaString method = parser.name();
                yield new Ast.Invocation(method, arguments(), line);
            }
            case OPEN_ROUND, STRING, OPEN_CURLY -> new Ast.Invocation(null, arguments(), line);
            default -> null;
        };
    }

    private List<Expression> arguments() {
        int line = lexer.line();
        return switch (lexer.token()) {
            case STRING -> List.of(constant(lexer.text()));
            case OPEN_CURLY -> List.of(table());
            case OPEN_ROUND -> {
                if (line != lexer.lineBefore()) {
                    throw lexer.error("ambiguous syntax (function call x new statement)");
                }
                lexer.advance();
                List<Expression> arguments = lexer.token() == Token.CLOSE_ROUND ? List.of() : list();
                parser.close(Token.CLOSE_ROUND, Token.OPEN_ROUND, line);
                yield arguments;
            }
            default -> throw lexer.error("function arguments expected");
        };
    }

    // ---- Parsing table constructors

    private Expression table() {
        int line = lexer.line();
        parser.require(Token.OPEN_CURLY);
        List<Ast.Field> fields = new ArrayList<>();
        boolean isOver = lexer.token() == Token.CLOSE_CURLY;
        while (!isOver) {
            fields.add(field());
            boolean hasMore = parser.accept(Token.COMMA) || parser.accept(Token.SEMICOLON);
            isOver = !hasMore || lexer.token() == Token.CLOSE_CURLY;
        }
        parser.close(Token.CLOSE_CURLY, Token.OPEN_CURLY, line);
        return new Ast.TableFields(fields, line);
    }

    private Ast.Field field() {
        Expression key = null;
        if (lexer.token() == Token.OPEN_SQUARE) {
            lexer.advance();
            key = expression();
            parser.require(Token.CLOSE_SQUARE);
            parser.require(Token.ASSIGN);
        } else if (lexer.token() == Token.NAME && lexer.isFollowedBy(Token.ASSIGN)) {
            key = new Constant(parser.name());
            lexer.advance();
        }
        Expression value = expression();
        return new Ast.Field(key, value, lexer.lineBefore());
    }
}
