package io.redisreplicaset.datanode.script.lua;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/// Splits Lua source code into tokens.
final class Lexer {
    private static final int END = -1;
    private static final Set<Token> PUNCTUATION =
            EnumSet.of(Token.COMMA, Token.SEMICOLON, Token.CLOSE_ROUND, Token.CLOSE_CURLY, Token.CLOSE_SQUARE);

    private final byte[] source;
    private final String chunk;
    private int at;
    private int start;
    private int line = 1;

    private Token token = Token.END_OF_TEXT;
    private LuaString text = LuaString.EMPTY;
    private double number;
    private int lineBefore = 1;

    /// @param chunk the script's name in error messages
    Lexer(byte[] source, String chunk) {
        this.source = source;
        this.chunk = chunk;
        advance();
    }

    /// Counts the source's tokens, except separators and closing brackets, which add nothing to the syntax tree.
    static long countTokens(byte[] source) {
        long count = 0;
        try {
            for (Lexer lexer = new Lexer(source, ""); lexer.token != Token.END_OF_TEXT; lexer.advance()) {
                count += PUNCTUATION.contains(lexer.token) ? 0 : 1;
            }
        } catch (LuaError _) {
            // The parser reads no further either, and reports the error.
        }
        return count;
    }

    /// The current token.
    Token token() {
        return token;
    }

    /// The text of the current name or string token.
    LuaString text() {
        return text;
    }

    /// The value of the current number token.
    double number() {
        return number;
    }

    /// The current line number.
    int line() {
        return line;
    }

    /// The line on which the previous token ended.
    int lineBefore() {
        return lineBefore;
    }

    void advance() {
        lineBefore = line;
        token = read();
    }

    /// Whether the next token is `wanted`. Does not consume it.
    boolean isFollowedBy(Token wanted) {
        int keptAt = at;
        int keptStart = start;
        int keptLine = line;
        LuaString keptText = text;
        double keptNumber = number;
        boolean isIt = read() == wanted;
        at = keptAt;
        start = keptStart;
        line = keptLine;
        text = keptText;
        number = keptNumber;
        return isIt;
    }

    // ---- Building syntax errors

    /// Creates a syntax error that quotes the current token.
    LuaError error(String message) {
        String shown = token == Token.NAME || token == Token.STRING || token == Token.NUMBER || token == Token.OTHER
                ? raw()
                : token.text;
        // If the offending token is a NUL byte, omit "near '…'" from the error. C Lua cannot print it either, because
        // NUL ends a C string.
        return token == Token.OTHER && source[start] == 0 ? errorWithoutToken(message) : error(message, shown);
    }

    private LuaError error(String message, String near) {
        return new LuaError(LuaString.of(chunk + ":" + line + ": " + message + " near '" + near + "'"));
    }

    LuaError errorWithoutToken(String message) {
        return new LuaError(LuaString.of(chunk + ":" + line + ": " + message));
    }

    /// Returns the current token's source text, or `char(n)` for a control character.
    private String raw() {
        String word = new LuaString(Arrays.copyOfRange(source, start, at)).latin();
        boolean isControl = token == Token.OTHER && (word.charAt(0) < ' ' || word.charAt(0) == 127);
        return isControl ? "char(" + (int) word.charAt(0) + ")" : word;
    }

    // ---- Scanning names, numbers, symbols and comments

    private int peek(int ahead) {
        return at + ahead < source.length ? source[at + ahead] & 0xFF : END;
    }

    private Token read() {
        while (true) {
            start = at;
            int c = peek(0);
            switch (c) {
                case END -> {
                    return Token.END_OF_TEXT;
                }
                case '\n', '\r' -> newLine();
                case ' ', '\t', 11, '\f' -> at++;
                case '-' -> {
                    if (peek(1) != '-') {
                        return take(1, Token.MINUS);
                    }
                    comment();
                }
                default -> {
                    return word(c);
                }
            }
        }
    }

    private Token take(int count, Token result) {
        at += count;
        return result;
    }

    /// Consumes one line break: LF, CR, CRLF or LFCR.
    private void newLine() {
        int first = peek(0);
        int second = peek(1);
        at += (second == '\n' || second == '\r') && second != first ? 2 : 1;
        line++;
    }

    private void comment() {
        at += 2;
        if (peek(0) == '[') {
            int level = bracketLevel();
            if (level >= 0) {
                longText(level, "unfinished long comment");
                return;
            }
        }
        while (peek(0) != END && peek(0) != '\n' && peek(0) != '\r') {
            at++;
        }
    }

    private Token word(int c) {
        boolean doubled = peek(1) == '=';
        return switch (c) {
            case '+' -> take(1, Token.PLUS);
            case '*' -> take(1, Token.STAR);
            case '/' -> take(1, Token.SLASH);
            case '%' -> take(1, Token.PERCENT);
            case '^' -> take(1, Token.CARET);
            case '#' -> take(1, Token.HASH);
            case '(' -> take(1, Token.OPEN_ROUND);
            case ')' -> take(1, Token.CLOSE_ROUND);
            case '{' -> take(1, Token.OPEN_CURLY);
            case '}' -> take(1, Token.CLOSE_CURLY);
            case ']' -> take(1, Token.CLOSE_SQUARE);
            case ';' -> take(1, Token.SEMICOLON);
            case ':' -> take(1, Token.COLON);
            case ',' -> take(1, Token.COMMA);
            case '=' -> doubled ? take(2, Token.EQUAL) : take(1, Token.ASSIGN);
            case '<' -> doubled ? take(2, Token.AT_MOST) : take(1, Token.LESS);
            case '>' -> doubled ? take(2, Token.AT_LEAST) : take(1, Token.GREATER);
            case '~' -> doubled ? take(2, Token.UNEQUAL) : take(1, Token.OTHER);
            case '[' -> square();
            case '"', '\'' -> quoted(c);
            case '.' -> dot();
            default -> isDigit(c) ? numeral() : name(c);
        };
    }

