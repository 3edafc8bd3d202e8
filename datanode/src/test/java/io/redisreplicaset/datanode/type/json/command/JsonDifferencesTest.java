package io.redisreplicaset.datanode.type.json.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

/// The cases in which the commands deliberately differ from RedisJSON 8.8. The transcript `json.txt` has the others.
final class JsonDifferencesTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @Test
    void several_paths_are_returned_in_the_order_of_the_request() {
        client.send("JSON.SET k $ [1,2]");

        assertThat(client.send("JSON.GET k [1] [0]")).isEqualTo("\"{\\\"[1]\\\":2,\\\"[0]\\\":1}\"");
        assertThat(client.send("JSON.GET k [1] $[0]")).isEqualTo("\"{\\\"[1]\\\":[2],\\\"$[0]\\\":[1]}\"");
    }

    @Test
    void clear_counts_only_the_outermost_matches() {
        client.send("JSON.SET k $ [[[1]],2]");

        assertThat(client.send("JSON.CLEAR k $..*")).isEqualTo(":2");
        assertThat(client.send("JSON.GET k")).isEqualTo("\"[[],0]\"");
    }

    @Test
    void an_element_of_an_array_of_numbers_can_be_cleared_and_merged() {
        client.send("JSON.SET k $ [1,2]");

        assertThat(client.sendPipeline("JSON.CLEAR k $[0]", "JSON.MERGE k $[1] 5", "JSON.GET k"))
                .isEqualTo(":1\n+OK\n\"[0,5]\"");
    }

    @Test
    void arrpop_returns_elements_as_they_were_before_the_command() {
        client.send("JSON.SET k $ [[[1,2]]]");

        assertThat(client.send("JSON.ARRPOP k $..*")).isEqualTo("[\"[1,2]\", \"2\", nil, nil]");
    }

    @Test
    void a_write_that_changes_nothing_does_not_abort_watch() {
        client.sendPipeline("JSON.SET k $ 1", "WATCH k");

        node.client().send("JSON.SET k $ 2 NX");

        assertThat(client.sendPipeline("MULTI", "EXEC")).isEqualTo("+OK\n[]");
    }

    @Test
    void bson_is_refused() {
        assertThat(client.send("JSON.SET k $ 1 FORMAT BSON")).startsWith("-ERR FORMAT BSON is not supported");
    }

    @Test
    void key_permissions_cover_every_key_and_the_kind_of_access() {
        client.send("JSON.MSET mine $ [1] other $ [2]");
        client.send("ACL SETUSER reader on nopass +@json %R~mine");
        client.send("AUTH reader any");

        assertThat(client.send("JSON.MGET mine $[0]")).isEqualTo("[\"[1]\"]");
        assertThat(client.send("JSON.DEBUG MEMORY mine")).startsWith(":");
        assertThat(client.send("JSON.MGET mine other $")).startsWith("-NOPERM");
        assertThat(client.send("JSON.DEBUG MEMORY other")).startsWith("-NOPERM");
        assertThat(client.send("JSON.SET mine $ 1")).startsWith("-NOPERM");
    }
}
