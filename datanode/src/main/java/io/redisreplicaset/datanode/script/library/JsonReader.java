package io.redisreplicaset.datanode.script.library;

import io.redisreplicaset.datanode.script.lua.Call;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaBuffer;
import io.redisreplicaset.datanode.script.lua.LuaError;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaUserdata;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.NumberText;
import io.redisreplicaset.datanode.script.lua.ShortDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Implements `cjson.decode`.
final class JsonReader {
    /// The number syntax of C's `strtod`.
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(?:0[xX](?:[0-9a-fA-F]++\\.?+[0-9a-fA-F]*+|\\.[0-9a-fA-F]++)"
                    + "(?:[pP][+-]?\\d++)?|(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?|(?i:infinity|inf|nan))");

    private static final int LONGEST_NUMBER = 512;

    private enum Token {
        T_OBJ_BEGIN,
        T_OBJ_END,
        T_ARR_BEGIN,
        T_ARR_END,
        T_STRING,
        T_NUMBER,
        T_BOOLEAN,
        T_NULL,
        T_COLON,
        T_COMMA,
        T_END,
        T_ERROR
    }

    private final Call call;
    private final JsonLibrary settings;
    private final byte[] json;
    private int at;
    private int levels;

    private Token token = Token.T_END;
    private int tokenAt;
    private LuaValue value = LuaUserdata.NULL;
    private String mistake = "";

    JsonReader(Call call, JsonLibrary settings, LuaString json) {
        this.call = call;
        this.settings = settings;
        this.json = json.bytes();
    }

    LuaValue read() {
        if (json.length >= 2 && (json[0] == 0 || json[1] == 0)) {
            throw call.error("JSON parser does not support UTF-16 or UTF-32");
        }
        advance();
        LuaValue result = element();
        advance();
        if (token != Token.T_END) {
            throw expected("the end");
        }
        return result;
    }

    private LuaError expected(String what) {
        String found = token == Token.T_ERROR ? mistake : token.name();
        return call.error("Expected " + what + " but found " + found + " at character " + (tokenAt + 1));
    }

    // ---- Parsing JSON values, objects and arrays

    private LuaValue element() {
        return switch (token) {
            case T_STRING, T_NUMBER, T_BOOLEAN, T_NULL -> value;
            case T_OBJ_BEGIN -> object();
            case T_ARR_BEGIN -> array();
            default -> throw expected("value");
        };
    }

    private void descend() {
        if (++levels > Math.min(JsonWriter.MAX_LEVELS, settings.maxReadLevels)) {
            throw call.error("Found too many nested data structures (" + levels + ") at character " + at);
        }
    }

    private LuaValue object() {
        descend();
        LuaTable table = new LuaTable(call.meter());
        advance();
        while (token != Token.T_OBJ_END) {
            if (token != Token.T_STRING) {
                throw expected("object key string");
            }
            LuaValue key = value;
            advance();
            if (token != Token.T_COLON) {
                throw expected("colon");
            }
            advance();
            table.set(key, element());
            advance();
            if (token == Token.T_COMMA) {
                advance();
                requireMore(Token.T_OBJ_END, "object key string");
            } else if (token != Token.T_OBJ_END) {
                throw expected("comma or object end");
            }
        }
        levels--;
        return table;
    }

    private LuaValue array() {
        descend();
        LuaTable table = new LuaTable(call.meter());
        advance();
        for (int i = 1; token != Token.T_ARR_END; i++) {
            table.set(i, element());
            advance();
            if (token == Token.T_COMMA) {
                advance();
                requireMore(Token.T_ARR_END, "value");
            } else if (token != Token.T_ARR_END) {
                throw expected("comma or array end");
            }
        }
        levels--;
        return table;
    }

    /// Rejects a trailing comma before a closing bracket or brace.
    private void requireMore(Token end, String expectedText) {
        if (token == end) {
            throw expected(expectedText);
        }
    }

    // ---- Splitting JSON text into tokens

    private int peek(int ahead) {
        return at + ahead < json.length ? json[at + ahead] & 0xFF : 0;
    }

    private void advance() {
        call.meter().step();
        while (peek(0) == ' ' || peek(0) == '\t' || peek(0) == '\n' || peek(0) == '\r') {
            at++;
        }
        tokenAt = at;
        token = at >= json.length ? Token.T_END : next();
    }

    private Token sign(Token result) {
        at++;
        return result;
    }

    private Token next() {
        return switch (peek(0)) {
            case '{' -> sign(Token.T_OBJ_BEGIN);
            case '}' -> sign(Token.T_OBJ_END);
            case '[' -> sign(Token.T_ARR_BEGIN);
            case ']' -> sign(Token.T_ARR_END);
            case ':' -> sign(Token.T_COLON);
            case ',' -> sign(Token.T_COMMA);
            case '"' -> string();
            case 0 -> Token.T_END;
            default -> word();
        };
    }

