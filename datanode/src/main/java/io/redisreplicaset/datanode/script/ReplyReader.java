package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.Chunks;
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
import org.jspecify.annotations.Nullable;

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
    /// The heap of a Lua string, besides its bytes.
    private static final int STRING_BYTES = 32;

    private final Meter meter;

    /// The part of a large reply that follows [#bytes]; null if those are the whole reply.
    private final @Nullable Chunks rest;

    private byte[] bytes;
    private int limit;
    private final boolean mayHaveNils;
    private int at;

    /// @param rest holds the reply instead of the writer's buffer, unless it is null
    private ReplyReader(Meter meter, RespWriter reply, @Nullable Chunks rest) {
        this.meter = meter;
        this.rest = rest;
        this.bytes = reply.buffer();
        this.limit = reply.length();
        this.mayHaveNils = reply.protocol() == 3;
    }

    /// Converts the one reply in the writer. A large one is freed piece by piece, while its Lua value grows.
    static LuaValue consume(Meter meter, RespWriter reply) {
        if (reply.isContiguous()) {
            return new ReplyReader(meter, reply, null).read();
        }
        Chunks rest = new Chunks();
        reply.writeTo(rest);
        reply.clear();
        try {
            return new ReplyReader(meter, reply, rest).read();
        } finally {
            rest.clear();
        }
    }

    /// Makes the next `count` bytes available from [#at] on.
    private void require(int count) {
        if (limit - at < count) {
            int kept = limit - at;
            bytes = Arrays.copyOfRange(bytes, at, limit + ByteSink.COPY_BYTES);
            at = 0;
            limit = kept + Objects.requireNonNull(rest).read(bytes, kept, ByteSink.COPY_BYTES);
        }
    }

    private LuaValue read() {
        require(1);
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
        int length = 0;
        for (require(2); bytes[at + length] != '\r'; require(length + 2)) {
            length++;
        }
        return at + length;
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
        meter.charge((long) STRING_BYTES + length);
        byte[] text = new byte[length];
        int buffered = Math.min(length, limit - at);
        System.arraycopy(bytes, at, text, 0, buffered);
        at += buffered;
        if (buffered < length) {
            Objects.requireNonNull(rest).read(text, buffered, length - buffered);
        }
        require(2);
        at += 2;
        return new LuaString(text);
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
