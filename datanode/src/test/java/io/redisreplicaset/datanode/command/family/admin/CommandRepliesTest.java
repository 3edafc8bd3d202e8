package io.redisreplicaset.datanode.command.family.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandRepliesTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @Test
    void describes_a_command_in_both_protocols() {
        assertThat(client.send("COMMAND INFO get"))
                .isEqualTo(
                        "[[\"get\", :2, [+readonly, +fast], :1, :1, :1, [+@read, +@string, +@fast], [], [[\"flags\", [+RO, +access],"
                                + " \"begin_search\", [\"type\", \"index\", \"spec\", [\"index\", :1]],"
                                + " \"find_keys\", [\"type\", \"range\", \"spec\", [\"lastkey\", :0, \"keystep\", :1, \"limit\", :0]]]],"
                                + " []]]");

        client.send("HELLO 3");
        assertThat(client.send("COMMAND DOCS bitpos"))
                .startsWith("{\"bitpos\": {\"summary\": ")
                .contains(
                        "\"type\": \"key\", \"display_text\": \"key\"",
                        "\"since\": \"2.8.7\", \"group\": \"bitmap\", \"complexity\": \"O(N)\"",
                        "{\"name\": \"end-unit-block\", \"type\": \"block\", \"flags\": ~[+optional], \"arguments\": [{\"name\": \"end\"");
        assertThat(client.send("COMMAND DOCS none")).isEqualTo("{}");
    }

    @Test
    void the_keys_after_an_option_have_the_same_flags_as_in_redis() {
        assertThat(client.send("COMMAND GETKEYSANDFLAGS MIGRATE host 1  0 0 KEYS a b"))
                .isEqualTo("[[\"a\", [+RW, +access, +delete]], [\"b\", [+RW, +access, +delete]]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            blpop       ; +@write, +@list, +@slow, +@blocking
            eval_ro     ; +@slow, +@scripting
            xgroup      ; +@slow
            client|kill ; +@admin, +@slow, +@dangerous, +@connection
            sort        ; +@write, +@set, +@sortedset, +@list, +@slow, +@dangerous
            """)
    void categories_follow_from_flags_and_group_unless_the_command_says_others(String command, String categories) {
        assertThat(client.send("COMMAND INFO " + command)).contains("[" + categories + "]");
    }

    @Test
    void options_decide_what_becomes_of_a_key() {
        assertThat(client.send("COMMAND GETKEYSANDFLAGS SET a b")).isEqualTo("[[\"a\", [+OW, +update]]]");
        assertThat(client.send("COMMAND GETKEYSANDFLAGS SET a b GET")).isEqualTo("[[\"a\", [+RW, +access, +update]]]");
    }

    @Test
    void comparing_a_value_requires_read_permission() {
        client.send("ACL SETUSER writer on nopass +@all %W~*");
        client.send("AUTH writer any");

        assertThat(client.send("SET a b")).isEqualTo("+OK");
        assertThat(client.send("SET a c IFEQ b")).startsWith("-NOPERM");
        assertThat(client.send("DELIFEQ a b")).startsWith("-NOPERM");
    }

    @Test
    void a_command_is_documented_once_however_often_it_is_named() {
        assertThat(client.send("COMMAND DOCS set SET set")).isEqualTo(client.send("COMMAND DOCS set"));
    }

    @ParameterizedTest
    @CsvSource({"geosearch", "geosearchstore"})
    void a_polygon_search_is_documented_and_needs_no_centre(String command) {
        assertThat(client.send("COMMAND DOCS " + command))
                .contains("\"token\", \"BYPOLYGON\"", "\"from\", \"type\", \"oneof\", \"flags\", [+optional]");
    }
}