    private Token square() {
        int level = bracketLevel();
        if (level >= 0) {
            text = longText(level, "unfinished long string");
            return Token.STRING;
        }
        if (peek(1) == '=') {
            throw error("invalid long string delimiter", "[=");
        }
        return take(1, Token.OPEN_SQUARE);
    }

    private Token dot() {
        if (isDigit(peek(1))) {
            return numeral();
        }
        if (peek(1) != '.') {
            return take(1, Token.DOT);
        }
        return peek(2) == '.' ? take(3, Token.DOTS) : take(2, Token.CONCAT);
    }

    private Token name(int first) {
        if (!isLetter(first)) {
            return take(1, Token.OTHER);
        }
        while (isLetter(peek(0)) || isDigit(peek(0))) {
            at++;
        }
        text = new LuaString(Arrays.copyOfRange(source, start, at));
        return Objects.requireNonNullElse(Token.reserved(text.latin()), Token.NAME);
    }

    private static boolean isLetter(int c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private Token numeral() {
        while (isDigit(peek(0)) || peek(0) == '.') {
            at++;
        }
        if (peek(0) == 'e' || peek(0) == 'E') {
            at++;
            if (peek(0) == '+' || peek(0) == '-') {
                at++;
            }
        }
        while (isLetter(peek(0)) || isDigit(peek(0))) {
            at++;
        }
        LuaString word = new LuaString(Arrays.copyOfRange(source, start, at));
        LuaNumber parsed = NumberText.parse(word);
        if (parsed == null) {
            throw error("malformed number", word.latin());
        }
        number = parsed.value();
        return Token.NUMBER;
    }

    // ---- Scanning quoted and long-bracket strings

    /// Returns the number of `=` in the opening bracket of a long string or comment, or -1 if none starts here.
    private int bracketLevel() {
        int level = 0;
        while (peek(1 + level) == '=') {
            level++;
        }
        return peek(1 + level) == '[' ? level : -1;
    }

    private LuaString longText(int level, String message) {
        at += level + 2;
        if (peek(0) == '\n' || peek(0) == '\r') {
            newLine();
        }
        Bytes bytes = new Bytes();
        while (true) {
            int c = peek(0);
            if (c == END) {
                throw error(message, Token.END_OF_TEXT.text);
            }
            if (c == ']' && closes(level)) {
                at += level + 2;
                return bytes.string();
            }
            if (c == '[' && level == 0 && peek(1) == '[') {
                throw error("nesting of [[...]] is deprecated", "[[");
            }
            if (c == '\n' || c == '\r') {
                newLine();
                bytes.add('\n');
            } else {
                bytes.add(c);
                at++;
            }
        }
    }

    private boolean closes(int level) {
        for (int i = 1; i <= level; i++) {
            if (peek(i) != '=') {
                return false;
            }
        }
        return peek(level + 1) == ']';
    }

    private Token quoted(int quote) {
        at++;
        Bytes bytes = new Bytes();
        while (peek(0) != quote) {
            int c = peek(0);
            if (c == END) {
                throw error("unfinished string", Token.END_OF_TEXT.text);
            }
            if (c == '\n' || c == '\r') {
                throw error("unfinished string", new LuaString(Arrays.copyOfRange(source, start, at)).latin());
            }
            at++;
            if (c == '\\') {
                escaped(bytes);
            } else {
                bytes.add(c);
            }
        }
        at++;
        text = bytes.string();
        return Token.STRING;
    }

    private void escaped(Bytes bytes) {
        int c = peek(0);
        if (c == '\n' || c == '\r') {
            newLine();
            bytes.add('\n');
        } else if (isDigit(c)) {
            int code = 0;
            for (int i = 0; i < 3 && isDigit(peek(0)); i++) {
                code = code * 10 + peek(0) - '0';
                at++;
            }
            if (code > 255) {
                throw error("escape sequence too large", new LuaString(Arrays.copyOfRange(source, start, at)).latin());
            }
            bytes.add(code);
        } else if (c != END) {
            at++;
            bytes.add(
                    switch (c) {
                        case 'a' -> 7;
                        case 'b' -> '\b';
                        case 'f' -> '\f';
                        case 'n' -> '\n';
                        case 'r' -> '\r';
                        case 't' -> '\t';
                        case 'v' -> 11;
                        default -> c;
                    });
        }
    }

    /// A buffer for a string literal. Its content is bounded by the length of the source.
    private static final class Bytes {
        private byte[] bytes = new byte[32];
        private int length;

        void add(int b) {
            if (length == bytes.length) {
                bytes = Arrays.copyOf(bytes, length * 2);
            }
            bytes[length++] = (byte) b;
        }

        LuaString string() {
            return new LuaString(Arrays.copyOf(bytes, length));
        }
    }
}
