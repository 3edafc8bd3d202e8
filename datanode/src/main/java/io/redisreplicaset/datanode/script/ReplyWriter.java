package io.redisreplicaset.datanode.script;

import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.script.lua.LuaBoolean;
import io.redisreplicaset.datanode.script.lua.LuaNumber;
import io.redisreplicaset.datanode.script.lua.LuaString;
import io.redisreplicaset.datanode.script.lua.LuaTable;
import io.redisreplicaset.datanode.script.lua.LuaValue;
import io.redisreplicaset.datanode.script.lua.Meter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.FloatText;
import java.nio.charset.StandardCharsets;

/// Converts a script's result to a RESP reply: the inverse of [ReplyReader]. A table without a type field becomes an
/// array up to its first nil. Numbers are truncated to integers.
final class ReplyWriter {
    /// The nesting limit, which bounds the writer's recursion.
    private static final int MAX_LEVELS = 1000;

    /// How many times a Lua string is copied while it is turned into a status or error reply. Each copy counts
    /// against the script's memory limit.
    private static final int COPIES_PER_LINE = 5;

    private final Meter meter;
    private final RespWriter reply;
    private final int scriptProtocol;
    private final ScriptHost host;
    private int levels;

    /// @param scriptProtocol 3 if the script selected RESP3; only then do Lua booleans become RESP booleans
    ReplyWriter(RespWriter reply, int scriptProtocol, ScriptHost host, Meter meter) {
        this.meter = meter;
        this.reply = reply;
        this.scriptProtocol = scriptProtocol;
        this.host = host;
    }

    void write(LuaValue value) {
        switch (value) {
            case LuaString text -> reply.bulk(text.bytes());
            case LuaNumber number -> reply.integer(number.asLong());
            case LuaBoolean flag -> flag(flag.isTrue());
            case LuaTable table -> {
                if (++levels > MAX_LEVELS) {
                    reply.error("ERR reached lua stack limit");
                } else {
                    table(table);
                }
                levels--;
            }
            default -> reply.nil();
        }
    }

    private void flag(boolean value) {
        if (scriptProtocol == 3) {
            reply.bool(value);
        } else if (value) {
            reply.integer(1);
        } else {
            reply.nil();
        }
    }

    private void table(LuaTable table) {
        if (!table.hasHashPart()) {
            array(table);
        } else if (table.get(RedisLibrary.ERROR_FIELD) instanceof LuaString text) {
            // Error and status strings end at the first NUL.
            LuaString shown = LuaString.of(metered(text).beforeNul());
            line('-', shown);
            host.answersError(shown.latin(), table.get(RedisLibrary.IS_COUNTED).isTrue());
        } else if (table.get("ok") instanceof LuaString text) {
            line('+', LuaString.of(metered(text).beforeNul()));
        } else if (table.get("double") instanceof LuaNumber number) {
            reply.decimal(FloatText.text(number.value()));
        } else if (table.get("map") instanceof LuaTable map) {
            map(map);
        } else if (table.get("set") instanceof LuaTable set) {
            set(set);
        } else if (table.get("big_number") instanceof LuaString digits) {
            reply.bigNumber(oneLine(metered(digits)));
        } else if (table.get("verbatim_string") instanceof LuaTable parts
                && parts.get("string") instanceof LuaString text
                && parts.get("format") instanceof LuaString format) {
            verbatim(format, text);
        } else {
            array(table);
        }
    }

    /// Counts the text of a status or error reply against the script's memory limit. A short text is exempt, so
    /// that a script that finishes near its limit can still reply.
    private LuaString metered(LuaString line) {
        if (line.length() > LuaString.EXCERPT_BYTES) {
            meter.charge((long) COPIES_PER_LINE * line.length());
        }
        return line;
    }

    /// Replaces CR and LF, which would make the client parse the rest as another reply.
    private static String oneLine(LuaString text) {
        return Ascii.oneLine(text.latin());
    }

    private void line(char type, LuaString text) {
        reply.raw((type + oneLine(text) + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
    }

    private void verbatim(LuaString format, LuaString text) {
        if (reply.protocol() != 3) {
            reply.bulk(text.bytes());
            return;
        }
        String kind = (format.latin(3) + "   ").substring(0, 3);
        reply.raw(("=" + (text.length() + 4L) + "\r\n" + kind + ":").getBytes(StandardCharsets.ISO_8859_1));
        reply.raw(text.bytes());
        reply.raw(new byte[] {'\r', '\n'});
    }

    private static int elements(LuaTable table) {
        int count = 0;
        for (int slot = table.occupied(0); slot >= 0; slot = table.occupied(slot + 1)) {
            count++;
        }
        return count;
    }

    private void map(LuaTable map) {
        reply.map(elements(map));
        for (int slot = map.occupied(0); slot >= 0; slot = map.occupied(slot + 1)) {
            write(map.keyAt(slot));
            write(map.valueAt(slot));
        }
    }

    private void set(LuaTable set) {
        reply.set(elements(set));
        for (int slot = set.occupied(0); slot >= 0; slot = set.occupied(slot + 1)) {
            write(set.keyAt(slot));
        }
    }

    private void array(LuaTable table) {
        int count = 0;
        while (!table.get(count + 1).isNil()) {
            count++;
        }
        reply.array(count);
        for (int i = 1; i <= count; i++) {
            write(table.get(i));
        }
    }
}
