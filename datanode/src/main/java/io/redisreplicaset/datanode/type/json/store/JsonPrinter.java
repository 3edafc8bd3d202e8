package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.TreeIterator;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.type.json.text.JsonEscapes;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;
import io.redisreplicaset.datanode.type.json.text.JsonNumbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Prints values as JSON text, at once or in steps. An instance keeps its buffers between values.
///
/// It copies one block at a time to the heap, which is faster to read than the data itself, above all in a snapshot.
public final class JsonPrinter {
    /// The most bytes that the sink receives at once.
    private static final int OUTPUT_BYTES = 16 * 1024;

    /// Strings are escaped in pieces of this size, so that the result fits in the output buffer.
    private static final int TEXT_BYTES = 1024;

    private static final int MIN_OUTPUT_BYTES = 256;

    private static final byte[] NULL = Ascii.bytes("null");
    private static final byte[] TRUE = Ascii.bytes("true");
    private static final byte[] FALSE = Ascii.bytes("false");
    private static final ByteSink NO_SINK = (_, _, _) -> {};

    /// The values that are open, outermost first. The first frame holds the printed value itself.
    private final List<Frame> frames = new ArrayList<>();

    private int depth;

    private DataReader data = new PackedBuffer(0);
    private JsonFormat format = JsonFormat.COMPACT;
    private boolean hasWhitespace;
    private int outerLevels;

    private ByteSink sink = NO_SINK;
    private byte[] output = {};
    private int length;
    private long flushedBytes;

    private static final class Frame {
        final PackedBuffer ownBuffer = new PackedBuffer(0);

        /// The values that are left are in `[at, end)`. An inline container uses the buffer of its parent.
        PackedBuffer buffer = ownBuffer;

        int at;
        int end;

        /// The closing bracket, or 0 for the first frame and for strings.
        char closer;

        /// The number of values that have begun, including names.
        int count;

        @Nullable
        TreeIterator chunks;

        @Nullable
        TextReader text;
    }

    public void print(JsonNode node, ByteSink out) {
        print(node, JsonFormat.COMPACT, 0, out);
    }

    /// @param level the number of containers that the caller has opened around the value, for indentation
    public void print(JsonNode node, JsonFormat format, int level, ByteSink out) {
        begin(node, format, level);
        printNext(out, Long.MAX_VALUE);
    }

    public byte[] toBytes(JsonNode node) {
        PackedBuffer text = new PackedBuffer(0);
        print(node, text::addBytes);
        return text.length() == text.bytes().length ? text.bytes() : Arrays.copyOf(text.bytes(), text.length());
    }

    /// Starts to print a value in steps, without whitespace. It must not change until the last step.
    public void begin(JsonNode node) {
        begin(node, JsonFormat.COMPACT, 0);
    }

    private void begin(JsonNode node, JsonFormat wanted, int level) {
        data = node.data;
        format = wanted;
        hasWhitespace = format.newline().length + format.indent().length + format.space().length > 0;
        outerLevels = level;
        depth = 0;
        length = 0;
        flushedBytes = 0;
        if (node.tag() == Packed.CONSTANT_STRING) {
            openText(node.text());
        } else {
            load(open('\0'), node.at, Packed.length(data, node.at));
        }
    }

    /// Prints about `maxBytes` more. It may go on to the end of an inline value.
    ///
    /// @return whether the value is complete
    public boolean printNext(ByteSink out, long maxBytes) {
        sink = out;
        try {
            long start = flushedBytes;
            while (depth > 0 && flushedBytes + length - start < maxBytes) {
                Frame frame = frames.get(depth - 1);
                if (frame.at < frame.end) {
                    printValues(frame);
                } else {
                    refillOrClose(frame);
                }
            }
            flush();
            return depth == 0;
        } finally {
            sink = NO_SINK;
        }
    }

    // --- frames ---

    private Frame open(char closer) {
        if (depth == frames.size()) {
            frames.add(new Frame());
        }
        Frame frame = frames.get(depth++);
        frame.at = 0;
        frame.end = 0;
        frame.closer = closer;
        frame.count = 0;
        frame.chunks = null;
        frame.text = null;
        return frame;
    }

    private void openText(TextReader text) {
        write('"');
        open('\0').text = text;
    }

    private Frame openContainer(int tag) {
        boolean isArray = Packed.kind(tag) == JsonKind.ARRAY;
        write(isArray ? '[' : '{');
        return open(isArray ? ']' : '}');
    }

    private void load(Frame frame, long from, int count) {
        frame.buffer = frame.ownBuffer;
        frame.buffer.truncate(0);
        frame.buffer.addBytes(data, from, count);
        frame.at = 0;
        frame.end = count;
    }

