package io.redisreplicaset.datanode.type.json.store;

import static io.redisreplicaset.datanode.type.json.store.DocumentModel.bytes;
import static io.redisreplicaset.datanode.type.json.store.DocumentModel.print;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.SnapshotView;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;

/// Applies random batches of edits to a document and to a [DocumentModel], between snapshots and defragmentation.
final class DocumentModelTest {
    private static final int BATCHES = 120;
    private static final int[] BUDGETS = {8, 8, 8, 100, 100, 3000, 9000, 30_000};

    private final Random random = new Random(TestSeed.next());
    private final DocumentModel values = new DocumentModel(random);
    private final Documents store = new Documents();
    private final Memory memory = store.memory;
    private final List<JsonInput> inputs = new ArrayList<>();

    private final Map<String, Object> model = new LinkedHashMap<>(Map.of("list", values.list(40_000)));
    private JsonDocument document = store.document(print(model));
    private long compactionCursor;

    @AfterEach
    void checkForLeaks() {
        memory.endSnapshot();
        document.discard();
        store.close();
    }

    @RepeatedTest(8)
    void edits_change_a_document_like_its_model_and_no_snapshot_sees_them() {
        for (int batch = 0; batch < BATCHES; batch += 10) {
            String before = print(model);
            int root = document.root();
            SnapshotView snapshot = random.nextBoolean() ? memory.beginSnapshot(Long.MAX_VALUE) : null;
            for (int i = 0; i < 10; i++) {
                applyBatch();
                if (memory.beginCompaction(true)) {
                    compactionCursor = document.compact(compactionCursor);
                    memory.endCompaction();
                    memory.endCommand();
                }
            }
            if (snapshot != null) {
                assertThat(JsonNode.ofDocument(snapshot, root).toString()).isEqualTo(before);
                memory.endSnapshot();
            }
            if (random.nextInt(4) == 0) {
                JsonDocument original = document;
                document = original.copy();
                original.discard();
                memory.endCommand();
            }
            checkEverything();
        }
    }

    private void checkEverything() {
        String text = print(model);
        assertThat(document.node().toString()).isEqualTo(text);
        checkLookups(document.node(), model);
        assertThat(document.bytes(0)).isEqualTo(memory.usedBytes());
        try (JsonInput parsed = store.input(text)) {
            assertThat(parsed.node().deepEquals(document.node())).isTrue();
            assertThat(document.node().extent().textBytes())
                    .isEqualTo(parsed.node().extent().textBytes())
                    .isBetween((long) bytes(text).length, document.bytes(0) * Extent.MAX_TEXT_PER_BYTE);
        }
    }

    private void checkLookups(@Nullable JsonNode found, Object expected) {
        JsonNode node = Objects.requireNonNull(found);
        if (expected instanceof Map<?, ?> map) {
            assertThat(node.size()).isEqualTo(map.size());
            assertThat(node.member(bytes("missing"))).isNull();
            map.forEach((name, value) -> checkLookups(node.member(bytes((String) name)), value));
        } else if (expected instanceof List<?> list) {
            int index = random.nextInt(list.size() + 1);
            for (JsonChildren rest = node.children(index); rest.next(); index++) {
                assertThat(rest.index()).isEqualTo(index);
                checkLookups(index % 16 == 0 ? node.element(index) : rest.value(), list.get(index));
            }
            assertThat(index).isEqualTo(list.size());
        } else if (expected instanceof String text) {
            assertThat(Arrays.equals(node.stringBytes(), bytes(text))).isTrue();
        } else if (expected instanceof Number number) {
            assertThat(node.doubleValue()).isEqualTo(number.doubleValue());
        }
    }

    private void applyBatch() {
        JsonEdits edits = store.edits();
        for (int i = random.nextInt(6); i >= 0; i--) {
            editWithin(model, JsonLocation.ROOT, edits);
        }
        memory.endCommand();
        edits.apply();
        inputs.forEach(JsonInput::close);
        inputs.clear();
        memory.endCommand();
    }

    private JsonNode node(Object value) {
        inputs.add(store.input(print(value)));
        return inputs.getLast().node();
    }

    private Object newValue(boolean isSmall) {
        return values.value(isSmall ? 8 : BUDGETS[random.nextInt(BUDGETS.length)]);
    }

    /// Adds edits at or below a location, and returns the changed model of its value.
    @SuppressWarnings("unchecked")
    private Object editWithin(Object value, JsonLocation location, JsonEdits edits) {
        if (value instanceof Map<?, ?> map && (location.isRoot() || random.nextInt(20) > 0)) {
            editObject((Map<String, Object>) map, location, edits);
            return map;
        } else if (value instanceof List<?> list && random.nextInt(20) > 0) {
            editArray((List<Object>) list, location, edits);
            return list;
        } else if (value instanceof String text && random.nextBoolean()) {
            String suffix = values.text(Integer.MAX_VALUE);
            edits.append(document, location, random.nextBoolean() ? node(suffix) : JsonNode.ofString(bytes(suffix)));
            return text + suffix;
        }
        Object replacement = newValue(false);
        edits.set(document, location, node(replacement));
        return replacement;
    }

    private void editObject(Map<String, Object> map, JsonLocation location, JsonEdits edits) {
        List<String> names = new ArrayList<>(map.keySet());
        Collections.shuffle(names, random);
        int choice = names.isEmpty() ? 0 : random.nextInt(8);
        int count = random.nextInt(8) == 0 ? random.nextInt(150) : 1;
        if (choice == 0) {
            for (int i = 0; i < count; i++) {
                String name = values.name();
                map.put(name, newValue(count > 1));
                edits.set(document, location.member(bytes(name)), node(Objects.requireNonNull(map.get(name))));
            }
        } else if (choice == 1) {
            for (String name : names.subList(0, Math.min(count, names.size()))) {
                map.remove(name);
                edits.remove(document, location.member(bytes(name)));
            }
        } else {
            map.computeIfPresent(names.getFirst(), (name, old) -> editWithin(old, location.member(bytes(name)), edits));
        }
    }

    private void editArray(List<Object> list, JsonLocation location, JsonEdits edits) {
        int choice = list.isEmpty() ? 0 : random.nextInt(8);
        int count = random.nextInt(4) == 0 ? random.nextInt(300) : 1;
        int index = random.nextInt(Math.max(1, list.size()));
        if (choice <= 1) {
            int position = choice == 0 ? list.size() : index;
            List<Object> added =
                    IntStream.range(0, count).mapToObj(_ -> newValue(count > 1)).toList();
            list.addAll(position, added);
            edits.insert(
                    document, location, position, added.stream().map(this::node).toList());
        } else if (choice == 2) {
            list.subList(index, Math.min(list.size(), index + count)).clear();
            edits.removeRange(document, location, index, index + count);
        } else {
            list.set(index, editWithin(list.get(index), location.element(index), edits));
        }
    }
}
