package io.redisreplicaset.datanode.engine.dispatch;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Tests command dispatch, from request to reply, beyond what the recorded Redis transcripts cover.
final class DispatcherTest {
    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();

    private CommandSpec spec(String name) {
        return Objects.requireNonNull(node.commands().named(name));
    }

    @Test
    void an_empty_request_gets_no_reply() {
        assertThat(client.send(new byte[0][])).isEmpty();
        assertThat(node.core.diagnostics().stats().commandsProcessed).isZero();
    }

    @Test
    void pipelined_requests_are_answered_in_order() {
        assertThat(client.sendPipeline("SET a 1", "NOSUCH", "INCR a", "GET a"))
                .isEqualTo("+OK\n-ERR unknown command 'NOSUCH', with args beginning with: \n:2\n\"2\"");
    }

    @Test
    void pipelined_commands_with_equal_ttls_get_the_same_expiry_time() {
        node.clock.nanosPerRead(1_000_000_000);

        client.sendPipeline("SET a 1 PX 10", "SET b 1 PX 10");

        assertThat(client.send("PEXPIRETIME a")).isEqualTo(client.send("PEXPIRETIME b"));
    }

    @Test
    void commands_pipelined_after_quit_are_not_executed() {
        assertThat(client.sendPipeline("SET a 1", "QUIT", "SET a 2")).isEqualTo("+OK\n+OK");
        assertThat(node.client().send("GET a")).isEqualTo("\"1\"");
        assertThat(client.connection.closesAfterFlush).isTrue();
    }

    @Test
    void commandstats_counts_calls_failed_calls_and_rejected_calls_separately() {
        client.send("CONFIG RESETSTAT");
        client.send("SET s abc");
        client.send("INCR s");
        client.send("INCR n");
        client.send("INCR");
        client.send("NOSUCH");

        assertThat(spec("incr").stats().calls()).isEqualTo(2);
        assertThat(spec("incr").stats().failedCalls()).isEqualTo(1);
        assertThat(spec("incr").stats().rejectedCalls()).isEqualTo(1);
        assertThat(node.core.diagnostics().stats().errorReplies()).isEqualTo(3);
        // CONFIG RESETSTAT itself is counted after the reset.
        assertThat(node.core.diagnostics().stats().commandsProcessed).isEqualTo(3);
    }

    @Test
    void commandstats_records_the_duration_of_a_call() {
        node.clock.nanosPerRead(250_000);
        client.send("PING");

        assertThat(spec("ping").stats().micros()).isEqualTo(250);
    }

    @Test
    void each_change_increments_the_dirty_counter_once() {
        client.send("MSET a 1 b 2");
        assertThat(node.core.diagnostics().stats().dirty).isEqualTo(2);
        client.sendPipeline("MULTI", "SET a 1", "DEL a b", "EXEC");
        assertThat(node.core.diagnostics().stats().dirty).isEqualTo(5);
        client.send("FLUSHALL");
        client.send("PUBLISH c m");
        assertThat(node.core.diagnostics().stats().dirty).isEqualTo(5);
    }

    @Test
    void a_command_without_a_reply_yields_nil_in_the_exec_reply() {
        assertThat(client.sendPipeline("MULTI", "SET a 1", "REPLCONF ACK 1", "GET a", "EXEC"))
                .isEqualTo("+OK\n+QUEUED\n+QUEUED\n+QUEUED\n[+OK, nil, \"1\"]");
    }

    @Test
    void client_reply_off_works_inside_a_transaction() {
        assertThat(client.sendPipeline("MULTI", "SET a 1", "CLIENT REPLY OFF", "SET b 1", "EXEC", "GET a"))
                .isEqualTo("+OK\n+QUEUED\n+QUEUED\n+QUEUED");
        assertThat(client.send("CLIENT REPLY ON")).isEqualTo("+OK");
        assertThat(client.send("MGET a b")).isEqualTo("[\"1\", \"1\"]");
    }

