package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.type.json.store.JsonInput;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.store.JsonPrinter;
import io.redisreplicaset.datanode.type.json.store.JsonReader;
import io.redisreplicaset.datanode.type.json.text.FloatPrecision;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;
import org.jspecify.annotations.Nullable;

/// Parses arguments and prints values, with buffers that all commands of one data node share. Main thread only.
final class JsonCodec {
    /// Handling this many bytes counts as one step of [Invocation#spend].
    private static final int BYTES_PER_STEP = 64;

    private final JsonReader reader = new JsonReader();
    private final JsonPrinter printer = new JsonPrinter();

    static long steps(long bytes) {
        return 1 + bytes / BYTES_PER_STEP;
    }

    /// Parses a value to be stored. The caller must close the result.
    ///
    /// @throws ErrorReply the argument is not valid JSON
    JsonInput readValue(Invocation in, int index, @Nullable FloatPrecision precision) {
        return read(in, index, precision, "");
    }

    /// Parses a value to compute or compare with. The caller must close the result.
    ///
    /// @throws ErrorReply the argument is not valid JSON. RedisJSON gives only this error a code
    JsonInput readOperand(Invocation in, int index) {
        return read(in, index, null, "ERR ");
    }

    private JsonInput read(Invocation in, int index, @Nullable FloatPrecision precision, String errorCode) {
        try {
            return reader.read(in.node().keyspace().values(), in.request().view(index), precision, in::spend);
        } catch (InvalidJsonException invalid) {
            throw new ErrorReply(errorCode + invalid.getMessage());
        }
    }

    /// The text of a number or boolean.
    byte[] text(JsonNode scalar) {
        return printer.toBytes(scalar);
    }

    /// Begins a bulk string of JSON text in the reply.
    TextReply beginText(Invocation in, JsonFormat format) {
        return new TextReply(in, printer, format);
    }

    /// Replies with a value's text.
    void reply(Invocation in, JsonNode value, JsonFormat format) {
        TextReply text = beginText(in, format);
        text.value(value);
        text.end();
    }
}
