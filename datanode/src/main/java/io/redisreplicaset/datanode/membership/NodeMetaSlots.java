package io.redisreplicaset.datanode.membership;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/// The layout of the `node.meta` file. Its two halves (slots) are written alternately, so an interrupted write leaves
/// the other one valid. Each holds a complete [NodeMeta] and a sequence number.
///
/// ```
///   0                                4096                             8192
///   | write=6 … checksum=9ae0daaf    | write=7 … checksum=51c02b3e    |
///     ^ write 8 goes here              ^ the newest: not touched until write 8 is on disk
/// ```
/// The file is preallocated, so the node can save an election vote even on a full disk.
///
/// @param newest the latest valid version; empty if no write ever completed
/// @param damage why the other slot is corrupt; empty if it is not
public record NodeMetaSlots(long writes, Optional<NodeMeta> newest, Optional<String> damage) {
    /// The size of each half of `node.meta`. It is one disk block, so an interrupted write to one half cannot
    /// damage the other.
    static final int SLOT_BYTES = 4096;

    public static final int FILE_BYTES = 2 * SLOT_BYTES;

    /// The result of parsing one half of the `node.meta` file: empty, valid or damaged.
    private sealed interface Slot {
        record Empty() implements Slot {}

        record Valid(long write, NodeMeta meta) implements Slot {}

        record Damaged(MalformedNodeMetaException why) implements Slot {}
    }

    /// Parses the file.
    ///
    /// @throws MalformedNodeMetaException if its size is wrong or both slots are corrupt
    public static NodeMetaSlots read(byte[] file) {
        if (file.length != FILE_BYTES) {
            throw new MalformedNodeMetaException(1, "a file of " + FILE_BYTES + " bytes", file.length + " bytes");
        }
        Slot first = slot(file, 0);
        Slot second = slot(file, SLOT_BYTES);
        boolean secondIsNewer = second instanceof Slot.Valid(long later, NodeMeta _)
                && !(first instanceof Slot.Valid(long earlier, NodeMeta _) && earlier > later);
        return secondIsNewer ? of(second, first) : of(first, second);
    }

    /// Converts `node.meta` from format 1, which holds one copy of the state, to the current format, which holds
    /// two.
    ///
    /// Both copies are filled in. If one were empty and the other got damaged, the disk would look new, and the
    /// node would forget its ID and its vote.
    ///
    /// A byte order mark, CRLF line endings and zero padding are tolerated. The checksum verifies the rest.
    ///
    /// @return the converted file; empty if `file` is not of format 1
    /// @throws MalformedNodeMetaException if the file is of format 1 and damaged
    public static Optional<byte[]> migrateFormat1(byte[] file) {
        String stored = textOf(file, 0, file.length);
        String text = stored.replaceFirst("^\\uFEFF", "").replace("\r\n", "\n");
        boolean usesSecondSlot = file.length == FILE_BYTES
                && !textOf(file, SLOT_BYTES, FILE_BYTES).isEmpty();
        if (usesSecondSlot || !NodeMetaText.isFormat1(text)) {
            return Optional.empty();
        }
        NodeMeta meta = NodeMetaText.parseFormat1(text);
        return Optional.of(ByteBuffer.allocate(FILE_BYTES)
                .put(slotBytes(1, meta))
                .put(slotBytes(2, meta))
                .array());
    }

    /// The bytes of a range as text, without trailing zeros.
    private static String textOf(byte[] file, int from, int to) {
        int end = to;
        while (end > from && file[end - 1] == 0) {
            end--;
        }
        return new String(file, from, end - from, StandardCharsets.UTF_8);
    }

    private static Slot slot(byte[] file, int from) {
        String text = textOf(file, from, from + SLOT_BYTES);
        if (text.isEmpty()) {
            return new Slot.Empty();
        }
        try {
            return new Slot.Valid(NodeMetaText.writeOf(text), NodeMetaText.parse(text));
        } catch (MalformedNodeMetaException why) {
            return new Slot.Damaged(why);
        }
    }

    private static NodeMetaSlots of(Slot newer, Slot other) {
        Optional<String> damage = damageOf(newer).or(() -> damageOf(other));
        if (newer instanceof Slot.Valid(long write, NodeMeta meta)) {
            // The file holds two copies of the state. If one is corrupt, do not trust the other's claim of a clean
            // shutdown: the corrupt copy may be newer, written after a restart.
            return new NodeMetaSlots(write, Optional.of(damage.isEmpty() ? meta : meta.running()), damage);
        }
        if (newer instanceof Slot.Damaged(var why) && other instanceof Slot.Damaged) {
            throw why;
        }
        // Treat the disk as new. One half of the file is empty and the other is not valid, so no write ever completed
        // and the node has never voted.
        return new NodeMetaSlots(0, Optional.empty(), damage);
    }

    private static Optional<String> damageOf(Slot slot) {
        return slot instanceof Slot.Damaged(var why) ? Optional.of(String.valueOf(why.getMessage())) : Optional.empty();
    }

    /// The file offset for the next write. Writes alternate between the two halves of the file.
    public int nextPosition() {
        return writes % 2 == 0 ? 0 : SLOT_BYTES;
    }

    /// Serializes `meta` with the next sequence number, padded to fill one half of the file.
    public byte[] nextSlot(NodeMeta meta) {
        return slotBytes(writes + 1, meta);
    }

    private static byte[] slotBytes(long write, NodeMeta meta) {
        byte[] text = NodeMetaText.render(write, meta).getBytes(StandardCharsets.UTF_8);
        return Arrays.copyOf(text, SLOT_BYTES);
    }

    /// Returns the state of the file after `meta` has been written to it.
    public NodeMetaSlots written(NodeMeta meta) {
        return new NodeMetaSlots(writes + 1, Optional.of(meta), Optional.empty());
    }
}
