package io.redisreplicaset.datanode.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.datanode.persistence.rdb.StreamNodeValidator;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.testing.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Compares a stream with plain Java collections. `CheckedMemory` rejects any write that was not declared first.
final class StreamValueTest {
    /// An entry that a consumer has not acknowledged.
    private record Pending(String consumer, long delivered, long deliveries) {}

    private static final String[] CONSUMERS = {"ann", "bob", "cleo"};

    private final long seed = TestSeed.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final Memory memory = CheckedMemory.reserve();
    private final ValueParts parts = new ValueParts(memory, new KeyHash(1, 2), new EncodingLimits());
    private StreamValue stream = StreamValue.create(parts);

    private final TreeMap<StreamId, List<String>> entries = new TreeMap<>();
    private final TreeMap<StreamId, Pending> pending = new TreeMap<>();
    private StreamId last = StreamId.FIRST;

    @AfterEach
    void close() {
        memory.close();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private void add(StreamId id, List<String> strings) {
        int[] places = new int[2 * strings.size()];
        int at = 0;
        for (int i = 0; i < strings.size(); i++) {
            places[2 * i] = at;
            places[2 * i + 1] = strings.get(i).length();
            at += strings.get(i).length();
        }
        stream.add(id, ascii(String.join("", strings)), places);
        entries.put(id, strings);
        last = id;
    }

    private void addAny() {
        boolean isSameTime = random.nextInt(3) == 0;
        StreamId id = isSameTime
                ? new StreamId(last.millis(), last.sequence() + random.nextInt(1, 9))
                : new StreamId(last.millis() + random.nextInt(1, 300), random.nextInt(3));
        List<String> strings = new ArrayList<>();
        int fields = random.nextInt(5) == 0 ? random.nextInt(1, 5) : 2;
        for (int i = 0; i < fields; i++) {
            strings.add("field" + i);
            strings.add(random.nextBoolean() ? Long.toString(random.nextLong()) : "x".repeat(random.nextInt(90)));
        }
        add(id, strings);
    }

    /// Returns a random id: usually that of an existing entry, otherwise one in the same range.
    private StreamId anyId() {
        StreamId near = entries.ceilingKey(new StreamId(random.nextLong(last.millis() + 2), 0));
        return near == null || random.nextInt(4) == 0 ? new StreamId(random.nextLong(last.millis() + 2), 1) : near;
    }

    private static List<String> read(StreamEntries iterator) {
        List<String> read = new ArrayList<>();
        while (iterator.next()) {
            List<String> strings = new ArrayList<>();
            iterator.forEachField((field, value) -> {
                strings.add(new String(field, StandardCharsets.US_ASCII));
                strings.add(new String(value, StandardCharsets.US_ASCII));
            });
            assertThat(iterator.fields()).isEqualTo(strings.size() / 2);
            read.add(iterator.id() + " " + strings);
        }
        return read;
    }

    private static List<String> shown(SortedMap<StreamId, List<String>> some) {
        return some.entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue())
                .toList();
    }

    private void requireEntries(StreamReader reader) {
        assertThat(read(reader.entries())).as("seed %s", seed).isEqualTo(shown(entries));
        assertThat(reader.length()).isEqualTo(entries.size());
        assertThat(reader.firstId()).isEqualTo(entries.isEmpty() ? StreamId.FIRST : entries.firstKey());
        assertThat(reader.lastId()).isEqualTo(last);
    }

    private void requireRange() {
        StreamId one = anyId();
        StreamId other = anyId();
        StreamId from = one.isBefore(other) ? one : other;
        StreamId to = one.isBefore(other) ? other : one;
        List<String> expected = shown(entries.subMap(from, true, to, true));

        assertThat(read(stream.entries(from, to, false))).as("seed %s", seed).isEqualTo(expected);
        assertThat(read(stream.entries(from, to, true))).as("seed %s", seed).isEqualTo(expected.reversed());
    }

