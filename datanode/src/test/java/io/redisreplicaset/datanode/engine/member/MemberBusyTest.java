package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.FakeEngineDependencies;
import io.redisreplicaset.datanode.engine.VirtualClock;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Long commands and scripts on a member, in virtual time and with the default limits.
final class MemberBusyTest {
    private static final long MILLI = 1_000_000;
    private static final String PEER = "b".repeat(40);
    private static final String ENDLESS = "while true do end";
    private static final String TIMED_OUT = "-ERR Script killed because it ran longer than replicaset-busy-timeout.";

    private final WiredNode node;
    private final VirtualClock clock;

    MemberBusyTest(@TempDir Path dataDirectory) {
        node = WiredNode.closingWhenIsolated(dataDirectory, true);
        clock = node.engine.clock;
    }

    /// Runs the requests that have arrived, while every reading of the clock takes 10 ms.
    ///
    /// @return the virtual milliseconds that passed
    private long runScripts() {
        long began = clock.nanos();
        clock.nanosPerRead(10 * MILLI);
        node.engine.runIteration();
        clock.nanosPerRead(0);
        node.runUntilIdle();
        return (clock.nanos() - began) / MILLI;
    }

    private String eval(String script, String argument) {
        ClientUnderTest client = node.client();
        client.send("EVAL", script, "0", argument);
        runScripts();
        return client.received();
    }

    private ClientUnderTest operator() {
        ClientUnderTest client = node.client();
        client.send("AUTH replicaset " + WiredNode.SET_PASSWORD);
        return client;
    }

    private void promoteWithPeer() {
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379");
        node.promote(1, PEER);
        node.heartbeatFrom("cache-1", PEER, 1);
        node.ackedBy(PEER, 1);
    }

    private long heardMillis() {
        Matcher heard = Pattern.compile('"' + PEER + "\", :1, :(\\d+)").matcher(node.coordinatorCommand("STATUS"));
        assertThat(heard.find()).isTrue();
        return Long.parseLong(heard.group(1));
    }

    // ------------------------------------------------------------------ scripts

    @Test
    void repeating_a_timed_out_eval_is_rejected_for_ten_times_as_long_as_the_script_ran() {
        node.promote(1);
        String script = "while ARGV[1] == 'bad' do end return 1";

        assertThat(eval(script, "bad")).startsWith(TIMED_OUT);
        assertThat(eval(script, "bad")).startsWith("-ERR Script refused");
        assertThat(eval(script, "good")).isEqualTo(":1");
        clock.advanceMillis(290_000);
        assertThat(eval(script, "bad")).startsWith("-ERR Script refused");
        clock.advanceMillis(20_000);
        assertThat(eval(script, "bad")).startsWith(TIMED_OUT);
    }

    @Test
    void a_second_timeout_of_the_same_eval_quadruples_the_time_for_which_it_is_rejected() {
        node.promote(1);
        eval(ENDLESS, "");
        clock.advanceMillis(320_000);
        assertThat(eval(ENDLESS, "")).startsWith(TIMED_OUT);

        clock.advanceMillis(1_100_000);
        assertThat(eval(ENDLESS, "")).startsWith("-ERR Script refused");
    }

    private String askSlowly(ClientUnderTest client, String... request) {
        clock.nanosPerRead(10 * MILLI);
        String reply = client.send(request);
        clock.nanosPerRead(0);
        node.runUntilIdle();
        return reply + client.received();
    }