    @Test
    void client_reply_off_suppresses_the_reply_of_wait() {
        client.send("CLIENT REPLY OFF");
        client.send("SET a 1");
        client.send("WAIT 1 100");

        node.advanceTime(101);

        assertThat(client.received()).isEmpty();
        assertThat(client.client().isBlocked()).isFalse();
    }

    @Test
    void client_reply_skip_suppresses_the_reply_of_wait() {
        client.send("SET a 1");
        client.send("CLIENT REPLY SKIP");
        client.send("WAIT 1 100");

        node.advanceTime(101);

        assertThat(client.received()).isEmpty();
        assertThat(client.send("PING")).isEqualTo("+PONG");
    }

    @Test
    void a_queued_command_is_unaffected_by_reuse_of_the_input_buffer() {
        byte[] word = "first".getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        client.send("MULTI");
        client.send(new byte[][] {"ECHO".getBytes(java.nio.charset.StandardCharsets.US_ASCII), word});
        java.util.Arrays.fill(word, (byte) 'x');

        assertThat(client.send("EXEC")).isEqualTo("[\"first\"]");
    }

    @Test
    void a_watched_key_that_expires_aborts_the_transaction() {
        client.send("SET a 1 PX 100");
        client.sendPipeline("WATCH a", "MULTI", "SET b 1");
        node.clock.advanceMillis(101);

        assertThat(client.send("EXEC")).isEqualTo("nil[]");
    }

    @Test
    void a_key_that_expired_before_watch_does_not_abort_the_transaction() {
        client.send("DEBUG SET-ACTIVE-EXPIRE 0");
        client.send("SET a 1 PX 100");
        node.clock.advanceMillis(101);
        client.send("WATCH a");
        node.client().send("GET a");

        assertThat(client.sendPipeline("MULTI", "PING", "EXEC")).isEqualTo("+OK\n+QUEUED\n[+PONG]");
    }

    @Test
    void setting_a_key_that_expired_before_watch_aborts_the_transaction() {
        client.send("DEBUG SET-ACTIVE-EXPIRE 0");
        client.send("SET a 1 PX 100");
        node.clock.advanceMillis(101);
        client.send("WATCH a");
        node.client().send("SET a 2");

        assertThat(client.sendPipeline("MULTI", "PING", "EXEC")).isEqualTo("+OK\n+QUEUED\nnil[]");
    }

    @Test
    void a_replicated_write_to_a_watched_key_aborts_the_transaction() {
        client.sendPipeline("SET a 1", "WATCH a", "MULTI");
        node.dependencies.isReplica = true;

        node.fromUpstream("SET", "a", "2");

        assertThat(client.send("EXEC")).isEqualTo("nil[]");
    }

    @Test
    void a_write_that_runs_out_of_memory_halfway_is_logged_as_critical_and_not_propagated() {
        node.commands()
                .add(define(CommandGroup.GENERIC, "half", 1, "1.0.0", "")
                        .flags(CommandFlag.WRITE)
                        .runs(in -> {
                            in.changed();
                            throw ErrorReply.outOfMemory();
                        }));

        assertThat(client.sendPipeline("MULTI", "SET a 1", "HALF", "SET b 1", "EXEC"))
                .endsWith("[+OK, -" + ErrorReply.outOfMemory().text() + ", +OK]");

        assertThat(node.takePropagated()).containsExactly("SELECT 0", "MULTI", "SET a 1", "SET b 1", "EXEC");
        assertThat(node.dependencies.recordedCalls).containsExactly("disown history");
        assertThat(node.logged).anyMatch(line -> line.startsWith("== CRITICAL == 'half' failed"));
    }

    @Test
    void wait_returns_immediately_if_enough_replicas_are_caught_up() {
        node.dependencies.replicasWithEverything = 2;
        client.send("SET a 1");

        assertThat(client.send("WAIT 2 0")).isEqualTo(":2");
        assertThat(node.dependencies.recordedCalls).isEmpty();
    }

