package io.redisreplicaset.datanode.type.json;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.type.json.path.ConcretePath;
import io.redisreplicaset.datanode.type.json.store.JsonChildren;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.store.JsonPrinter;
import io.redisreplicaset.datanode.value.extended.CommandSource;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands that rebuild a document. A value whose text fits in one piece is written whole. A larger one is written
/// empty and then filled: a string with JSON.STRAPPEND, an array with JSON.ARRAPPEND, an object with one JSON.SET per
/// member.
final class RebuildCommands implements CommandSource {
    private static final byte[] SET = Ascii.bytes("JSON.SET");
    private static final byte[] ARRAPPEND = Ascii.bytes("JSON.ARRAPPEND");
    private static final byte[] STRAPPEND = Ascii.bytes("JSON.STRAPPEND");

    /// The approximate size of the RESP around an argument.
    private static final int FRAME_BYTES = 8;

    /// The bytes of a string per command. Escapes can make the text three pieces long.
    private static final int STRING_BYTES = PIECE_BYTES / 2;

    private final byte[] key;
    private final JsonPrinter printer = new JsonPrinter();

    /// The values that are being filled, innermost last.
    private final Deque<CommandSource> open = new ArrayDeque<>();

    private @Nullable JsonNode unwrittenRoot;

    RebuildCommands(JsonNode root, byte[] key) {
        this.unwrittenRoot = root;
        this.key = key;
    }

    @Override
    public byte @Nullable [][] next() {
        if (unwrittenRoot != null) {
            JsonNode root = unwrittenRoot;
            unwrittenRoot = null;
            return set(JsonLocation.ROOT, root);
        }
        for (; !open.isEmpty(); open.removeLast()) {
            byte[][] command = open.getLast().next();
            if (command != null) {
                return command;
            }
        }
        return null;
    }

    private byte[][] set(JsonLocation location, JsonNode value) {
        byte[] text = wholeText(value);
        return new byte[][] {SET, key, ConcretePath.of(location), text == null ? beginFilling(location, value) : text};
    }

    /// Returns null if the text does not fit in one piece.
    private byte @Nullable [] wholeText(JsonNode value) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        printer.begin(value);
        return printer.printNext(text::write, PIECE_BYTES) ? text.toByteArray() : null;
    }

    /// Makes the next commands fill a value, and returns its text while it is empty.
    private byte[] beginFilling(JsonLocation location, JsonNode value) {
        if (value.kind() == JsonKind.STRING) {
            Iterator<byte[]> pieces = value.stringPieces(STRING_BYTES);
            open.add(() -> pieces.hasNext() ? appendText(location, pieces.next()) : null);
            return Ascii.bytes("\"\"");
        }
        JsonChildren children = value.children();
        if (value.kind() == JsonKind.ARRAY) {
            open.add(() -> appendElements(location, children));
            return Ascii.bytes("[]");
        }
        open.add(() -> children.next() ? set(location.member(children.name()), children.value()) : null);
        return Ascii.bytes("{}");
    }

    private byte[][] appendText(JsonLocation string, byte[] piece) {
        return new byte[][] {STRAPPEND, key, ConcretePath.of(string), printer.toBytes(JsonNode.ofString(piece))};
    }

    /// Ends the command after an element that must be filled.
    private byte @Nullable [][] appendElements(JsonLocation array, JsonChildren elements) {
        List<byte[]> command = new ArrayList<>(List.of(ARRAPPEND, key, ConcretePath.of(array)));
        int bytes = 0;
        while (bytes < PIECE_BYTES && elements.next()) {
            byte[] text = wholeText(elements.value());
            command.add(text == null ? beginFilling(array.element(elements.index()), elements.value()) : text);
            bytes += text == null ? PIECE_BYTES : FRAME_BYTES + text.length;
        }
        return bytes == 0 ? null : command.toArray(byte[][]::new);
    }
}
