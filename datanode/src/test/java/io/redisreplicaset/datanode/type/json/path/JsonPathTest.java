package io.redisreplicaset.datanode.type.json.path;

import static io.redisreplicaset.datanode.type.json.path.Documents.get;
import static io.redisreplicaset.datanode.type.json.path.Documents.path;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JsonPathTest {
    @AutoClose
    private final Documents documents = new Documents();

    private static List<String> printed(List<Match> matches) {
        return matches.stream()
                .map(match -> new String(ConcretePath.of(match.location()), UTF_8))
                .toList();
    }

    private JsonNode deepestArray() {
        return documents.of("[".repeat(JsonDocument.MAX_DEPTH) + "1" + "]".repeat(JsonDocument.MAX_DEPTH));
    }

    @Test
    void only_single_names_and_indexes_are_static() {
        assertThat(List.of("$", ".", "a.b[3]", "$['a'][-1]"))
                .allMatch(text -> path(text).isStatic());
        assertThat(List.of("$.*", "..a", "$[0,1]", "$[0:1]", "$[?@]"))
                .noneMatch(text -> path(text).isStatic());
    }

    @Test
    void a_short_path_is_parsed_only_once() {
        assertThat(path("$.a.b[3]")).isSameAs(path("$.a.b[3]"));
    }

    @Test
    void the_parent_of_a_new_member_has_a_concrete_location() {
        JsonNode document = documents.of("{\"a\":[1,{}]}");

        assertThat(path("$.a[-1].b").lastName()).asString().isEqualTo("b");
        assertThat(path("$.a[-1].b").locateParent(document))
                .extracting(parent -> printed(List.of(parent)))
                .isEqualTo(List.of("$[\"a\"][1]"));
        assertThat(path("$.x.b").locateParent(document)).isNull();
    }

    @Test
    void outermost_matches_come_in_an_order_in_which_they_can_be_deleted() {
        JsonNode document = documents.of("[[1,2],3,[4]]");

        assertThat(printed(Match.outermost(path("$..*").locate(document, new PathBudget()))))
                .containsExactly("$[2]", "$[1]", "$[0]");
        assertThat(printed(Match.outermost(path("$[0,1,0]").locate(document, new PathBudget()))))
                .containsExactly("$[1]", "$[0]", "$[0]");
    }

    @Test
    void the_longest_concrete_path_is_within_every_limit() {
        byte[] name =
                " \"\\".repeat(PathLimits.MAX_BYTES / JsonDocument.MAX_DEPTH).getBytes(UTF_8);
        JsonLocation location = JsonLocation.ROOT;
        for (int i = 0; i < JsonDocument.MAX_DEPTH; i++) {
            location = location.member(name);
        }

        JsonPath path = JsonPath.parse(ConcretePath.of(location));

        assertThat(path.segments()).hasSize(JsonDocument.MAX_DEPTH);
        assertThat(path.lastName()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$.a.length()",
                "$[?(length(@.a) > 1)]",
                "$[?(!@.a)]",
                "$[?(@.a in [1,2])]",
                "$[?(@.a + 1 == 2)]",
                "$[?(@.a == [1])]"
            })
    void the_additions_of_redis_8_10_are_refused_by_name(String text) {
        assertThat(get(JsonNode.NULL, text)).startsWith("-Error occurred").contains("Redis 8.10");
    }

    @Test
    void a_path_that_is_not_utf_8_is_refused() {
        assertThatThrownBy(() -> JsonPath.parse(new byte[] {'[', '"', -1, '"', ']'}))
                .hasMessage("Couldn't parse as UTF-8 string");
    }

    @Test
    void each_limit_on_the_text_is_named_in_its_error() {
        JsonNode texts = documents.of("[\"a\"]");

        assertThat(get(texts, "$" + ".a".repeat(PathLimits.MAX_SEGMENTS + 1))).endsWith("more than 512 segments");
        assertThat(get(texts, "$[0" + ",0".repeat(PathLimits.MAX_BYTES) + "]")).endsWith("longer than 131072 bytes");
        assertThat(get(texts, "$" + "[?@".repeat(10_000))).endsWith("more than 8 nested filters");
        assertThat(get(texts, "$[?" + "(".repeat(10_000))).endsWith("more than 64 nested parentheses");
        assertThat(get(texts, "$[?@=~'(a{1000}){1000}']")).endsWith("needs more than 20000 states");
        assertThat(get(texts, "$[?@=~'" + "(".repeat(1000) + "']")).endsWith("more than 64 levels deep");
        assertThat(get(texts, "$[?@=~'" + "a".repeat(10_000) + "']")).endsWith("longer than 8192 bytes");
    }

    @Test
    void filters_that_descend_again_and_again_are_refused_before_the_stack_ends() {
        String down = "[*]".repeat(JsonDocument.MAX_DEPTH - 1);
        int parentheses = PathLimits.MAX_NESTED_PARENTHESES / PathLimits.MAX_NESTED_FILTERS;
        String text = "$" + down + "[0]";
        for (int i = 0; i < PathLimits.MAX_NESTED_FILTERS; i++) {
            text = "$" + down + "[?" + "(1&&".repeat(parentheses) + "$" + down + "[0]==" + text
                    + ")".repeat(parentheses) + "]";
        }

        assertThat(get(deepestArray(), text)).contains("more than 384 levels");
        assertThat(get(deepestArray(), "$" + down + "[?@==$" + down + "[0]]")).isEqualTo("[1]");
    }

    @Test
    void exponential_work_on_a_small_document_is_refused() {
        assertThat(get(deepestArray(), "$" + "[0,0]".repeat(100) + ".x")).contains("needs too much work");
        assertThat(get(deepestArray(), "$" + "..*".repeat(20) + ".x")).contains("needs too much work");
    }

    @Test
    void the_allowed_work_grows_with_the_document() {
        int items = 200_000;
        JsonNode shop = documents.of("[" + "{\"price\":1},".repeat(items) + "{}]");
        var budget = new PathBudget();
        budget.spend(PathLimits.BASE_STEPS);

        assertThat(path("$..price").locate(shop, budget)).hasSize(items);
        assertThat(path("$..[?(@.price > 0 && @.price < 2)]").locate(shop, budget))
                .hasSize(items);
    }

    @Test
    void held_matches_are_limited() {
        var budget = new PathBudget();
        for (int i = 1; i < PathLimits.MAX_HELD_MATCHES; i++) {
            budget.hold(0);
        }

        assertThatThrownBy(() -> path("$[*]").locate(documents.of("[1,2]"), budget))
                .hasMessageContaining("matches more than 4000000 values");
    }
}