    @Test
    void wait_requests_acks_and_returns_when_they_arrive() {
        client.send("SET a 1");
        assertThat(client.sendPipeline("WAIT 1 0", "GET a")).isEmpty();
        assertThat(node.dependencies.recordedCalls).containsExactly("acks");
        node.advanceTime(1_000_000);
        assertThat(client.received()).isEmpty();

        node.dependencies.replicasWithEverything = 1;
        node.runIteration();

        assertThat(client.received()).isEqualTo(":1");
        assertThat(client.connection.resumed).isEqualTo(1);
    }

    @Test
    void wait_returns_at_its_timeout() {
        client.send("SET a 1");
        client.send("WAIT 1 100");

        node.advanceTime(99);
        assertThat(client.received()).isEmpty();
        node.advanceTime(1);

        assertThat(client.received()).isEqualTo(":0");
    }

    @Test
    void wait_without_a_prior_write_returns_at_once() {
        node.client().send("SET a 1");

        assertThat(client.send("WAIT 0 0")).isEqualTo(":0");
    }

    @Test
    void wait_is_rejected_on_a_replica() {
        node.dependencies.isReplica = true;

        assertThat(client.send("WAIT 1 0")).startsWith("-ERR WAIT cannot be used with replica instances.");
    }

    @Test
    void replicaof_sets_the_master_and_reports_if_it_is_already_connected() {
        assertThat(client.send("REPLICAOF 10.0.0.2 6379")).isEqualTo("+OK");
        node.dependencies.knowsUpstream = true;
        assertThat(client.send("REPLICAOF 10.0.0.2 6379")).isEqualTo("+OK Already connected to specified master");
        assertThat(client.send("REPLICAOF NO ONE")).isEqualTo("+OK");
        assertThat(node.dependencies.recordedCalls)
                .containsExactly("follow 10.0.0.2 6379", "follow 10.0.0.2 6379", "promote");
    }

    @Test
    void replicaof_is_rejected_on_a_managed_node() {
        node.dependencies.isMember = true;

        assertThat(client.send("REPLICAOF NO ONE")).startsWith("-ERR This node belongs to a set");
        assertThat(node.dependencies.recordedCalls).isEmpty();
    }

    @Test
    void options_of_bgsave_debug_reload_and_shutdown_reach_their_handlers() {
        assertThat(client.send("SAVE")).isEqualTo("+OK");
        assertThat(client.send("BGSAVE SCHEDULE")).isEqualTo("+Background saving started");
        assertThat(client.sendPipeline("MULTI", "BGSAVE", "EXEC"))
                .isEqualTo("+OK\n+QUEUED\n[+Background saving started]");
        client.send("DEBUG RELOAD NOSAVE MERGE");
        client.send("SHUTDOWN NOSAVE NOW FORCE");
        assertThat(node.dependencies.recordedCalls)
                .containsExactly(
                        "save",
                        "bgsave schedule",
                        "bgsave in transaction",
                        "reload flush merge",
                        "shutdown NEVER now force");
    }

    @Test
    void an_aborted_shutdown_returns_an_error_to_its_caller() {
        client.send("SHUTDOWN");
        node.runIteration();
        assertThat(client.received()).isEmpty();

        assertThat(node.client().send("SHUTDOWN ABORT")).isEqualTo("+OK");
        node.runIteration();

        assertThat(client.received()).isEqualTo("-ERR Errors trying to SHUTDOWN. Check logs.");
    }

    @Test
    void debug_requires_enable_debug_command() {
        EngineUnderTest plain = new EngineUnderTest();
        assertThat(plain.client().send("DEBUG DIGEST")).startsWith("-ERR DEBUG command not allowed.");

        EngineUnderTest local = new EngineUnderTest("enable-debug-command local");
        ClientUnderTest here = local.client();
        ClientUnderTest there = local.client();
        there.connection.isLoopback = false;
        assertThat(here.send("DEBUG DIGEST")).isEqualTo("+" + "0".repeat(40));
        assertThat(there.send("DEBUG DIGEST")).startsWith("-ERR DEBUG command not allowed.");
    }

    @Test
    void the_reset_command_turns_client_no_evict_off() {
        client.sendPipeline("CLIENT NO-EVICT on", "RESET");

        assertThat(client.send("CLIENT INFO")).contains(" flags=N ");
    }
}
