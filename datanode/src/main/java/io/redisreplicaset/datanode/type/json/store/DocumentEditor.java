package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Applies the edits of [JsonEdits] to one document, after their memory is reserved. An edit whose location does not
/// exist, or holds another type, does nothing.
final class DocumentEditor {
    private static final int INITIAL_BYTES = 16;

    private final JsonDocument document;
    private final ValueParts parts;
    private final TreeCopier copier;
    private final IntConsumer removed;

    DocumentEditor(JsonDocument document, ValueParts parts, Consumer<CollectionValue> lazyFree) {
        this.document = document;
        this.parts = parts;
        this.copier = new TreeCopier(parts);
        this.removed = tree -> lazyFree.accept(toDocument(tree));
    }

    /// Wraps a removed tree in a document, so that it can be freed like a deleted key.
    private JsonDocument toDocument(int tree) {
        PackedBuffer value = new PackedBuffer(INITIAL_BYTES).addTree(new ChunkTree(parts, tree, null));
        int root = Block.create(parts.memory(), value.bytes(), 0, value.length(), true);
        return new JsonDocument(document.type(), parts, root, CollectionValue.Holder.DETACHED);
    }

    private @Nullable EditCursor find(JsonLocation location) {
        EditCursor cursor = new EditCursor(document, parts, location.depth() + 1);
        return cursor.descend(location) ? cursor : null;
    }

    private @Nullable EditCursor find(JsonLocation location, JsonKind kind) {
        EditCursor cursor = find(location);
        return cursor != null && cursor.node().kind() == kind ? cursor : null;
    }

    private EditCursor findAgain(JsonLocation location) {
        return Objects.requireNonNull(find(location), "a change of layout has lost a value");
    }

    private PackedBuffer copyOf(JsonNode value) {
        return copier.copy(value, new PackedBuffer(INITIAL_BYTES));
    }

    void set(JsonLocation location, JsonNode value) {
        EditCursor cursor = find(location.isRoot() ? location : location.parent());
        if (cursor == null) {
            return;
        }
        byte[] name = location.name();
        if (location.isRoot() || cursor.enter(location)) {
            replace(cursor, location, copyOf(value));
        } else if (name != null && cursor.node().kind() == JsonKind.OBJECT) {
            PackedBuffer member = copier.copy(value, copyOf(JsonNode.ofString(name)));
            insert(cursor, location.parent(), cursor.node().size(), member);
        }
    }

    private void replace(EditCursor found, JsonLocation location, PackedBuffer value) {
        EditCursor cursor = found;
        while (!cursor.replace(value, removed)) {
            cursor = findAgain(location);
        }
    }

    private void insert(EditCursor found, JsonLocation container, int index, PackedBuffer entry) {
        EditCursor cursor = found;
        while (!cursor.insert(index, entry)) {
            cursor = findAgain(container);
        }
    }

    void insert(JsonLocation array, int index, List<JsonNode> values) {
        int position = Math.max(index, 0);
        for (JsonNode value : values) {
            EditCursor cursor = find(array, JsonKind.ARRAY);
            if (cursor == null) {
                return;
            }
            position = Math.min(position, cursor.node().size());
            insert(cursor, array, position++, copyOf(value));
        }
    }

    void remove(JsonLocation location) {
        byte[] name = location.name();
        if (name == null) {
            removeRange(location.parent(), location.index(), location.index() + 1);
            return;
        }
        EditCursor cursor = find(location.parent());
        if (cursor == null) {
            return;
        }
        boolean isLastMember = cursor.node().size() == 1;
        if (!cursor.enter(location)) {
            return;
        }
        if (isLastMember) {
            set(location.parent(), JsonNode.EMPTY_OBJECT);
        } else {
            cursor.removeMember(name, removed);
        }
    }

    void removeRange(JsonLocation array, int from, int to) {
        EditCursor cursor = find(array, JsonKind.ARRAY);
        if (cursor == null) {
            return;
        }
        int size = cursor.node().size();
        int start = Math.clamp(from, 0, size);
        int end = Math.clamp(to, start, size);
        if (end - start == size) {
            replace(cursor, array, copyOf(JsonNode.EMPTY_ARRAY));
        } else if (start < end) {
            cursor.removeElements(start, end, removed);
        }
    }

    void append(JsonLocation string, JsonNode suffix) {
        EditCursor cursor = find(string, JsonKind.STRING);
        if (cursor == null) {
            return;
        }
        if (Packed.isTree(cursor.node().tag())) {
            TreeCopier.append(cursor.tree(), suffix.text());
            return;
        }
        TextReader head = cursor.node().text();
        TextReader tail = suffix.text();
        PackedBuffer joined = new PackedBuffer(INITIAL_BYTES);
        if (tail.left() > Packed.MAX_INLINE_BYTES - head.left()) {
            ChunkTree tree = ChunkTree.create(parts, Packed.STRING_TREE);
            joined.addTree(TreeCopier.append(TreeCopier.append(tree, head), tail));
        } else {
            byte[] text = new byte[head.left() + tail.left()];
            int headBytes = head.read(text);
            tail.read(text, headBytes, tail.left());
            joined.addString(text, 0, text.length);
        }
        replace(cursor, string, joined);
    }
}
