package io.redisreplicaset.datanode.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.text.QuotedWords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests how Redis functions interact with other clients and nodes. The recorded transcripts cover single calls.
final class FunctionsTest {
    private final EngineUnderTest node = new EngineUnderTest("save \"\"", "busy-reply-threshold 100");
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();
    private final List<String> meanwhile = new ArrayList<>();

    /// Makes a second client send these commands once, during a long-running script.
    private void meanwhile(String... lines) {
        node.clock.nanosPerRead(1_000_000);
        boolean[] isOver = {false};
        node.scheduler.onScriptYield(() -> {
            if (!isOver[0]) {
                isOver[0] = true;
                for (String line : lines) {
                    meanwhile.add(other.send(line));
                }
            }
        });
    }

    private static String busyWith(String kind) {
        return "-BUSY Redis is busy running a script. You can only call " + kind + " KILL or SHUTDOWN NOSAVE.";
    }

    private String load(String flags, String body) {
        return client.send(
                "FUNCTION",
                "LOAD",
                "REPLACE",
                "#!lua name=lib\nredis.register_function{function_name='f', flags={" + flags + "}, callback=function() "
                        + body + " end}");
    }

    private String call(String... words) {
        String atOnce = client.send(words);
        node.runIteration();
        return atOnce + client.received();
    }

    @Test
    void a_busy_function_is_killed_by_function_kill_but_not_script_kill() {
        load("", "while true do end");
        meanwhile("PING", "FUNCTION STATS", "SCRIPT KILL", "SHUTDOWN", "FUNCTION LIST", "FUNCTION KILL");

        String answer = call("FCALL", "f", "0");

        String busy = busyWith("FUNCTION");
        assertThat(meanwhile.get(1))
                .startsWith("[\"running_script\", [\"name\", \"f\", \"command\", [\"FCALL\", \"f\", \"0\"], "
                        + "\"duration_ms\", :")
                .endsWith("\"engines\", [\"LUA\", [\"libraries_count\", :1, \"functions_count\", :1]]]");
        meanwhile.remove(1);
        assertThat(meanwhile).containsExactly(busy, busy, busy, busy, "+OK");
        assertThat(answer).startsWith("-ERR Script killed by user with SCRIPT KILL... script: f, on @user_function:2.");
    }

    @Test
    void function_kill_does_not_kill_an_eval_script() {
        meanwhile("FUNCTION STATS", "FUNCTION KILL", "SCRIPT KILL");

        call("EVAL", "while true do end", "0");

        assertThat(meanwhile).containsExactly(busyWith("SCRIPT"), busyWith("SCRIPT"), "+OK");
    }

    @Test
    void no_writes_scripts_and_functions_run_during_client_pause_write() {
        load("'no-writes'", "return 1");
        String sha =
                client.send("SCRIPT", "LOAD", "#!lua flags=no-writes\nreturn 1").replace("\"", "");
        client.send("CLIENT PAUSE 100000 WRITE");

        assertThat(call("FCALL", "f", "0")).isEqualTo(":1");
        assertThat(call("EVALSHA", sha, "0")).isEqualTo(":1");
        assertThat(call("EVAL", "#!lua flags=no-writes\nreturn 1", "0")).isEqualTo(":1");
        client.send("MULTI");
        client.send("FCALL f 0");
        assertThat(call("EXEC")).isEqualTo("[:1]");
        assertThat(call("EVAL", "return 1", "0")).isEmpty();
    }

