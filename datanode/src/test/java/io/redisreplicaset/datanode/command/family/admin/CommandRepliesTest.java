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
    void command_info_and_docs_reply_in_resp2_and_resp3() {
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
    void getkeysandflags_for_migrate_keys_matches_redis() {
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
    void command_info_reports_the_acl_categories_of_a_command(String command, String categories) {
        assertThat(client.send("COMMAND INFO " + command)).contains("[" + categories + "]");
    }

    @Test
    void the_get_option_of_set_changes_its_key_flags() {
        assertThat(client.send("COMMAND GETKEYSANDFLAGS SET a b")).isEqualTo("[[\"a\", [+OW, +update]]]");
        assertThat(client.send("COMMAND GETKEYSANDFLAGS SET a b GET")).isEqualTo("[[\"a\", [+RW, +access, +update]]]");
    }

    @Test
    void set_ifeq_and_delifeq_require_read_permission() {
        client.send("ACL SETUSER writer on nopass +@all %W~*");
        client.send("AUTH writer any");

        assertThat(client.send("SET a b")).isEqualTo("+OK");
        assertThat(client.send("SET a c IFEQ b")).startsWith("-NOPERM");
        assertThat(client.send("DELIFEQ a b")).startsWith("-NOPERM");
    }

    @Test
    void command_docs_ignores_duplicate_names() {
        assertThat(client.send("COMMAND DOCS set SET set")).isEqualTo(client.send("COMMAND DOCS set"));
    }

    @ParameterizedTest
    @CsvSource({"geosearch", "geosearchstore"})
    void command_docs_lists_bypolygon_and_marks_the_search_origin_optional(String command) {
        assertThat(client.send("COMMAND DOCS " + command))
                .contains("\"token\", \"BYPOLYGON\"", "\"from\", \"type\", \"oneof\", \"flags\", [+optional]");
    }
}
