package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ValueParts;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The edits of one command, to any number of documents, which happen all or not at all.
///
/// Adding an edit changes nothing. [#apply] reserves the memory for all of them, and then runs them in order. Each
/// location is looked up when its edit runs, so it sees the earlier ones. An edit whose location is missing by then, or
/// holds another type, is skipped.
///
/// New values are copied during [#apply], so they must stay valid until then and must not be part of an edited
/// document.
/// Use one [JsonDocument] object per key, since the root may move.
public final class JsonEdits {
    /// The heap of one edit, without its location and value.
    public static final int HEAP_BYTES_PER_EDIT = 64;

    /// The engine leaves this much for any command, so smaller growth needs no check against the memory limit.
    private static final long UNCHECKED_BYTES = 64 * 1024;

    /// The most that an edit allocates besides its value, when it creates a tree or splits a chunk.
    private static final long MAX_LAYOUT_BYTES = 16 * 1024;

    /// No change of layout makes a document more than this many times larger, given the margin of [Memory#prepare].
    private static final long MAX_LAYOUT_FACTOR = 4;

    /// The copy-on-write memory of an edit: its block, the headers and the B+ tree nodes above it.
    private static final long COPY_ON_WRITE_BYTES = 32 * 1024;

    private record Edit(JsonDocument document, Consumer<DocumentEditor> action) {}

    private final ValueParts parts;
    private final Consumer<CollectionValue> lazyFree;
    private final List<Edit> edits = new ArrayList<>();
    private long addedBytes;
    private long addedTextBytes;

    /// The memory of the edited documents. One that is edited again after another counts twice.
    private long documentBytes;

    private int reservedEdits;

    /// The last value that was measured. A path with many matches sets the same one each time.
    private @Nullable JsonNode measured;

    private int measuredDepth;
    private long measuredBytes;
    private long measuredTextBytes;

    /// @param lazyFree takes over the large values that edits remove, and frees them in steps
    public JsonEdits(ValueParts parts, Consumer<CollectionValue> lazyFree) {
        this.parts = parts;
        this.lazyFree = lazyFree;
    }

    /// Replaces a value. If the last step is the name of a missing member, appends that member.
    ///
    /// @throws InvalidJsonException if the document would become too deep or too large
    public void set(JsonDocument document, JsonLocation location, JsonNode value) {
        measure(value, location.depth());
        byte[] name = location.name();
        add(document, editor -> editor.set(location, value));
        if (name != null) {
            addedBytes += name.length + MemberIndex.ENTRY_BYTES;
            addedTextBytes += Extent.PUNCTUATION_BYTES + Extent.escapedLength(PackedBuffer.wrap(name), 0, name.length);
        }
        requireSavable(document);
    }

    /// Removes a member or an element.
    public void remove(JsonDocument document, JsonLocation location) {
        if (location.isRoot()) {
            throw new IllegalArgumentException("the root is removed with its key");
        }
        add(document, editor -> editor.remove(location));
    }

    /// Inserts elements before an index. An index beyond the end appends them.
    ///
    /// @throws InvalidJsonException if the document would become too deep or too large
    public void insert(JsonDocument document, JsonLocation array, int index, List<JsonNode> values) {
        for (JsonNode value : values) {
            measure(value, array.depth() + 1);
        }
        add(document, editor -> editor.insert(array, index, values));
        requireSavable(document);
    }

    /// Removes those elements in `[from, to)` that exist.
    public void removeRange(JsonDocument document, JsonLocation array, int from, int to) {
        add(document, editor -> editor.removeRange(array, from, to));
    }

    /// Appends one string to another.
    ///
    /// @throws InvalidJsonException if the document would become too large
    public void append(JsonDocument document, JsonLocation string, JsonNode suffix) {
        measure(suffix, 0);
        add(document, editor -> editor.append(string, suffix));
        requireSavable(document);
    }

    public int count() {
        return edits.size();
    }

    @SuppressWarnings("ReferenceEquality") // views have no other identity
    private void add(JsonDocument document, Consumer<DocumentEditor> action) {
        if (edits.isEmpty() || edits.getLast().document() != document) {
            documentBytes += document.bytes(0);
        }
        edits.add(new Edit(document, action));
    }

    @SuppressWarnings("ReferenceEquality")
    private void measure(JsonNode value, int levelsAbove) {
        if (value != measured) {
            measured = value;
            measuredDepth = value.depth();
            measuredBytes = value.memoryBytes();
            measuredTextBytes = value.extent().textBytes();
        }
        if (levelsAbove + measuredDepth > JsonDocument.MAX_DEPTH) {
            throw InvalidJsonException.tooDeep();
        }
        addedBytes += measuredBytes;
        addedTextBytes += measuredTextBytes;
    }

    private void requireSavable(JsonDocument document) {
        if (documentBytes * Extent.MAX_TEXT_PER_BYTE + addedTextBytes > FieldSink.MAX_STRING_BYTES) {
            Extent.requireSavable(document.node().extent().textBytes() + addedTextBytes);
        }
    }

    /// Reserves the memory for all edits so far. Removals are never refused.
    ///
    /// @throws MemoryRefusedException if the memory is not available
    public void reserve() {
        if (reservedEdits != edits.size()) {
            reserve(0);
        }
    }

    /// Like [#reserve()], and also reserves `extraBytes` for the command's other changes, such as new keys.
    public void reserve(long extraBytes) {
        long bytes = addedBytes + extraBytes;
        Memory memory = parts.memory();
        long copiedBytes = memory.hasSnapshot() ? Math.min(edits.size() * COPY_ON_WRITE_BYTES, 2 * documentBytes) : 0;
        // If only the copies do not fit, the snapshot gives way.
        boolean isAffordable = bytes + copiedBytes < UNCHECKED_BYTES
                || memory.affords(bytes + copiedBytes)
                || bytes < UNCHECKED_BYTES
                || memory.affords(bytes);
        long layoutBytes = Math.min(edits.size() * MAX_LAYOUT_BYTES, MAX_LAYOUT_FACTOR * (documentBytes + bytes));
        if (bytes > 0 && !(isAffordable && memory.prepare(bytes + layoutBytes))) {
            throw new MemoryRefusedException("not enough memory to add " + bytes + " bytes to a document");
        }
        reservedEdits = edits.size();
    }

    /// Runs all edits. Call it once.
    ///
    /// @throws MemoryRefusedException if the memory is not available; nothing has changed then
    public void apply() {
        reserve();
        for (Edit edit : edits) {
            edit.action().accept(new DocumentEditor(edit.document(), parts, lazyFree));
        }
    }
}