    private void refillOrClose(Frame frame) {
        if (frame.chunks != null && frame.chunks.next()) {
            load(frame, Block.start(data, frame.chunks.record()), Block.length(data, frame.chunks.record()));
        } else if (frame.text != null && frame.text.left() > 0) {
            int count = Math.min(frame.text.left(), TEXT_BYTES);
            frame.ownBuffer.truncate(0);
            frame.ownBuffer.extend(count);
            frame.text.read(frame.ownBuffer.bytes(), 0, count);
            writeEscaped(frame.ownBuffer.bytes(), 0, count);
        } else {
            depth--;
            if (frame.text != null) {
                write('"');
            } else if (frame.closer != 0) {
                if (frame.count > 0) {
                    breakLine();
                }
                write(frame.closer);
            }
        }
    }

    // --- values ---

    /// Prints the values in a frame's buffer, up to the first that needs a frame of its own.
    private void printValues(Frame frame) {
        PackedBuffer buffer = frame.buffer;
        byte[] bytes = buffer.bytes();
        for (int at = frame.at; at < frame.end; ) {
            separate(frame);
            int tag = bytes[at] & 0xFF;
            int end = at + Packed.length(bytes, at);
            if (tag <= Packed.MAX_SHORT_STRING_BYTES) {
                printShortString(bytes, at + 1, end);
            } else if (tag < Packed.STRING) {
                printScalar(tag, buffer, at);
            } else {
                frame.at = end;
                printCompound(tag, buffer, at, end);
                return;
            }
            at = end;
        }
        frame.at = frame.end;
    }

    private void printShortString(byte[] bytes, int from, int to) {
        ensure((to - from) * JsonEscapes.MAX_EXPANSION + JsonEscapes.SPARE_BYTES + 2);
        byte[] out = output;
        out[length] = '"';
        int end = JsonEscapes.write(bytes, from, to, out, length + 1);
        out[end] = '"';
        length = end + 1;
    }

    private void printCompound(int tag, PackedBuffer buffer, int at, int end) {
        if (tag == Packed.STRING) {
            write('"');
            writeEscaped(buffer.bytes(), at + Packed.textOffset(tag), end);
            write('"');
        } else if (Packed.isInlineContainer(tag)) {
            Frame inner = openContainer(tag);
            inner.buffer = buffer;
            inner.at = at + Packed.CONTAINER_HEADER_BYTES;
            inner.end = end;
        } else if (tag == Packed.STRING_TREE) {
            openText(TextReader.ofBuffer(data, buffer, at));
        } else {
            openContainer(tag).chunks = TreeHeader.iterator(data, Packed.tree(buffer, at));
        }
    }

    private void separate(Frame frame) {
        int before = frame.count++;
        if (frame.closer == '}' && (before & 1) == 1) {
            write(':');
            if (hasWhitespace) {
                write(format.space());
            }
        } else if (frame.closer != 0) {
            if (before != 0) {
                write(',');
            }
            breakLine();
        }
    }

    private void breakLine() {
        if (hasWhitespace) {
            write(format.newline());
            for (int level = 1; level < outerLevels + depth; level++) {
                write(format.indent());
            }
        }
    }

    private void printScalar(int tag, PackedBuffer buffer, int at) {
        switch (tag) {
            case Packed.NULL -> write(NULL);
            case Packed.TRUE -> write(TRUE);
            case Packed.FALSE -> write(FALSE);
            case Packed.UINT64 -> write(Ascii.bytes(Long.toUnsignedString(Packed.bits(buffer, at))));
            default -> printNumber(tag, Packed.bits(buffer, at));
        }
    }

    private void printNumber(int tag, long bits) {
        ensure(JsonNumbers.MAX_LENGTH);
        if (tag == Packed.DOUBLE) {
            length = JsonNumbers.write(Double.longBitsToDouble(bits), output, length);
        } else if (Packed.isDecimal(tag)) {
            length = JsonNumbers.writeDecimal(bits, Packed.scale(tag), output, length);
        } else {
            length = DecimalText.write(bits, output, length);
        }
    }

    // --- output ---

    private void write(char c) {
        ensure(1);
        output[length++] = (byte) c;
    }

    private void write(byte[] bytes) {
        for (int at = 0; at < bytes.length; at += TEXT_BYTES) {
            int count = Math.min(bytes.length - at, TEXT_BYTES);
            ensure(count);
            System.arraycopy(bytes, at, output, length, count);
            length += count;
        }
    }

    private void writeEscaped(byte[] text, int from, int to) {
        for (int at = from; at < to; at += TEXT_BYTES) {
            int count = Math.min(to - at, TEXT_BYTES);
            ensure(count * JsonEscapes.MAX_EXPANSION + JsonEscapes.SPARE_BYTES);
            length = JsonEscapes.write(text, at, at + count, output, length);
        }
    }

    private void ensure(int bytes) {
        if (output.length - length < bytes) {
            makeSpace(bytes);
        }
    }

    private void makeSpace(int bytes) {
        if (length + bytes > OUTPUT_BYTES) {
            flush();
        }
        if (output.length - length < bytes) {
            output = Arrays.copyOf(output, Math.min(OUTPUT_BYTES, Math.max(MIN_OUTPUT_BYTES, 4 * (length + bytes))));
        }
    }

    private void flush() {
        if (length > 0) {
            sink.append(output, 0, length);
            flushedBytes += length;
            length = 0;
        }
    }
}
