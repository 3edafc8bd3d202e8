package io.redisreplicaset.datanode.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how scripts interact with other clients: when they run, what they may not do, and how they are killed.
final class ScriptsTest {
    private static final String BUSY =
            "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.";

    private final EngineUnderTest node =
            new EngineUnderTest("save \"\"", "busy-reply-threshold 100", "enable-debug-command yes");
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest other = node.client();
    private final List<String> meanwhile = new ArrayList<>();

    private String eval(String script) {
        String atOnce = client.send("EVAL", script, "0");
        node.runIteration();
        return atOnce + client.received();
    }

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

    @Test
    void other_clients_get_busy_during_a_long_script_and_can_kill_it() {
        meanwhile("GET a", "PING", "SCRIPT KILL", "SCRIPT EXISTS x");

        String answer = eval("while true do pcall(function() while true do end end) end");

        assertThat(meanwhile).containsExactly(BUSY, BUSY, "+OK", BUSY);
        assertThat(answer).startsWith("-ERR Script killed by user with SCRIPT KILL... script: ");
        assertThat(other.send("GET a")).isEqualTo("nil");
        assertThat(node.logged).anyMatch(line -> line.startsWith("Slow script detected"));
    }

    @Test
    void a_script_that_has_written_finishes_atomically() {
        meanwhile("SCRIPT KILL", "MULTI", "EXEC");
        node.takePropagated();

        String answer = eval("redis.call('SET','a',1) for i=1,1000000 do end redis.call('SET','b',2) return 'over'");

        assertThat(meanwhile.getFirst()).startsWith("-UNKILLABLE Sorry the script already executed write commands");
        assertThat(meanwhile.subList(1, 3))
                .containsExactly("+OK", "-EXECABORT Transaction discarded because of: " + BUSY.substring(1));
        assertThat(answer).isEqualTo("\"over\"");
        assertThat(node.takePropagated()).endsWith("MULTI", "SET a 1", "SET b 2", "EXEC");
    }

    @Test
    void a_busy_script_allows_shutdown_only_with_nosave() {
        meanwhile("SHUTDOWN", "SHUTDOWN NOSAVE");

        String answer = eval("while true do end");

        assertThat(meanwhile.getFirst()).isEqualTo(BUSY);
        assertThat(node.dependencies.recordedCalls).contains("shutdown NEVER");
        assertThat(answer).startsWith("-ERR Script killed");
    }

    @Test
    void shutdown_nosave_during_a_writing_script_exits_immediately() {
        meanwhile("SHUTDOWN NOSAVE");

        eval("redis.call('SET','a',1) for i=1,1000000 do end");

        assertThat(node.dependencies.recordedCalls).contains("abandon");
    }

    private void deposeDuringScript() {
        node.clock.nanosPerRead(1_000_000);
        node.scheduler.onScriptYield(() -> node.dependencies.isReplica = true);
        node.takePropagated();
    }