    @Test
    void a_slow_keys_command_is_killed_before_the_busy_timeout_and_its_retry_is_killed_at_once() {
        node.promote(1);
        ClientUnderTest client = node.client();
        client.send("SET", "a".repeat(200_000), "1");
        node.runUntilIdle();
        client.received();
        String pattern = "*" + "a".repeat(20_000) + "b";
        long began = clock.nanos();

        assertThat(askSlowly(client, "KEYS", pattern)).startsWith("-ERR Command killed");
        assertThat((clock.nanos() - began) / MILLI).isBetween(28_000L, 29_999L);

        began = clock.nanos();
        assertThat(askSlowly(client, "KEYS", pattern)).startsWith("-ERR Command killed");
        assertThat((clock.nanos() - began) / MILLI).isLessThan(1000);
        assertThat(askSlowly(client, "SCAN", "0", "MATCH", pattern)).startsWith("-ERR Command killed");
        assertThat(askSlowly(client, "KEYS", "b*")).doesNotStartWith("-");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SINTERSTORE d",
                "SUNIONSTORE d",
                "SDIFFSTORE d",
                "ZINTERSTORE d 300",
                "ZUNIONSTORE d 300",
                "ZDIFFSTORE d 300"
            })
    void a_set_algebra_command_killed_by_the_busy_timeout_changes_nothing(String command) {
        node.promote(1);
        for (int i = 0; i < 1000; i++) {
            node.ask("SADD s m" + i);
        }
        Keyspace keyspace = node.engine.core.dataset().keyspace();
        long usedBytes = keyspace.memory().usedBytes();
        ClientUnderTest client = node.client();

        clock.nanosPerRead(1000 * MILLI);
        String reply = client.send(command + " s".repeat(300));
        clock.nanosPerRead(0);
        node.runUntilIdle();
        while (keyspace.hasPendingLazyFree()) {
            node.engine.runIteration();
        }

        assertThat(reply + client.received()).startsWith("-ERR Command killed");
        assertThat(keyspace.size()).isOne();
        assertThat(keyspace.memory().usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void a_slow_write_in_a_transaction_is_not_killed() {
        node.promote(1);
        ClientUnderTest client = node.client();
        client.send("MULTI");
        for (int i = 0; i < 1000; i++) {
            client.send("SADD s m" + i);
        }
        client.send("SUNIONSTORE d" + " s".repeat(300));
        client.send("DEL s");

        clock.nanosPerRead(1000 * MILLI);
        client.send("EXEC");
        node.engine.runIteration();
        clock.nanosPerRead(0);

        assertThat(node.engine.core.dataset().keyspace().size()).isOne();
    }

    @Test
    void reads_in_a_long_transaction_are_killed_at_the_busy_timeout() {
        node.promote(1);
        ClientUnderTest client = node.client();
        client.send("MULTI");
        for (int i = 0; i < 4000; i++) {
            client.send("DBSIZE");
        }

        assertThat(askSlowly(client, "EXEC")).contains(":0", "-ERR Command killed");
    }

    @Test
    void an_endless_script_inside_multi_is_rejected_after_it_has_timed_out_twice() {
        node.promote(1);
        String slow = "for i = 1, 280 do redis.call('PING') end";
        long began = clock.nanos();
        eval(slow, "");
        assertThat((clock.nanos() - began) / MILLI).isBetween(16_000L, 29_000L);
        ClientUnderTest client = node.client();
        for (String expected : List.of(TIMED_OUT, TIMED_OUT, "-ERR Script refused")) {
            client.send("MULTI");
            client.send("EVAL", slow, "0");
            client.send("EVAL", ENDLESS, "0");
            client.send("EXEC");
            runScripts();

            assertThat(client.received()).contains(expected);
        }
    }

    @Test
    void a_script_that_was_killed_twice_is_refused_whatever_its_arguments() {
        node.promote(1);
        String script = "while ARGV[1] ~= 'good' do end return 1";

        assertThat(eval(script, "first")).startsWith(TIMED_OUT);
        assertThat(eval(script, "second")).startsWith(TIMED_OUT);

        assertThat(eval(script, "third")).startsWith("-ERR Script refused");
        assertThat(eval("return 1", "")).isEqualTo(":1");
        clock.advanceMillis(310_000);
        assertThat(eval(script, "good")).isEqualTo(":1");
    }

    @Test
    void a_script_that_caused_a_failover_is_refused_whatever_its_arguments() {
        promoteWithPeer();
        long failoverNanos = clock.nanos() + 31_000 * MILLI;
        node.engine.scheduler.onScriptYield(() -> {
            if (clock.nanos() > failoverNanos) {
                node.answerHeartbeatAsMaster("cache-1", PEER, 2);
            }
        });
        String script = "redis.call('SET', 'half', 1) " + ENDLESS;
        eval(script, "first");

        node.promote(3);

        assertThat(eval(script, "second")).startsWith("-ERR Script refused");
    }

    @Test
    void scripts_and_functions_in_a_transaction_share_the_busy_timeout() {
        node.promote(1);
        ClientUnderTest client = node.client();
        client.send("FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() " + ENDLESS + " end)");
        client.send("MULTI");
        client.send("FCALL f 0");
        client.send("EVAL", ENDLESS, "0");
        client.send("EXEC");

        assertThat(runScripts()).isBetween(30_000L, 35_000L);

        assertThat(client.received().split(Pattern.quote(TIMED_OUT), -1)).hasSize(3);
    }

    @Test
    void an_endless_script_is_killed_at_the_busy_timeout_even_with_busy_reply_threshold_zero() {
        node.promote(1);
        node.ask("CONFIG SET busy-reply-threshold 0");
        ClientUnderTest client = node.client();
        client.send("EVAL", "while true do redis.pcall('DBSIZE') end", "0");

        assertThat(runScripts()).isBetween(30_000L, 33_000L);

        assertThat(client.received()).startsWith(TIMED_OUT);
    }

    @Test
    void during_a_script_clients_wait_until_the_busy_threshold_but_the_operator_is_answered() {
        node.promote(1);
        ClientUnderTest operator = operator();
        ClientUnderTest other = node.client();
        List<String> early = new ArrayList<>();
        node.engine.scheduler.onScriptYield(() -> {
            if (early.isEmpty()) {
                early.add(other.send("GET a"));
                early.add(operator.send("REPLICASET STATUS"));
            }
        });

        eval(ENDLESS, "");

        assertThat(early.getFirst()).isEmpty();
        assertThat(early.getLast()).containsPattern("\"busyMs\", :1\\d{3}, \"busyWith\", \"script\"");
        assertThat(other.received()).startsWith("-BUSY ");
    }

    @Test
    void fencing_kills_a_script_that_has_not_written() {
        node.promote(1);
        ClientUnderTest operator = operator();
        node.engine.scheduler.onScriptYield(() -> {
            if (!operator.client().isBlocked()) {
                operator.send("REPLICASET FENCE set-1 2 me");
            }
        });

        assertThat(eval(ENDLESS, "")).startsWith("-ERR Script killed because the set is changing its master.");
    }

    @Test
    void a_switchover_pause_lets_the_running_script_write_and_delays_the_next_script() {
        node.promote(1);
        ClientUnderTest operator = operator();
        List<String> paused = new ArrayList<>();
        node.engine.scheduler.onScriptYield(() -> {
            if (paused.isEmpty()) {
                paused.add(operator.send("REPLICASET PAUSE set-1 60000"));
            }
        });
        String script = "for i = 1, 100 do redis.call('DBSIZE') end return redis.call('INCR', 'n')";

        assertThat(eval(script, "")).isEqualTo(":1");

        assertThat(paused.getFirst()).contains("\"paused\", :1");
        assertThat(eval(script, "")).isEmpty();
        assertThat(node.ask("GET n")).isEqualTo("\"1\"");
    }

    @Test
    void an_endless_script_that_has_written_is_killed_at_twice_the_busy_timeout_if_no_failover_occurs() {
        node.promote(1);
        long before = node.offset();
        ClientUnderTest client = node.client();
        client.send("EVAL", "redis.call('SET', 'half', 1) " + ENDLESS, "0");

        assertThat(runScripts()).isBetween(60_000L, 65_000L);

        assertThat(client.received()).contains("no other data node took over. Its writes so far were not undone.");
        assertThat(node.offset()).isGreaterThan(before);
        assertThat(node.status("intact")).isEqualTo("1");
    }

    @Test
    void a_new_master_delays_scripts_until_a_replica_acks_its_epoch() {
        node.promote(1, PEER);
        ClientUnderTest client = node.client();
        client.send("EVAL", "return redis.call('SET', 'a', 1)", "0");
        node.runUntilIdle();
        assertThat(node.engine.stored(0)).isZero();

        node.ackedBy(PEER, 1);

        assertThat(node.engine.stored(0)).isOne();
    }

    // ------------------------------------------------------------------ after a long command

    @Test
    void time_spent_in_a_long_command_does_not_count_towards_peer_timeouts() {
        promoteWithPeer();

        node.runLongCommand(25_000);

        assertThat(heardMillis()).isEqualTo(500);
    }

    @Test
    void a_dead_peer_is_detected_between_long_commands() {
        promoteWithPeer();

        for (int i = 0; i < 5; i++) {
            node.runLongCommand(3000);
            node.runUntilIdle();
        }

        assertThat(heardMillis()).isGreaterThan(2000);
    }

    @Test
    void a_long_command_does_not_extend_the_master_lease() {
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379");
        node.promote(1, PEER, "c".repeat(40));
        node.advance(15_000);
        node.heartbeatFrom("cache-1", PEER, 1);

        node.runLongCommand(25_000);
        ClientUnderTest writer = node.client();
        assertThat(writer.send("SET a 1")).isEmpty();
        assertThat(node.status("writesOpen")).isEqualTo("1");
        assertThat(node.engine.stored(0)).isZero();

        node.advance(2100);
        assertThat(writer.received()).startsWith("-NOREPLICAS");
        assertThat(node.status("writesOpen")).isEqualTo("0");
    }

    /// Sends a script that reads for about 400 ms and then writes, 200 ms before the lease ends.
    private ClientUnderTest sendScriptThatOutlastsTheLease() {
        node.coordinatorCommand("PEERS set-1 cache-1 10.0.0.1 6379");
        node.promote(1, PEER, "c".repeat(40));
        node.advance(15_000);
        node.heartbeatFrom("cache-1", PEER, 1);
        node.runLongCommand(1800);
        ClientUnderTest client = node.client();
        client.send("EVAL", "for i = 1, 12 do redis.call('DBSIZE') end return redis.call('SET', 'a', 1)", "0");
        return client;
    }

    @Test
    void a_script_waits_for_renewal_of_the_master_lease_before_writing() {
        sendScriptThatOutlastsTheLease();
        node.engine.scheduler.onScriptYield(() -> node.answerHeartbeat("cache-1", PEER, 1));

        runScripts();

        assertThat(node.engine.stored(0)).isOne();
    }

    @Test
    void a_script_write_gets_noreplicas_if_the_master_lease_is_not_renewed() {
        ClientUnderTest client = sendScriptThatOutlastsTheLease();

        runScripts();
        node.ackedBy(PEER, 1);
        node.ackedBy("c".repeat(40), 1);

        assertThat(node.engine.stored(0)).isZero();
        assertThat(client.received()).startsWith("-NOREPLICAS").contains("user_script");
    }

    @Test
    void a_command_longer_than_the_quorum_timeout_does_not_fail_other_pending_writes(@TempDir Path directory) {
        WiredNode master = WiredNode.member(directory, "cache-0", "replicaset-detection-timeout 20000");
        master.promote(1, PEER);
        master.ackedBy(PEER, 1);
        ClientUnderTest writer = master.client();
        writer.send("SET a 1");

        master.runLongCommand(6000);
        master.runUntilIdle();
        master.ackedBy(PEER, 1);

        assertThat(writer.received()).isEqualTo("+OK");
    }

    @Test
    void a_reply_awaiting_a_quorum_does_not_time_out_during_a_long_command() {
        promoteWithPeer();
        ClientUnderTest writer = node.client();
        writer.send("SET a 1");

        node.runLongCommand(25_000);
        node.advance(4000);
        node.ackedBy(PEER, 1);

        assertThat(writer.received()).isEqualTo("+OK");
    }

    @Test
    void a_busy_replica_extends_the_quorum_timeout_up_to_a_limit() {
        promoteWithPeer();
        ClientUnderTest writer = node.client();
        writer.send("SET a 1");
        node.runUntilIdle();

        for (int second = 0; second < 64; second++) {
            node.advance(1000);
            node.busyHeartbeatFrom("cache-1", PEER, "replica");
        }
        assertThat(writer.received()).isEmpty();
        node.advance(2000);

        assertThat(writer.received()).startsWith("-NOQUORUM");
    }

    // ------------------------------------------------------------------ the standby thread

    private Optional<String> fromStandby(InternalUser user, String line) {
        RespWriter reply = new RespWriter();
        var login = new BusyResponder.Login(
                FakeEngineDependencies.PASSWORD.challenge(user, "", "").login(), null, 2, false);
        return node.responder()
                .answer(Request.of(line.split(" ", -1)), login, "10.0.0.1:6379", reply)
                .map(_ -> new String(reply.toBytes(), StandardCharsets.UTF_8).replace("\r\n", " "));
    }

    @Test
    void a_login_on_the_standby_thread_is_retired_if_its_password_was_replaced_meanwhile() {
        InternalPassword password = new InternalPassword("old", new Random(1));
        var login = new BusyResponder.Login(
                password.challenge(InternalUser.OPERATOR, "", "").login(), null, 2, false);
        ClientUnderTest caller = node.engine.client();
        password.replace(List.of("new"));

        node.responder().restore(caller.client(), login);

        assertThat(caller.client().hasRetiredLogin()).isTrue();
    }

    @Test
    void a_busy_master_reports_its_current_offset_in_heartbeats() {
        node.promote(1);
        node.client().send("SET a 1");
        long offset = node.engine.core.writePath().stream().offset();
        assertThat(node.responder().isNeeded()).isFalse();

        clock.advanceMillis(700);

        assertThat(node.responder().isNeeded()).isTrue();
        assertThat(fromStandby(InternalUser.NODE, "REPLICASET HEARTBEAT set-1 " + PEER + " cache-1 1")
                        .orElseThrow())
                .contains("master :1 :" + offset + " :700 :0 :1 :0 ");
    }

    @Test
    void a_busy_node_reports_its_latest_promised_epoch_in_heartbeats() {
        node.coordinatorCommand("FENCE set-1 7 me");
        node.runLongCommand(700);

        assertThat(fromStandby(InternalUser.NODE, "REPLICASET HEARTBEAT set-1 " + PEER + " cache-1 1")
                        .orElseThrow())
                .contains("cache-0 :7 ");
    }

    @Test
    void a_busy_node_does_not_answer_invalid_or_unauthorized_requests_from_its_background_thread() {
        node.runLongCommand(700);

        assertThat(fromStandby(InternalUser.OPERATOR, "REPLICASET STATUS")).isPresent();
        assertThat(fromStandby(InternalUser.NODE, "REPLICASET STATUS")).isEmpty();
        assertThat(fromStandby(InternalUser.NODE, "AUTH replicaset wrong")).isEmpty();
        assertThat(fromStandby(InternalUser.NODE, "AUTH replicaset PROOF-1 " + "0".repeat(64)))
                .isEmpty();
        assertThat(fromStandby(InternalUser.NODE, "REPLICASET HEARTBEAT set-2 " + PEER + " cache-1 1"))
                .isEmpty();
        assertThat(fromStandby(InternalUser.OPERATOR, "REPLICASET FENCE set-1 2 me"))
                .isEmpty();
        assertThat(node.responder()
                        .answer(
                                Request.of("REPLICASET", "STATUS"),
                                BusyResponder.Login.ANONYMOUS,
                                "",
                                new RespWriter()))
                .isEmpty();
    }
}