    private void trim() {
        boolean isRough = random.nextBoolean();
        int before = entries.size();
        long gone;
        if (random.nextBoolean()) {
            int max = random.nextInt(before + 1);
            gone = stream.trim(StreamTrim.toLength(max, isRough, 0));
            assertThat(gone).isLessThanOrEqualTo(before - max);
            assertThat(isRough || gone == before - max).isTrue();
        } else {
            StreamId min = anyId();
            long beyond = entries.headMap(min).size();
            gone = stream.trim(StreamTrim.toId(min, isRough, 0));
            assertThat(gone).isLessThanOrEqualTo(beyond);
            assertThat(isRough || gone == beyond).isTrue();
        }
        for (long i = 0; i < gone; i++) {
            entries.pollFirstEntry();
        }
    }

    @Test
    void entries_match_a_reference_map_under_random_operations() {
        for (int i = 1; i <= 12_000; i++) {
            int what = random.nextInt(100);
            if (what < 60) {
                addAny();
            } else if (what < 97) {
                StreamId id = anyId();
                assertThat(stream.remove(id)).as("seed %s", seed).isEqualTo(entries.remove(id) != null);
            } else if (i % 5 == 0) {
                trim();
            }
            memory.endCommand();
            if (i % 500 == 0) {
                compact();
                requireEntries(stream.reader());
                requireRange();
            }
        }
        free(stream);
        assertThat(memory.usedBytes()).as("seed %s", seed).isZero();
    }

    private void compact() {
        if (memory.beginCompaction(false)) {
            long next = 0;
            do {
                next = stream.compact(next);
                memory.endCommand();
            } while (next != 0);
            memory.endCompaction();
            memory.endCommand();
        }
    }

    private void free(StreamValue value) {
        while (!value.freeIncrementally()) {
            memory.endCommand();
        }
        memory.endCommand();
    }

    // ------------------------------------------------------------------ groups

    private ConsumerGroup group() {
        return Objects.requireNonNull(stream.group(ascii("readers")));
    }

    private ConsumerReader consumer(String name) {
        ConsumerReader present = group().consumer(ascii(name));
        return present == null ? group().addConsumer(ascii(name), 1) : present;
    }

    private void requirePending(GroupReader group) {
        List<String> expected = pending.entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue())
                .toList();
        List<String> read = new ArrayList<>();
        group.pending().forEachRemaining(entry -> read.add(shown(entry)));
        assertThat(read).as("seed %s", seed).isEqualTo(expected);
        List<String> ofConsumers = new ArrayList<>();
        group.consumers().forEachRemaining(consumer -> {
            long before = ofConsumers.size();
            consumer.pending().forEachRemaining(entry -> ofConsumers.add(shown(entry)));
            assertThat(consumer.pendingCount()).isEqualTo(ofConsumers.size() - before);
        });
        assertThat(ofConsumers).as("seed %s", seed).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static String shown(PendingEntry entry) {
        String consumer = new String(entry.consumer().name(), StandardCharsets.US_ASCII);
        return entry.id() + " " + new Pending(consumer, entry.deliveredMillis(), entry.deliveries());
    }

    private void changePending() {
        StreamId id = new StreamId(random.nextInt(3000), random.nextInt(2));
        String name = CONSUMERS[random.nextInt(CONSUMERS.length)];
        int what = random.nextInt(1000);
        if (what < 650) {
            Pending expected = new Pending(name, random.nextInt(100), random.nextInt(9));
            group().assign(id, consumer(name), expected.delivered, expected.deliveries);
            pending.put(id, expected);
        } else if (what < 998) {
            PendingEntry present = group().pending(id);
            assertThat(present != null).as("seed %s", seed).isEqualTo(pending.remove(id) != null);
            if (present != null) {
                group().acknowledge(present);
            }
        } else {
            group().remove(consumer(name));
            pending.values().removeIf(one -> one.consumer.equals(name));
        }
    }