    private Token word() {
        int c = peek(0);
        if (c == '-' || (c >= '0' && c <= '9')) {
            return isUnusualNumber() && !settings.decodesInvalidNumbers ? wrong("invalid number") : number();
        }
        if (isWord("true")) {
            return known("true", LuaBoolean.TRUE, Token.T_BOOLEAN);
        }
        if (isWord("false")) {
            return known("false", LuaBoolean.FALSE, Token.T_BOOLEAN);
        }
        if (isWord("null")) {
            return known("null", LuaUserdata.NULL, Token.T_NULL);
        }
        return isUnusualNumber() && settings.decodesInvalidNumbers ? number() : wrong("invalid token");
    }

    private boolean isWord(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (peek(i) != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private Token known(String word, LuaValue literalValue, Token result) {
        at += word.length();
        value = literalValue;
        return result;
    }

    private Token wrong(String why) {
        mistake = why;
        tokenAt = at;
        return Token.T_ERROR;
    }

    /// Whether the next token is a number in C but not in JSON: `+1`, `01`, `0x1`, `inf` or `nan`.
    private boolean isUnusualNumber() {
        int first = peek(0) == '-' ? 1 : 0;
        int c = peek(first);
        if (peek(0) == '+') {
            return true;
        }
        if (c == '0') {
            int second = peek(first + 1);
            return (second | 0x20) == 'x' || (second >= '0' && second <= '9');
        }
        if (c <= '9') {
            return false;
        }
        String word = latin(first, 3).toLowerCase(Locale.ROOT);
        return word.equals("inf") || word.equals("nan");
    }

    private String latin(int ahead, int max) {
        int from = Math.min(json.length, at + ahead);
        return new String(json, from, Math.min(max, json.length - from), StandardCharsets.ISO_8859_1);
    }

    private Token number() {
        int length = 0;
        while (length < LONGEST_NUMBER && !endsValue(peek(length))) {
            length++;
        }
        LuaNumber plain = ShortDecimal.parse(json, at, at + length);
        if (plain == null) {
            return anyNumber();
        }
        at += length;
        value = plain;
        return Token.T_NUMBER;
    }

    private static boolean endsValue(int c) {
        return c <= ' ' || c == ',' || c == ']' || c == '}';
    }

    private Token anyNumber() {
        Matcher matcher = NUMBER.matcher(latin(0, LONGEST_NUMBER));
        LuaNumber number = matcher.lookingAt() ? NumberText.parse(LuaString.of(matcher.group())) : null;
        if (number == null) {
            return wrong("invalid number");
        }
        at += matcher.end();
        value = number;
        return Token.T_NUMBER;
    }

    // ---- Decoding JSON strings and their escapes

    private Token string() {
        int end = ++at;
        while (end < json.length && json[end] != '"' && json[end] != '\\' && json[end] != 0) {
            end++;
        }
        if (peek(end - at) != '"') {
            return escapedString();
        }
        call.meter().charge(end - at);
        value = new LuaString(Arrays.copyOfRange(json, at, end));
        at = end + 1;
        return Token.T_STRING;
    }

    private Token escapedString() {
        LuaBuffer text = new LuaBuffer(call.meter());
        while (peek(0) != '"') {
            int c = peek(0);
            if (c == 0) {
                return wrong("unexpected end of string");
            }
            if (c != '\\') {
                text.add(c);
                at++;
            } else if (peek(1) == 'u') {
                if (!addCodePoint(text)) {
                    return wrong("invalid unicode escape code");
                }
            } else {
                int escaped = "\"\\/bfnrt".indexOf(peek(1));
                if (escaped < 0 || peek(1) == 0) {
                    return wrong("invalid escape code");
                }
                text.add("\"\\/\b\f\n\r\t".charAt(escaped));
                at += 2;
            }
        }
        at++;
        value = text.string();
        return Token.T_STRING;
    }

    /// Parses four hex digits, `ahead` bytes after the current position. Returns -1 if they are invalid.
    private int hex(int ahead) {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(peek(ahead + i), 16);
            if (digit < 0) {
                return -1;
            }
            code = code * 16 + digit;
        }
        return code;
    }

    private boolean addCodePoint(LuaBuffer text) {
        int code = hex(2);
        int length = 6;
        if (code >= 0xD800 && code < 0xE000) {
            int second = peek(6) == '\\' && peek(7) == 'u' ? hex(8) : -1;
            if (code >= 0xDC00 || second < 0xDC00 || second >= 0xE000) {
                return false;
            }
            code = Character.toCodePoint((char) code, (char) second);
            length = 12;
        }
        if (code < 0) {
            return false;
        }
        byte[] utf8 = Character.toString(code).getBytes(StandardCharsets.UTF_8);
        text.add(utf8, 0, utf8.length);
        at += length;
        return true;
    }
}
