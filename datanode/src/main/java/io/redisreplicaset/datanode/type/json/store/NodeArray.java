package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.LittleEndian;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// A fixed number of values without an object for each: numbers, booleans, and values of one document. All are null at
/// first.
public final class NodeArray extends AbstractList<@Nullable JsonNode> implements RandomAccess {
    /// A slot has its form, followed by a packed scalar or a position.
    public static final int SLOT_BYTES = 1 + JsonNode.MAX_SCALAR_BYTES;

    private static final byte NONE = 0;
    private static final byte SCALAR = 1;
    private static final byte STORED = 2;

    private final byte[] slots;

    /// Any value of the document.
    private JsonNode stored = JsonNode.NULL;

    public NodeArray(int size) {
        slots = new byte[Math.multiplyExact(size, SLOT_BYTES)];
    }

    @Override
    public int size() {
        return slots.length / SLOT_BYTES;
    }

    public void put(int index, @Nullable JsonNode value) {
        int slot = index * SLOT_BYTES;
        if (value == null) {
            slots[slot] = NONE;
        } else if (value.isSmallScalar()) {
            slots[slot] = SCALAR;
            value.data.copyOut(value.at, slots, slot + 1, Packed.length(value.data, value.at));
        } else {
            slots[slot] = STORED;
            LittleEndian.putLong(slots, slot + 1, value.at);
            stored = value;
        }
    }

    @Override
    public @Nullable JsonNode get(int index) {
        int slot = Objects.checkIndex(index, size()) * SLOT_BYTES;
        return switch (slots[slot]) {
            case SCALAR -> JsonNode.ofBuffer(PackedBuffer.wrap(Arrays.copyOfRange(slots, slot + 1, slot + SLOT_BYTES)));
            case STORED -> stored.nodeAt(LittleEndian.getLong(slots, slot + 1));
            default -> null;
        };
    }
}
