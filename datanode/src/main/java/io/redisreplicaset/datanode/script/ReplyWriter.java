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

/// Turns what a script returns into a reply: the way back of [ReplyReader], and a table with none of those fields is
/// an array up to its first hole. A number loses its fraction.
final class ReplyWriter {
    /// The writer calls itself for what is nested.
    private static final int MOST_LEVELS = 1000;

    /// So often a text is copied until it is a line of the reply.
    private static final int COPIES_OF_A_LINE = 5;

    private final Meter meter;
    private final RespWriter reply;
    private final int scriptProtocol;
    private final ScriptHost host;
    private int levels;

    /// @param scriptProtocol 3 where the script has asked for it: only then a truth is one in the reply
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
            case LuaBoolean truth -> truth(truth.isTrue());
            case LuaTable table -> {
                if (++levels > MOST_LEVELS) {
                    reply.error("ERR reached lua stack limit");
                } else {
                    table(table);
                }
                levels--;
            }
            default -> reply.nil();
        }
    }

    private void truth(boolean value) {
        if (scriptProtocol == 3) {
            reply.bool(value);
        } else if (value) {
            reply.integer(1);
        } else {
            reply.nil();
        }
    }

    private void table(LuaTable table) {
        if (table.get("err") instanceof LuaString text) {
            // An error is text, which ends at a NUL. So is a status.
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

    /// A short line is never refused: the script has done its work.
    private LuaString metered(LuaString line) {
        if (line.length() > LuaString.EXCERPT_BYTES) {
            meter.take((long) COPIES_OF_A_LINE * line.length());
        }
        return line;
    }

    /// Text with a line end could be taken for a further reply.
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
        for (int place = table.occupied(0); place >= 0; place = table.occupied(place + 1)) {
            count++;
        }
        return count;
    }

    private void map(LuaTable map) {
        reply.map(elements(map));
        for (int place = map.occupied(0); place >= 0; place = map.occupied(place + 1)) {
            write(map.keyAt(place));
            write(map.valueAt(place));
        }
    }

    private void set(LuaTable set) {
        reply.set(elements(set));
        for (int place = set.occupied(0); place >= 0; place = set.occupied(place + 1)) {
            write(set.keyAt(place));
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
