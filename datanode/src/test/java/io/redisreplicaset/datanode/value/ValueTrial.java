package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.Memories;
import io.redisreplicaset.testing.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// Applies the same random changes to a value and to a model, a plain Java collection in the subclass. Meanwhile
/// snapshots start and end, defragmentation moves allocations, and values are emptied and recreated. The encoding
/// limits are small, so that a value often changes its encoding.
abstract class ValueTrial<V extends CollectionValue> {
    private static final int COMMANDS = 8_000;

    /// A value is recreated after this many commands, because it never converts back to a more compact encoding.
    private static final int LIFETIME = 1_000;

    final long seed = TestSeed.next();
    final SplittableRandom random = new SplittableRandom(seed);
    private final Class<V> type;
    private final Set<Encoding> seenEncodings = EnumSet.noneOf(Encoding.class);
    private final EncodingLimits limits = new EncodingLimits();

    // The value's encoding and root, as the key's record would store them.
    private Encoding encoding = Encoding.RAW;
    private int root;

    ValueTrial(Class<V> type) {
        this.type = type;
        limits.hashes(24, 100);
        limits.sets(20, 128, 64);
        limits.sortedSets(24, 100);
        limits.lists(5);
    }

    abstract V create(ValueParts parts);

    /// Applies one random change to both the value and the model.
    ///
    /// @param grows whether additions should outnumber removals
    abstract void change(V value, boolean grows);

    /// Compares the result of every read operation of the value with the model.
    abstract void check(V value);

    /// Returns all elements of the model, in the format of [#shown].
    abstract List<String> expected();

    abstract String shown(ElementIterator iterator);

    abstract void clearModel();

    /// Whether the elements have an order.
    boolean isOrdered() {
        return false;
    }

    /// @return the encodings that the value has had
    final Set<Encoding> run(Memories memories) {
        try (Memory memory = memories.reserve()) {
            ValueParts parts = new ValueParts(memory, new KeyHash(seed, 2), limits);
            begin(parts);
            SnapshotView snapshot = null;
            List<String> then = List.of();
            Encoding encodingThen = encoding;
            int rootThen = 0;
            for (int i = 1; i <= COMMANDS; i++) {
                V value = open(parts);
                change(value, i / 500 % 3 != 1);
                assertFollowed(value);
                memory.endCommand();
                if (value.size() == 0) {
                    freeValue(memory, value);
                    begin(parts);
                }
                if (i % 400 == 150 && open(parts).size() > 0) {
                    snapshot = memory.beginSnapshot(1 << 30);
                    then = expected();
                    encodingThen = encoding;
                    rootThen = root;
                } else if (i % 400 == 300 && snapshot != null) {
                    assertThat(contents(ElementIterator.of(snapshot, encodingThen, rootThen)))
                            .as("the snapshot, seed %s", seed)
                            .isEqualTo(then);
                    memory.endSnapshot();
                    snapshot = null;
                }
                if (i % 50 == 0) {
                    compact(memory, parts);
                    checkAll(memory, open(parts));
                }
                if (i % LIFETIME == 0) {
                    freeValue(memory, open(parts));
                    assertThat(memory.usedBytes()).as("seed %s", seed).isZero();
                    begin(parts);
                }
            }
        }
        return seenEncodings;
    }

    private void begin(ValueParts parts) {
        clearModel();
        limits.lists(random.nextBoolean() ? 5 : -1);
        V value = create(parts);
        encoding = value.encoding();
        root = value.root();
        parts.memory().endCommand();
    }

    /// Opens the value from its encoding and root, as every command does.
    private V open(ValueParts parts) {
        return type.cast(CollectionValue.of(parts, encoding, root, (newEncoding, newRoot) -> {
            encoding = newEncoding;
            root = newRoot;
        }));
    }

    private void assertFollowed(V value) {
        seenEncodings.add(encoding);
        if (value.encoding() != encoding || value.root() != root) {
            throw new AssertionError("the key's record was not told where the value is, seed " + seed);
        }
    }

    private void compact(Memory memory, ValueParts parts) {
        if (memory.beginCompaction(false)) {
            long next = 0;
            do {
                next = open(parts).compact(next);
                memory.endCommand();
                V value = open(parts);
                if (value.size() > 20 && random.nextInt(4) == 0) {
                    change(value, true); // clients write between two defragmentation slices
                    memory.endCommand();
                }
            } while (next != 0);
            memory.endCompaction();
            memory.endCommand();
        }
    }

    private void checkAll(Memory memory, V value) {
        if (value.size() == 0) {
            return;
        }
        assertThat(value.size()).as("seed %s", seed).isEqualTo(value.elements().size());
        assertThat(contents(value.elements())).as("seed %s", seed).isEqualTo(expected());
        assertThat(value.bytes(5)).as("seed %s", seed).isPositive();
        check(value);

        long before = memory.usedBytes();
        CollectionValue copy = value.copy();
        memory.endCommand();
        assertThat(contents(copy.elements())).as("the copy, seed %s", seed).isEqualTo(expected());
        freeValue(memory, copy);
        assertThat(memory.usedBytes()).as("without the copy, seed %s", seed).isEqualTo(before);
        assertThat(contents(value.elements()))
                .as("after its copy, seed %s", seed)
                .isEqualTo(expected());
    }

    private static void freeValue(Memory memory, CollectionValue value) {
        while (!value.freeIncrementally()) {
            memory.endCommand();
        }
        memory.endCommand();
    }

    private List<String> contents(ElementIterator iterator) {
        List<String> all = new ArrayList<>();
        while (iterator.next()) {
            all.add(shown(iterator));
        }
        if (!isOrdered()) {
            all.sort(null);
        }
        return all;
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// Returns a random element, from a range small enough that elements repeat.
    String element() {
        return switch (random.nextInt(12)) {
            case 0 -> "";
            case 1, 2 -> Long.toString(random.nextInt(-20, 40));
            case 3 -> Long.toString(random.nextLong() >> random.nextInt(64));
            case 4 -> "0" + random.nextInt(10);
            case 5 -> "\u00ff\u0000" + (char) random.nextInt(256);
            case 6 -> "x".repeat(random.nextInt(120));
            case 7 -> random.nextInt(30) == 0 ? "y".repeat(random.nextInt(9_000)) : "z";
            default -> "element " + random.nextInt(300);
        };
    }

    /// Returns a random element, usually one of `present`.
    String element(List<String> present) {
        return present.isEmpty() || random.nextInt(4) == 0 ? element() : present.get(random.nextInt(present.size()));
    }
}