    /// The FCALL was queued as read-only, so it never passed the checks for writes.
    @Test
    void a_queued_read_only_fcall_fails_if_the_function_is_replaced_by_a_writing_one() {
        load("'no-writes'", "return 1");
        client.send("MULTI");
        client.send("FCALL f 0");
        ClientUnderTest loader = node.client();
        loader.send(
                "FUNCTION",
                "LOAD",
                "REPLACE",
                "#!lua name=lib\nredis.register_function('f', function() return redis.call('SET','a','1') end)");

        assertThat(call("EXEC")).isEqualTo("[-ERR Can not execute a script with write flag using *_ro command.]");
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_replica_accepts_library_changes_only_from_its_master() {
        load("'no-writes'", "return 1");
        node.dependencies.isReplica = true;

        assertThat(load("", "return 2")).isEqualTo("-READONLY You can't write against a read only replica.");
        assertThat(client.send("FUNCTION FLUSH")).startsWith("-READONLY");
        assertThat(call("FCALL", "f", "0")).isEqualTo(":1");
        node.fromUpstream("FUNCTION", "LOAD", "#!lua name=b\nredis.register_function('g', function() return 2 end)");
        node.fromUpstream("FUNCTION", "DELETE", "lib");
        assertThat(call("FCALL", "g", "0")).isEqualTo("-READONLY You can't write against a read only replica.");
        assertThat(call("FCALL", "f", "0")).isEqualTo("-ERR Function not found");
    }

    @Test
    void info_reports_function_counts_and_memory() {
        load("", "return 1");

        assertThat(node.control.info(List.of("memory")))
                .contains("number_of_functions:1\r\nnumber_of_libraries:1\r\n")
                .contains("used_memory_lua:0\r\n")
                .doesNotContain("used_memory_functions:0\r\n", "used_memory_vm_functions:0\r\n");
        client.send("FUNCTION FLUSH");
        assertThat(node.control.info(List.of("memory"))).contains("used_memory_functions:0\r\n");
    }

    private static String library(String name, String... functions) {
        StringBuilder text = new StringBuilder("#!lua name=" + name);
        for (String function : functions) {
            text.append("\nredis.register_function('")
                    .append(function)
                    .append("', function() return '")
                    .append(name)
                    .append("' end)");
        }
        return text.toString();
    }

    private byte[] dump() {
        byte[] shown = client.send("FUNCTION DUMP").getBytes(StandardCharsets.US_ASCII);
        return QuotedWords.split(shown, 0, shown.length).getFirst();
    }

    private String restore(byte[] dump, String policy) {
        return client.send(ascii("FUNCTION"), ascii("RESTORE"), dump, ascii(policy));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private String owner(String function) {
        return call("FCALL", function, "0");
    }

    @Test
    void function_restore_supports_append_replace_and_flush() {
        client.send("FUNCTION", "LOAD", library("a", "f", "g"));
        client.send("FUNCTION", "LOAD", library("b", "h"));
        byte[] dump = dump();
        client.send("FUNCTION FLUSH");
        client.send("FUNCTION", "LOAD", library("c", "i"));

        assertThat(restore(dump, "APPEND")).isEqualTo("+OK");
        assertThat(List.of(owner("f"), owner("h"), owner("i"))).containsExactly("\"a\"", "\"b\"", "\"c\"");
        assertThat(restore(dump, "APPEND")).isEqualTo("-ERR Library a already exists");
        client.send("FUNCTION", "LOAD", "REPLACE", library("a", "j"));
        assertThat(restore(dump, "REPLACE")).isEqualTo("+OK");
        assertThat(owner("f")).isEqualTo("\"a\"");
        assertThat(owner("j")).isEqualTo("-ERR Function not found");
        assertThat(restore(dump, "FLUSH")).isEqualTo("+OK");
        assertThat(owner("i")).isEqualTo("-ERR Function not found");
    }

    @Test
    void a_failed_restore_changes_nothing_and_is_not_propagated() {
        client.send("FUNCTION", "LOAD", library("a", "f"));
        byte[] dump = dump();
        client.send("FUNCTION", "LOAD", "REPLACE", library("a", "g"));
        client.send("FUNCTION", "LOAD", library("b", "F"));
        node.takePropagated();

        assertThat(restore(dump, "REPLACE")).isEqualTo("-ERR Function f already exists");
        dump[dump.length - 20] ^= 1;
        assertThat(restore(dump, "FLUSH")).isEqualTo("-ERR DUMP payload version or checksum are wrong");

        assertThat(node.takePropagated()).isEmpty();
        assertThat(List.of(owner("f"), owner("g"))).containsExactly("\"b\"", "\"a\"");
    }

    @Test
    void function_restore_rejects_a_key_dump_payload() {
        client.send("SET a 1");
        byte[] shown = client.send("DUMP a").getBytes(StandardCharsets.US_ASCII);

        assertThat(restore(QuotedWords.split(shown, 0, shown.length).getFirst(), "APPEND"))
                .isEqualTo("-ERR given type is not a function");
    }

    @Test
    void library_changes_and_function_effects_are_propagated() {
        client.send("SET x x");
        node.takePropagated();
        String library = "#!lua name=a\nredis.register_function('f', function() return redis.call('INCR','n') end)";

        client.send("FUNCTION", "LOAD", library);
        client.send("FUNCTION", "LOAD", library);
        call("FCALL", "f", "0");
        client.send("FUNCTION DELETE b");
        client.send("FUNCTION DELETE a");
        client.send("FUNCTION FLUSH ASYNC");

        assertThat(node.takePropagated())
                .containsExactly("FUNCTION LOAD " + library, "INCR n", "FUNCTION DELETE a", "FUNCTION FLUSH ASYNC");
    }
}