    @Test
    void a_script_that_wrote_before_demotion_is_propagated_but_gets_no_reply() {
        deposeDuringScript();

        String answer = eval("redis.call('SET','a',1) for i=1,1000000 do end return redis.call('SET','b',2)");

        assertThat(answer).isEmpty();
        assertThat(client.connection.isClosed).isTrue();
        assertThat(node.takePropagated()).containsExactly("SELECT 0", "MULTI", "SET a 1", "SET b 2", "EXEC");
        node.client().send("PUBLISH channel later");
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void a_script_whose_earlier_write_changed_nothing_gets_readonly_after_demotion() {
        deposeDuringScript();

        assertThat(eval("redis.call('DEL','none') for i=1,1000000 do end redis.call('SET','a',1)"))
                .startsWith("-READONLY");
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_script_that_reads_an_expired_key_during_a_write_pause_keeps_the_replica_identical() {
        client.send("SADD over 1");
        client.send("PEXPIRE over 1");
        node.clock.advanceMillis(2);
        node.clock.nanosPerRead(1_000_000);
        node.control.activeExpiry(false);
        node.scheduler.onScriptYield(() -> node.core.clientState().pause().holdWrites(WritePauseReason.SHUTDOWN, true));

        eval("redis.call('SADD','a',2) for i=1,1000000 do end redis.call('SUNIONSTORE','all','a','over')");

        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void demotion_during_a_script_in_a_transaction_rejects_the_following_write() {
        deposeDuringScript();

        client.send("MULTI");
        client.send("EVAL", "for i=1,1000000 do end", "0");
        client.send("SET a 1");
        String answer = client.send("EXEC");
        node.runIteration();

        assertThat(answer + client.received()).startsWith("-READONLY");
        assertThat(node.stored(0)).isZero();
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void the_first_write_of_a_script_fails_with_readonly_after_demotion() {
        deposeDuringScript();

        assertThat(eval("for i=1,1000000 do end redis.call('SET','a',1) return 'over'"))
                .startsWith("-READONLY This node is not the master of its set");
        assertThat(node.stored(0)).isZero();
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void a_read_only_script_completes_despite_demotion() {
        deposeDuringScript();

        assertThat(eval("redis.call('GET','a') for i=1,1000000 do end return 'over'"))
                .isEqualTo("\"over\"");
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void with_busy_reply_threshold_zero_no_client_is_served_during_a_script() {
        client.send("CONFIG SET busy-reply-threshold 0");
        meanwhile("PING");

        assertThat(eval("for i=1,1000000 do end return 1")).isEqualTo(":1");
        assertThat(meanwhile).isEmpty();
    }

    @Test
    void a_pipelined_script_sees_the_preceding_write() {
        client.sendPipeline("SET a 1", "EVAL return(redis.call('INCR','a')) 0", "INCR a", "EVAL return(2) 0", "GET a");
        node.runIteration();

        // A real connection would resubmit the rest of the pipeline. The fake one does not.
        assertThat(client.received()).isEqualTo(":2");
    }

    @Test
    void a_read_only_replica_runs_scripts_that_only_read() {
        node.dependencies.isReplica = true;

        assertThat(eval("return redis.call('GET','a')")).isEqualTo("nil");
        assertThat(eval("return redis.call('SET','a','b')"))
                .startsWith("-READONLY You can't write against a read only replica. script: ");
        assertThat(eval("#!lua\nreturn 1")).startsWith("-READONLY You can't write against a read only replica.");
        assertThat(eval("#!lua flags=no-writes\nreturn 1")).isEqualTo(":1");
    }

    @Test
    void exec_with_a_queued_write_script_fails_with_readonly_after_demotion() {
        client.send("MULTI");
        client.send("EVAL", "#!lua\nreturn 1", "0");
        node.dependencies.isReplica = true;

        assertThat(client.send("EXEC")).startsWith("-EXECABORT Transaction discarded because of: READONLY You can't");
    }

    @Test
    void a_stale_replica_runs_only_allow_stale_scripts_and_denies_them_data_access() {
        node.dependencies.isReplica = true;
        node.dependencies.hidesStaleData = true;

        assertThat(eval("return 1")).startsWith("-MASTERDOWN");
        assertThat(eval("#!lua flags=no-writes,allow-stale\nreturn 1")).isEqualTo(":1");
        assertThat(eval("#!lua flags=no-writes,allow-stale\nreturn redis.call('GET','a')"))
                .startsWith("-ERR Can not execute the command on a stale replica script: ");
        assertThat(eval("#!lua flags=no-writes,allow-stale\nreturn redis.call('ECHO','a')"))
                .isEqualTo("\"a\"");
    }

    @Test
    void over_maxmemory_a_script_can_add_data_only_with_allow_oom_or_after_an_earlier_write() {
        client.send("SET", "a", "x".repeat(100_000));
        client.send("CONFIG SET maxmemory 1");

        assertThat(eval("return redis.call('SET','b','1')"))
                .startsWith("-OOM command not allowed when used memory > 'maxmemory'. script: ");
        assertThat(eval("return redis.call('STRLEN','a')")).isEqualTo(":100000");
        assertThat(eval("#!lua\nreturn 1")).startsWith("-OOM command not allowed when used memory > 'maxmemory'.");
        assertThat(eval("#!lua flags=allow-oom\nreturn redis.call('SET','b','1')"))
                .isEqualTo("+OK");
        assertThat(eval("redis.call('DEL','a') return redis.call('SET','b','1')"))
                .isEqualTo("+OK");
    }

    @Test
    void eval_is_rejected_or_delayed_under_the_same_conditions_as_plain_commands() {
        node.dependencies.verdict = new WriteVerdict.Refuse("NOQUORUM nobody there");
        assertThat(eval("return 1")).isEqualTo("-NOQUORUM nobody there");

        node.dependencies.verdict = new WriteVerdict.Park();
        assertThat(eval("return 1")).isEmpty();

        node.dependencies.verdict = new WriteVerdict.Execute();
        node.runIteration();
        assertThat(client.received()).isEqualTo(":1");

        node.dependencies.isReplica = true;
        node.dependencies.readsAreParked = true;
        assertThat(eval("return redis.call('GET','a')")).isEmpty();
    }

    @Test
    void a_script_cannot_write_while_the_node_rejects_or_pauses_writes() {
        node.dependencies.isReplica = true;
        client.send("CONFIG SET replica-read-only no");

        node.dependencies.verdict = new WriteVerdict.Refuse("READONLY it is the set's");
        assertThat(eval("return redis.call('SET','a','1')")).startsWith("-READONLY it is the set's");
        node.dependencies.verdict = new WriteVerdict.Park();
        assertThat(eval("return redis.call('SET','a','1')")).startsWith("-ERR Writes are briefly paused on this node");
        assertThat(eval("return redis.call('GET','a')")).isEqualTo("nil");
    }

    @Test
    void monitors_see_the_script_and_then_its_commands() {
        other.send("MONITOR");

        eval("redis.call('SET','a','1') redis.call('GET','a')");

        assertThat(other.received().lines().map(line -> line.replaceFirst("^.*\\] ", "")))
                .containsExactly(
                        "\"EVAL\" \"redis.call('SET','a','1') redis.call('GET','a')\" \"0\"",
                        "\"SET\" \"a\" \"1\"",
                        "\"GET\" \"a\"");
    }

    @Test
    void a_script_write_to_a_watched_key_aborts_the_transaction() {
        other.send("WATCH a");

        eval("redis.call('SET','a','1')");

        other.send("MULTI");
        other.send("GET a");
        assertThat(other.send("EXEC")).isEqualTo("nil[]");
    }

    @Test
    void a_blocked_client_is_served_after_the_script() {
        other.send("BLPOP l 0");

        eval("redis.call('RPUSH','l','a') redis.call('RPUSH','l','b') redis.call('LPOP','l')");

        assertThat(other.received()).isEqualTo("[\"l\", \"b\"]");
    }

    private String counts(String script) {
        client.send("CONFIG RESETSTAT");
        eval(script);
        return node.control
                .info(List.of("commandstats", "errorstats"))
                .lines()
                .filter(line -> line.matches("cmdstat_(eval|blpop|incr):.*|errorstat_.*"))
                .map(line -> line.replaceFirst("usec=.*,rejected", "rejected"))
                .collect(Collectors.joining(" "));
    }

    @Test
    void a_script_error_is_counted_once_in_errorstats() {
        client.send("SET text x");
        String once = " errorstat_ERR:count=1";
        String evalFailed = "cmdstat_eval:calls=1,rejected_calls=0,failed_calls=1";
        String evalRan = "cmdstat_eval:calls=1,rejected_calls=0,failed_calls=0";
        String refused = "cmdstat_blpop:calls=0,rejected_calls=1,failed_calls=0 ";
        String incrFailed = " cmdstat_incr:calls=1,rejected_calls=0,failed_calls=1";

        assertThat(counts("return redis.call('BLPOP','x')")).isEqualTo(refused + evalFailed + once);
        assertThat(counts("return redis.pcall('BLPOP','x')")).isEqualTo(refused + evalFailed + once);
        assertThat(counts("redis.pcall('BLPOP','x') return 1")).isEqualTo(refused + evalRan + once);
        assertThat(counts("return redis.call('INCR','text')")).isEqualTo(evalFailed + incrFailed + once);
        assertThat(counts("redis.pcall('INCR','text') return 1")).isEqualTo(evalRan + incrFailed + once);
        assertThat(counts("return redis.error_reply('MINE is this')"))
                .isEqualTo(evalFailed + " errorstat_MINE:count=1");
    }

    @Test
    void an_overlong_error_code_is_counted_as_err() {
        assertThat(counts("return {err = string.rep('X', 31) .. ' is this'}")).endsWith(" errorstat_ERR:count=1");
    }

    @Test
    void scripts_can_call_admin_commands_only_after_debug_set_disable_deny_scripts() {
        client.send("CONFIG SET busy-reply-threshold 0");
        assertThat(eval("return redis.call('DEBUG','PROTOCOL','integer')"))
                .startsWith("-ERR This Redis command is not allowed from script script: ");

        client.send("DEBUG SET-DISABLE-DENY-SCRIPTS 1");

        assertThat(eval("return redis.call('DEBUG','PROTOCOL','integer')")).isEqualTo(":12345");
        assertThat(eval("return redis.call('CLIENT','LIST')")).contains("cmd=eval");
        assertThat(eval("return redis.call('SUBSCRIBE','x')")).startsWith("-ERR This Redis command is not allowed");
    }

    @Test
    void xread_in_a_script_never_blocks() {
        assertThat(eval("return redis.pcall('XREAD','STREAMS','s','$')")).isEqualTo("nil");
        assertThat(eval("return redis.pcall('xread','BLOCK',0,'STREAMS','s','$')"))
                .isEqualTo("nil");
    }

    @Test
    void the_lua_os_clock_function_returns_seconds() {
        node.clock.advanceMillis(1500);

        assertThat(eval("return os.clock() * 1000")).isEqualTo(":1500");
    }

    @Test
    void the_script_cache_keeps_at_most_500_eval_scripts_plus_those_from_script_load() {
        client.send("SCRIPT", "LOAD", "return 0");
        for (int i = 0; i <= 502; i++) {
            eval("return " + i);
        }

        assertThat(client.send("INFO")).contains("number_of_cached_scripts:501", "evicted_scripts:2");
    }

    /// The order of set members must be deterministic, so that a script has the same result on each replica.
    @Test
    void sort_of_a_set_in_a_script_has_a_deterministic_order() {
        assertThat(client.send("SADD set b a c aa z")).isEqualTo(":5");

        assertThat(eval("return redis.call('SORT','set','BY','_')")).isEqualTo("[\"a\", \"aa\", \"b\", \"c\", \"z\"]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "local s=string.rep('x',10000) for i=1,900 do redis.call('SET','k',s) end",
                "for i=1,50000 do redis.call('SET','k',i..('x'):rep(50)) end"
            })
    void changes_that_exceed_the_free_memory_go_to_disk_and_are_replicated_whole(String script) {
        CountingMemory disk = new CountingMemory();
        node.core.memoryLimits().use().spill(disk::store);
        node.leaveFree(6 << 20);

        assertThat(eval(script + " return 1")).isEqualTo(":1");

        assertThat(disk.liveBytes).isPositive();
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void a_script_whose_changes_fit_neither_memory_nor_disk_ends_its_transaction_and_says_so() {
        node.leaveFree(6 << 20);
        client.send("MULTI");
        client.send("EVAL", "local s=string.rep('x',10000) for i=1,900 do redis.pcall('SET','k',s..i) end", "0");
        client.send("SET later 1");
        String answer = client.send("EXEC");
        node.runIteration();

        assertThat(answer + client.received()).contains("ran only in part");
        assertThat(client.send("EXISTS later")).isEqualTo(":0");
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void requests_during_a_busy_script_trigger_no_eviction() {
        client.send("CONFIG SET maxmemory-policy volatile-lru");
        client.send("CONFIG SET maxmemory " + (node.core.memoryLimits().use().usedBytes() + 100_000));
        meanwhile("PING");

        String answer = eval("redis.call('SET','k','v','EX',100) redis.call('SETRANGE','big',1000000,'x')"
                + " for i=1,1000000 do end return redis.call('EXISTS','k')");

        assertThat(meanwhile).containsExactly(BUSY);
        assertThat(answer).isEqualTo(":1");
    }

    @Test
    void the_time_command_advances_during_a_script() {
        node.clock.nanosPerRead(1_000_000);
        node.scheduler.onScriptYield(() -> node.clock.advanceMillis(1000));

        assertThat(eval("local t=redis.call('TIME')[1] for i=1,1000000 do end return redis.call('TIME')[1] ~= t"))
                .isEqualTo(":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"error('é')", "error({err='E é'})", "return 1 'é'", "loadstring('error()','é')()"})
    void a_script_error_preserves_non_ascii_bytes(String source) {
        assertThat(eval(source)).startsWith("-").contains("\u00c3\u00a9"); // é in UTF-8
    }
}
