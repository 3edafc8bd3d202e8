package io.redisreplicaset.datanode.type.json.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A JSON command that meets a limit changes and propagates nothing.
final class JsonLimitsTest {
    /// The free memory that large reservations must leave.
    private static final int MARGIN_BYTES = 5 << 20;

    private static final String LARGE = "\"" + "x".repeat(50_000) + "\"";

    private EngineUnderTest node = new EngineUnderTest();
    private ClientUnderTest client = node.client();

    private static String array(int count, String element) {
        return "[" + String.join(",", Collections.nCopies(count, element)) + "]";
    }

    private static String nested(int levels) {
        return "{\"a\":".repeat(levels) + "1" + "}".repeat(levels);
    }

    private void given(String document) {
        assertThat(client.send("JSON.SET", "k", "$", document)).isEqualTo("+OK");
    }

    private void assertRefused(String request, String error) {
        String before = node.digest();
        node.takePropagated();

        assertThat(client.send(request.split(" ", -1))).startsWith(error);

        assertThat(node.digest()).isEqualTo(before);
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void a_bad_index_at_a_later_match_leaves_the_earlier_ones_unchanged() {
        given("{\"c\":[1,2],\"d\":[]}");

        assertRefused("JSON.ARRINSERT k $.* 1 0", "-ERR index out of bounds");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JSON.SET k $.*[0] %s",
                "JSON.SET k $.o.new %s",
                "JSON.MSET other $ 1 k $.l[0] %s",
                "JSON.MERGE k $.o {\"new\":%s}",
                "JSON.ARRAPPEND k $.l 1 %s",
                "JSON.ARRINSERT k $.l 0 %s"
            })
    void an_edit_may_reach_the_depth_limit_but_not_exceed_it(String request) {
        given("{\"l\":[0],\"o\":{}}");

        assertRefused(request.formatted(nested(JsonDocument.MAX_DEPTH - 1)), "-");

        assertThat(client.send(
                        request.formatted(nested(JsonDocument.MAX_DEPTH - 2)).split(" ", -1)))
                .doesNotStartWith("-");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JSON.SET k $[*].s %s",
                "JSON.MSET other $ 1 k $[*].s %s",
                "JSON.MERGE k $[*] {\"new\":%s}",
                "JSON.STRAPPEND k $[*].s %s",
                "JSON.ARRAPPEND k $[*].l %s",
                "JSON.ARRINSERT k $[*].l 0 %s"
            })
    void a_value_that_does_not_fit_at_every_match_is_stored_at_none(String request) {
        given(array(300, "{\"s\":\"\",\"l\":[]}"));
        node.leaveFree(MARGIN_BYTES + 3_000_000);

        assertRefused(request.formatted(LARGE), "-OOM");

        assertThat(client.send(request.formatted("\"x\"").split(" ", -1))).doesNotStartWith("-");
    }

    @Test
    void a_write_that_cannot_fit_is_refused_before_all_its_values_are_measured() {
        given("[[]" + ",[0]".repeat(2000) + "]");
        node.leaveFree(MARGIN_BYTES + 3_000_000);

        // The first array is planned last, and would fail with another error.
        assertRefused("JSON.ARRINSERT k $[*] 1 " + LARGE + " " + LARGE, "-OOM");
    }

    @Test
    void a_write_is_refused_if_its_effects_do_not_fit() {
        given("{" + LARGE + ":" + array(300, "0") + "}");
        node.leaveFree(MARGIN_BYTES + 3_000_000);

        assertRefused("JSON.NUMINCRBY k $.*[*] 1", "-OOM there is no memory for the changes to replicate");
    }

    @Test
    void a_write_is_refused_if_its_matches_do_not_fit_the_heap() {
        given(array(300_000, "0"));
        node.leaveFree(MARGIN_BYTES + 3_000_000);

        assertRefused("JSON.NUMINCRBY k $[*] 1", "-OOM");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JSON.SET k $[*].n 2",
                "JSON.MERGE k $[*] {\"n\":2}",
                "JSON.NUMINCRBY k $..n 1",
                "JSON.ARRPOP k $[*].l",
                "JSON.CLEAR k $[*].l",
                "JSON.DEL k $..n",
                "JSON.DEL k $[1:]"
            })
    void a_write_needs_little_memory_for_each_match(String request) {
        given(array(30_000, "{\"n\":1,\"l\":[0]}"));
        node.leaveFree(MARGIN_BYTES + 30_000 * 250);

        assertThat(client.send(request.split(" ", -1))).doesNotStartWith("-");
    }

    @Test
    void a_replica_with_little_memory_applies_a_patch_that_its_master_accepted() {
        given("{}");
        EngineUnderTest replica = node.replica();
        replica.leaveFree(MARGIN_BYTES);
        String patch =
                IntStream.range(0, 40_000).mapToObj(i -> "\"" + i + "\":1").collect(Collectors.joining(",", "{", "}"));

        assertThat(client.send("JSON.MERGE", "k", "$", patch)).isEqualTo("+OK");
        node.replicateTo(replica);

        assertThat(replica.digest()).isEqualTo(node.digest());
    }

    @Test
    void removals_work_without_free_memory() {
        given("{\"a\":" + array(5000, "\"abcdefgh\"") + ",\"b\":[1],\"c\":" + LARGE + "}");
        node.leaveFree(0);

        assertThat(client.send("JSON.ARRPOP k .a 7")).isEqualTo("\"\\\"abcdefgh\\\"\"");
        assertThat(client.send("JSON.ARRTRIM k .a 1000 3999")).isEqualTo(":3000");
        assertThat(client.send("JSON.DEL k $.a[:100]")).isEqualTo(":100");
        assertThat(client.send("JSON.CLEAR k .b")).isEqualTo(":1");
        assertThat(client.send("JSON.DEL k .c")).isEqualTo(":1");
        assertThat(client.send("JSON.DEL k")).isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JSON.GET k",
                "JSON.GET k $..*",
                "JSON.MGET k k $",
                "JSON.RESP k",
                "JSON.ARRPOP k $.large",
                "JSON.NUMINCRBY k $.numbers[*] 1000000000000000000"
            })
    void a_command_whose_reply_exceeds_the_limit_changes_nothing(String request) {
        node = EngineUnderTest.withReplyBytes(16 * 1024);
        client = node.client();
        given("{\"large\":[" + LARGE + "],\"numbers\":" + array(1000, "0") + "}");

        assertRefused(request, "-ERR the reply is too large");
    }

    @Test
    void indentation_counts_towards_the_limit_on_replies() {
        node = EngineUnderTest.withReplyBytes(16 * 1024);
        client = node.client();
        given(nested(100));

        assertRefused("JSON.GET k INDENT " + LARGE, "-ERR the reply is too large");
    }
}
