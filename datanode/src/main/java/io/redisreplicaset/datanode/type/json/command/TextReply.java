package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.store.JsonPrinter;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;

/// Streams JSON text into one bulk string of the reply, within the limits on replies and on time. Stored values can be
/// wrapped in arrays and objects that exist only in the reply.
final class TextReply implements ByteSink {
    private static final byte[] COMMA = {','};
    private static final byte[] COLON = {':'};

    private final Invocation in;
    private final JsonPrinter printer;
    private final JsonFormat format;
    private final int mark;
    private int level;

    /// Whether the innermost open array or object has no entry yet.
    private boolean isEmpty;

    private boolean isAfterName;

    TextReply(Invocation in, JsonPrinter printer, JsonFormat format) {
        this.in = in;
        this.printer = printer;
        this.format = format;
        this.mark = in.reply().length();
    }

    void open(char bracket) {
        beginEntry();
        write(new byte[] {(byte) bracket});
        level++;
        isEmpty = true;
    }

    void close(char bracket) {
        level--;
        if (!isEmpty) {
            newLine();
        }
        write(new byte[] {(byte) bracket});
        isEmpty = false;
    }

    void name(byte[] name) {
        value(JsonNode.ofString(name));
        write(COLON);
        write(format.space());
        isAfterName = true;
    }

    void value(JsonNode value) {
        beginEntry();
        printer.print(value, format, level, this);
    }

    void end() {
        in.reply().bulkAt(mark);
    }

    private void beginEntry() {
        if (level > 0 && !isAfterName) {
            if (!isEmpty) {
                write(COMMA);
            }
            newLine();
        }
        isEmpty = false;
        isAfterName = false;
    }

    private void newLine() {
        write(format.newline());
        for (int i = 0; i < level; i++) {
            write(format.indent());
        }
    }

    private void write(byte[] bytes) {
        if (bytes.length > 0) {
            append(bytes, 0, bytes.length);
        }
    }

    @Override
    public void append(byte[] bytes, int offset, int length) {
        in.spend(JsonCodec.steps(length));
        in.reply().raw(bytes, offset, length);
    }
}
