package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaNil;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.Meter;
import io.redisreplicaset.datanode.script.lua.NumberText;
import io.redisreplicaset.datanode.text.DecimalText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/// Converts a command's RESP reply to a Lua value. A RESP type that Lua lacks becomes a table with one field named
/// after the type.
///
/// | reply | value |
/// |---|---|
/// | status, error | `{ok=…}`, `{err=…}` |
/// | null | `false`, in RESP3 `nil` |
/// | map, set | `{map={…}}`, `{set={element=true}}` |
/// | double, big number | `{double=…}`, `{big_number=…}` |
/// | verbatim string | `{verbatim_string={format=…, string=…}}` |
final class ReplyReader {
    private final Meter meter;
    private final byte[] bytes;
    private final boolean mayHaveNils;
    private int at;

    /// @param reply holds one complete reply
    ReplyReader(Meter meter, RespWriter reply) {
        this.meter = meter;
        this.bytes = reply.buffer();
        this.mayHaveNils = reply.protocol() == 3;
    }

    LuaValue read() {
        byte type = bytes[at++];
        return switch (type) {
            case '+' -> field("ok", line());
            case '-' -> RedisLibrary.error(meter, line().latin(), true);
            case ':' -> LuaNumber.of((double) readLong());
            case '$' -> bulk();
            case '*' -> array(readLong());
            case '_' -> {
                line();
                yield LuaNil.NIL;
            }
            case '#' -> LuaBoolean.of(line().at(0) == 't');
            case ',' -> field("double", Objects.requireNonNullElse(NumberText.parse(line()), LuaNumber.of(0)));
            case '(' -> field("big_number", line());
            case '=' -> verbatim();
            case '%' -> map(readLong());
            case '~' -> set(readLong());
            case '|' -> {
                map(readLong());
                yield read();
            }
            default -> throw new IllegalStateException("no reply begins with '" + (char) type + "'");
        };
    }

    private LuaTable field(String name, LuaValue value) {
        LuaTable table = new LuaTable(meter);
        table.set(name, value);
        return table;
    }

    private int lineEnd() {
        int end = at;
        while (bytes[end] != '\r') {
            end++;
        }
        return end;
    }

    private LuaString line() {
        int end = lineEnd();
        LuaString line = new LuaString(Arrays.copyOfRange(bytes, at, end));
        at = end + 2;
        return line;
    }

    private long readLong() {
        int end = lineEnd();
        long number = DecimalText.parse(bytes, at, end - at);
        at = end + 2;
        return number;
    }

    private LuaValue bulk() {
        int length = (int) readLong();
        return length < 0 ? LuaBoolean.FALSE : text(length);
    }

    private LuaString text(int length) {
        LuaString text = new LuaString(Arrays.copyOfRange(bytes, at, at + length));
        at += length + 2;
        return text;
    }

    private LuaValue verbatim() {
        String text = text((int) readLong()).latin();
        LuaTable parts = field("format", LuaString.of(text.substring(0, 3)));
        parts.set("string", new LuaString(text.substring(4).getBytes(StandardCharsets.ISO_8859_1)));
        return field("verbatim_string", parts);
    }

    private LuaValue array(long count) {
        if (count < 0) {
            return LuaBoolean.FALSE;
        }
        LuaTable table = mayHaveNils ? new LuaTable(meter) : LuaTable.forList(meter, (int) count);
        for (int i = 1; i <= count; i++) {
            table.set(i, read());
        }
        return table;
    }

    private LuaValue map(long pairs) {
        LuaTable table = new LuaTable(meter);
        for (long i = 0; i < pairs; i++) {
            LuaValue key = read();
            table.set(key, read());
        }
        return field("map", table);
    }

    private LuaValue set(long count) {
        LuaTable table = new LuaTable(meter);
        for (long i = 0; i < count; i++) {
            table.set(read(), LuaBoolean.TRUE);
        }
        return field("set", table);
    }
}
