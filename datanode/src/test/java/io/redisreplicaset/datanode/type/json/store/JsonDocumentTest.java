package io.redisreplicaset.datanode.type.json.store;

import static io.redisreplicaset.datanode.type.json.store.DocumentModel.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.type.json.text.InvalidJsonException;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;
import io.redisreplicaset.datanode.value.CollectionValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class JsonDocumentTest {
    private static final JsonLocation A = JsonLocation.ROOT.member(bytes("a"));

    private final Documents store = new Documents();
    private final Memory memory = store.memory;
    private final List<JsonDocument> documents = new ArrayList<>();

    @AfterEach
    void checkForLeaks() {
        documents.forEach(JsonDocument::discard);
        store.close();
    }

    private JsonDocument document(String text) {
        documents.add(store.document(text));
        return documents.getLast();
    }

    private static String join(int count, String format) {
        return IntStream.range(0, count)
                .mapToObj(i -> format.replace("#", "" + i))
                .collect(Collectors.joining(","));
    }

    /// Trees of each kind, within trees.
    private static String nestedTrees() {
        String inner =
                "{\"list\":[" + join(300, "#") + "],\"text\":\"" + "x".repeat(9000) + "\"," + join(150, "\"k#\":#");
        return "[" + join(40, inner + "}") + "," + join(300, "null") + "]";
    }

    @Test
    void a_small_document_takes_less_memory_than_its_text() {
        String text = "{" + join(20, "\"field#\":{\"price\":#.99,\"tags\":[\"a\",#],\"ok\":true}") + "}";

        assertThat(document(text).bytes(0)).isEqualTo(memory.usedBytes()).isLessThan(text.length());
    }

    @Test
    void edits_of_several_documents_change_none_if_the_memory_is_refused() {
        JsonDocument first = document("{\"a\":1}");
        JsonDocument second = document("{\"a\":2}");
        JsonEdits edits = store.edits();
        edits.set(first, A, JsonNode.NULL);
        edits.set(second, A, JsonNode.ofString(new byte[100_000]));
        memory.guard(_ -> false);

        assertThatThrownBy(edits::apply).isInstanceOf(MemoryRefusedException.class);

        assertThat(first.node() + " " + second.node()).isEqualTo("{\"a\":1} {\"a\":2}");
    }

    @Test
    void a_removal_needs_no_memory_and_leaves_large_parts_to_lazy_free() {
        JsonDocument document = document("{\"a\":" + nestedTrees() + ",\"b\":1}");
        List<CollectionValue> removed = new ArrayList<>();
        JsonEdits edits = new JsonEdits(store.parts, removed::add);
        edits.remove(document, A);
        memory.guard(_ -> false);

        edits.apply();

        assertThat(document.node()).hasToString("{\"b\":1}");
        assertThat(removed).hasSize(1);
        assertThat(removed.getFirst().freeIncrementally()).isFalse();
        removed.getFirst().discard();
    }

    @Test
    void parsing_leaks_nothing_wherever_the_memory_or_the_text_ends() {
        String text = nestedTrees();
        for (long limit = 0; limit < 500_000; limit += 130_000) {
            long max = limit;
            memory.guard(_ -> memory.usedBytes() < max);
            assertThatThrownBy(() -> store.input(text)).isInstanceOf(MemoryRefusedException.class);
            assertThat(memory.usedBytes()).isZero();
        }
        memory.guard(_ -> true);
        for (int length = 1; length < 40_000; length += 997) {
            String start = text.substring(0, length);
            assertThatThrownBy(() -> store.input(start)).isInstanceOf(InvalidJsonException.class);
            assertThat(memory.usedBytes()).isZero();
        }
    }

    @Test
    void defragmentation_reaches_every_tree_in_steps() {
        String text = nestedTrees();
        JsonDocument document = document(text);
        JsonLocation last = JsonLocation.ROOT.element(39);
        List<JsonLocation> probes = List.of(
                JsonLocation.ROOT.element(339),
                last.member(bytes("k149")),
                last.member(bytes("list")).element(299));
        List<Long> before = positions(document, probes);
        memory.beginCompaction(true);

        int steps = 1;
        for (long cursor = document.compact(0); cursor != 0; cursor = document.compact(cursor)) {
            memory.endCommand();
            steps++;
        }

        assertThat(steps).isGreaterThan(40);
        assertThat(positions(document, probes))
                .zipSatisfy(before, (now, old) -> assertThat(now).isNotEqualTo(old));
        assertThat(document.node()).hasToString(text);
    }

    private static List<Long> positions(JsonDocument document, List<JsonLocation> locations) {
        return locations.stream()
                .map(location -> Objects.requireNonNull(document.find(location)).at)
                .toList();
    }

    @Test
    void defragmentation_finishes_a_chain_of_trees_of_the_greatest_depth() {
        String level = "[" + join(256, "0") + ",";
        JsonDocument document = document(level.repeat(128) + "0" + "]".repeat(128));
        memory.beginCompaction(true);

        long cursor = document.compact(0);
        for (int step = 0; step < 1000 && cursor != 0; step++) {
            cursor = document.compact(cursor);
        }

        assertThat(cursor).isZero();
    }

    @Test
    void an_edit_may_reach_the_depth_limit_but_not_exceed_it() {
        JsonDocument document = document("[".repeat(127) + "]".repeat(127));
        JsonLocation innermost = JsonLocation.ROOT;
        for (int i = 0; i < 126; i++) {
            innermost = innermost.element(0);
        }
        JsonEdits edits = store.edits();
        edits.insert(document, innermost, 0, List.of(JsonNode.EMPTY_ARRAY));
        edits.apply();
        JsonLocation deepest = innermost.element(0);

        assertThat(document.node().depth()).isEqualTo(JsonDocument.MAX_DEPTH);
        assertThatThrownBy(() -> store.edits().insert(document, deepest, 0, List.of(JsonNode.EMPTY_OBJECT)))
                .hasMessage("recursion limit exceeded");
    }

    @Test
    void a_document_cannot_outgrow_the_longest_string_of_an_rdb() {
        JsonDocument document = document("{\"a\":\"\"}");
        JsonNode sixMegabytesOfText = JsonNode.ofString(new byte[1 << 20]);
        JsonEdits edits = store.edits();
        for (int i = 0; i < 341; i++) {
            edits.append(document, A, sixMegabytesOfText);
        }

        assertThatThrownBy(() -> edits.append(document, A, sixMegabytesOfText)).hasMessageContaining("2 GiB");
    }

    @Test
    void an_edit_is_skipped_if_an_earlier_one_has_removed_its_location() {
        JsonDocument document = document("{\"a\":{\"b\":[1]}}");
        JsonLocation list = A.member(bytes("b"));
        JsonEdits edits = store.edits();
        edits.set(document, A, JsonNode.of(7));
        edits.set(document, list, JsonNode.NULL);
        edits.insert(document, list, 0, List.of(JsonNode.NULL));
        edits.remove(document, list.element(0));
        edits.append(document, A, JsonNode.ofString(bytes("x")));

        edits.apply();

        assertThat(document.node()).hasToString("{\"a\":7}");
    }

    @Test
    void numbers_compare_without_rounding() {
        assertThat(JsonNode.of((1L << 53) + 1).deepEqualsByValue(JsonNode.of(0x1p53)))
                .isFalse();
        assertThat(store.input("18446744073709551615").node().deepEqualsByValue(JsonNode.of(0x1p64)))
                .isFalse();
        assertThat(store.input("9223372036854775808").node().deepEqualsByValue(JsonNode.of(0x1p63)))
                .isTrue();
        assertThat(JsonNode.of(1).deepEquals(JsonNode.of(1.0))).isFalse();
        assertThat(JsonNode.of(1).deepEqualsByValue(JsonNode.of(1.0))).isTrue();
    }

    @Test
    void whitespace_is_printed_as_json_get_does() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        JsonFormat format = new JsonFormat(bytes(">"), bytes("|"), bytes("_"));

        new JsonPrinter().print(document("{\"a\":[1,{}],\"b\":[]}").node(), format, 1, text::write);

        assertThat(text.toString(StandardCharsets.UTF_8)).isEqualTo("{|>>\"a\":_[|>>>1,|>>>{}|>>],|>>\"b\":_[]|>}");
    }
}