    @Test
    void pending_entries_match_a_reference_model_under_random_operations() {
        stream.addGroup(ascii("others"));
        stream.addGroup(ascii("readers")).delivered(new StreamId(5, 6), 7);
        for (int i = 1; i <= 12_000; i++) {
            changePending();
            memory.endCommand();
            if (i % 1000 == 0) {
                compact();
                requirePending(group());
                assertThat(group().lastId()).isEqualTo(new StreamId(5, 6));
                assertThat(group().read()).isEqualTo(7);
            }
        }

        StreamValue copy = stream.copy();
        free(stream);
        stream = copy;
        requirePending(group());
        free(copy.detach(group()));
        assertThat(copy.group(ascii("readers"))).isNull();
        assertThat(copy.group(ascii("others"))).isNotNull();
        free(copy);
        assertThat(memory.usedBytes()).as("seed %s", seed).isZero();
    }

    @Test
    void xadd_idmp_ids_survive_defragmentation_and_copying_without_leaking_memory() {
        int count = 1600;
        for (int i = 1; i <= count; i++) {
            // Only the IDs of producer "busy" will expire.
            byte[] producer = ascii(i % 8 == 0 ? "p" + i : "busy");
            stream.setIdempotency(new IdempotencyHeader(1, count, 0, 0))
                    .put(new IdempotentId(producer, ascii("m" + i), new StreamId(i % 8 == 0 ? 5000 : 1, i)));
            memory.endCommand();
        }
        for (int i = 0; i < count; i++) {
            Objects.requireNonNull(stream.idempotency()).removeSomeExpired(2000);
            memory.endCommand();
        }
        compact();
        StreamValue copy = stream.copy();

        for (StreamValue each : List.of(stream, copy)) {
            IdempotencyTable table = Objects.requireNonNull(each.idempotency());
            assertThat(table.ids())
                    .toIterable()
                    .hasSize(count / 8)
                    .allMatch(id -> id.entry().equals(table.entryOf(id.producer(), id.message(), 2000)));
            free(each);
        }
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_copy_is_equal_and_independent() {
        for (int i = 0; i < 500; i++) {
            addAny();
        }
        stream.remove(entries.firstKey());
        entries.pollFirstEntry();
        StreamValue copy = stream.copy();

        stream.trim(StreamTrim.toLength(0, false, 0));

        assertThat(stream.size()).isZero();
        requireEntries(copy.reader());
        free(copy);
    }

    @Test
    void a_snapshot_is_unaffected_by_later_changes() {
        for (int i = 0; i < 1000; i++) {
            addAny();
        }
        memory.endCommand();
        int root = stream.root();
        SnapshotView view = memory.beginSnapshot(1L << 30);
        TreeMap<StreamId, List<String>> then = new TreeMap<>(entries);
        StreamId lastThen = last;
        for (int i = 0; i < 1000; i++) {
            addAny();
            stream.remove(anyId());
            memory.endCommand();
        }
        stream.trim(StreamTrim.toLength(10, false, 0));
        memory.endCommand();
        entries.clear();
        entries.putAll(then);
        last = lastThen;

        requireEntries(new StreamReader(view, root));
    }

    // ------------------------------------------------------------------ untrusted input

    @Test
    void a_corrupted_stream_listpack_either_fails_validation_or_reads_consistently() {
        for (int i = 0; i < 40; i++) {
            addAny();
        }
        StreamNode streamNode = stream.reader().nodes().next();
        byte[] sound = streamNode.storedListpack().bytes();
        assertThat(StreamNodeValidator.isValid(streamNode.base(), sound)).isTrue();
        for (int i = 0; i < 500; i++) {
            byte[] damaged = sound.clone();
            for (int flips = random.nextInt(1, 4); flips > 0; flips--) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            if (StreamNodeValidator.isValid(streamNode.base(), damaged)) {
                StreamRestorer filler = new StreamRestorer(parts);
                assertThat(filler.node(streamNode.base(), damaged)).isTrue();
                List<String> read = read(filler.stream().reader().entries());
                assertThat(read(filler.stream().entries(StreamId.FIRST, StreamId.LAST, true)))
                        .as("seed %s", seed)
                        .isEqualTo(read.reversed());
                free(filler.stream());
            }
        }
    }
}
