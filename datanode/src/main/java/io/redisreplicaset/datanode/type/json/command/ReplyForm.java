package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.type.json.store.JsonChildren;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;

/// How a JSON value is written in a reply.
enum ReplyForm {
    /// JSON text in a bulk string.
    TEXT,
    /// `FORMAT EXPAND1`: null, booleans and numbers as RESP3 types, and everything else as text.
    EXPAND1,
    /// `FORMAT EXPAND`: RESP3 types throughout.
    EXPAND,
    /// The form of JSON.RESP, in which an array starts with `[` and an object with `{`.
    TAGGED;

    /// A longer string is copied to the reply in pieces.
    private static final int PIECE_BYTES = 16 * 1024;

    /// Parses the value of a FORMAT option.
    ///
    /// @param textName the command's name for [#TEXT]
    static ReplyForm parse(Invocation in, int index, String textName) {
        String name = in.text(index);
        if (name.equals(textName)) {
            return TEXT;
        }
        return switch (name) {
            case "EXPAND1" -> EXPAND1;
            case "EXPAND" -> EXPAND;
            default -> throw new ErrorReply("ERR wrong reply format");
        };
    }

    static ErrorReply needsResp3() {
        return new ErrorReply("ERR FORMAT argument is not supported on RESP2");
    }

    /// @param format applies to the parts that are written as text
    void write(Invocation in, JsonCodec codec, JsonNode value, JsonFormat format) {
        boolean isCompound = value.kind().isContainer() || value.kind() == JsonKind.STRING;
        if (this == TEXT || (this == EXPAND1 && isCompound)) {
            codec.reply(in, value, format);
        } else {
            expand(in, value);
        }
    }

    /// Writes a number as an integer if it is a signed 64-bit one, and otherwise as a double.
    static void number(RespWriter reply, JsonNode number) {
        if (number.isLong()) {
            reply.integer(number.longValue());
        } else {
            reply.decimal(FloatText.text(number.doubleValue()));
        }
    }

    /// Writes a string or a member's name without quotes and escapes.
    static void string(Invocation in, JsonNode string) {
        in.spend(JsonCodec.steps(string.size()));
        RespWriter reply = in.reply();
        if (string.size() <= PIECE_BYTES) {
            reply.bulk(string.stringBytes());
            return;
        }
        int mark = reply.length();
        string.stringPieces(PIECE_BYTES).forEachRemaining(reply::raw);
        reply.bulkAt(mark);
    }

    private void expand(Invocation in, JsonNode value) {
        in.spend(1);
        RespWriter reply = in.reply();
        switch (value.kind()) {
            case NULL -> reply.nil();
            case BOOLEAN -> {
                if (this == TAGGED) {
                    reply.simple(Boolean.toString(value.booleanValue()));
                } else {
                    reply.bool(value.booleanValue());
                }
            }
            case INTEGER, DOUBLE -> number(reply, value);
            case STRING -> string(in, value);
            case ARRAY, OBJECT -> expandContainer(in, value);
        }
    }

    private void expandContainer(Invocation in, JsonNode container) {
        RespWriter reply = in.reply();
        boolean isObject = container.kind() == JsonKind.OBJECT;
        if (this == TAGGED) {
            reply.array(1 + (isObject ? 2 : 1) * container.size());
            reply.simple(isObject ? "{" : "[");
        } else if (isObject) {
            reply.map(container.size());
        } else {
            reply.array(container.size());
        }
        for (JsonChildren children = container.children(); children.next(); ) {
            if (isObject) {
                string(in, children.nameNode());
            }
            expand(in, children.value());
        }
    }
}
