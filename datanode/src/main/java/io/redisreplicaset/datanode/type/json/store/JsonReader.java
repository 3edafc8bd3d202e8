package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.type.json.text.FloatPrecision;
import io.redisreplicaset.datanode.type.json.text.JsonDecoder;
import io.redisreplicaset.datanode.type.json.text.JsonSink;
import io.redisreplicaset.datanode.type.json.text.TextDecoder;
import io.redisreplicaset.datanode.value.ValueParts;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Parses the JSON text in a command's argument. An instance keeps its buffers between calls.
public final class JsonReader {
    /// The text is parsed in slices of this size, with a report of progress before each.
    private static final int SLICE_BYTES = 16 * 1024;

    /// Parsing this many bytes takes about as long as looking up an element, which is one step of progress.
    private static final int BYTES_PER_STEP = 16;

    private @Nullable JsonBuilder builder;

    /// Parses the remaining bytes of `text`, without changing its position. If this throws, it has allocated nothing.
    ///
    /// @param precision the type to which arrays of numbers are rounded, if any
    /// @param progress receives the steps of work, and may throw to abort
    /// @throws InvalidJsonException if the text is not one valid value
    /// @throws MemoryRefusedException if there is no memory for the value
    public JsonInput read(
            ValueParts parts, ByteBuffer text, @Nullable FloatPrecision precision, LongConsumer progress) {
        if (builder == null || !builder.isFor(parts)) {
            builder = new JsonBuilder(parts);
        }
        JsonBuilder target = builder;
        try {
            JsonSink sink = precision == null ? target : precision.roundingArrays(target);
            if (!readInteger(text, sink)) {
                decode(text, TextDecoder.ofRequest(sink, text.remaining()), progress);
            }
            return target.build();
        } catch (RuntimeException failure) {
            target.discard();
            throw failure;
        }
    }

    /// Reads a text that is one plain integer, as most increments are. Creating a parser would cost far more.
    private static boolean readInteger(ByteBuffer text, JsonSink sink) {
        if (!text.hasArray()) {
            return false;
        }
        int offset = text.arrayOffset() + text.position();
        boolean isInteger = DecimalText.isLong(text.array(), offset, text.remaining());
        if (isInteger) {
            sink.integer(DecimalText.parse(text.array(), offset, text.remaining()));
        }
        return isInteger;
    }

    private static void decode(ByteBuffer text, JsonDecoder decoder, LongConsumer progress) {
        byte[] slice = text.hasArray() ? text.array() : new byte[Math.min(text.remaining(), SLICE_BYTES)];
        for (int at = text.position(); at < text.limit(); ) {
            int count = Math.min(text.limit() - at, SLICE_BYTES);
            progress.accept(count / BYTES_PER_STEP);
            if (text.hasArray()) {
                decoder.feed(slice, text.arrayOffset() + at, count);
            } else {
                text.get(at, slice, 0, count);
                decoder.feed(slice, 0, count);
            }
            at += count;
        }
        decoder.finish();
    }
}
