package io.redisreplicaset.datanode.engine.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.List;
import org.junit.jupiter.api.Test;

final class InfoReportTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private String info(String... sections) {
        return node.control.info(List.of(sections));
    }

    private List<String> lines(String section) {
        return info(section).lines().toList();
    }

    @Test
    void sections_are_in_the_same_order_as_in_redis() {
        assertThat(info().lines().filter(line -> line.startsWith("#")))
                .containsExactly(
                        "# Server",
                        "# Clients",
                        "# Memory",
                        "# Persistence",
                        "# Stats",
                        "# Replication",
                        "# CPU",
                        "# Modules",
                        "# Errorstats",
                        "# Cluster",
                        "# Keyspace");
    }

    @Test
    void info_all_and_everything_include_commandstats() {
        assertThat(info("all")).contains("# Commandstats");
        assertThat(withoutUse(info("everything"))).isEqualTo(withoutUse(info("all")));
        assertThat(withoutUse(info("default"))).isEqualTo(withoutUse(info()));
    }

    /// Strips the memory and CPU usage from INFO output, because they differ on every call.
    private static String withoutUse(String report) {
        return report.replaceAll("(?m)^((?:used_(?:memory|cpu)|rss_overhead|mem_fragmentation)\\w*):.*$", "$1");
    }

    @Test
    void returns_only_the_requested_sections_separated_by_blank_lines() {
        assertThat(info("keyspace", "nonsense")).isEqualTo("# Keyspace\r\n");
        assertThat(info("keyspace", "clients")).startsWith("# Keyspace\r\n\r\n# Clients\r\n");
        assertThat(info("nonsense")).isEmpty();
    }

    @Test
    void info_is_a_bulk_string_in_resp2_and_a_verbatim_string_in_resp3() {
        assertThat(client.send("INFO KEYSPACE")).isEqualTo("\"# Keyspace\\r\\n\"");
        client.send("HELLO 3");
        assertThat(client.send("INFO keyspace")).isEqualTo("=\"txt:# Keyspace\\r\\n\"");
    }

    @Test
    void reports_key_counts_and_average_ttl() {
        client.send("SET a 1");
        client.send("SET b 1 PX 5000");
        client.send("SELECT 3");
        client.send("SET c 1");

        assertThat(lines("keyspace"))
                .containsExactly(
                        "# Keyspace",
                        "db0:keys=2,expires=1,avg_ttl=5000,subexpiry=0",
                        "db3:keys=1,expires=0,avg_ttl=0,subexpiry=0");
    }

    @Test
    void reports_the_server_section() {
        node.clock.advanceMillis(90_000_000);

        assertThat(lines("server"))
                .contains(
                        "redis_version:7.4.7",
                        "redis_mode:standalone",
                        "run_id:" + node.core.diagnostics().identity().runId(),
                        "tcp_port:6379",
                        "listener0:name=tcp,bind=*,bind=-::*,port=6379",
                        "uptime_in_seconds:90000",
                        "uptime_in_days:1",
                        "hz:10",
                        "process_id:" + ProcessHandle.current().pid());
    }

    @Test
    void reports_connected_and_blocked_clients_excluding_replicas() {
        client.send("SET a 1");
        client.send("WAIT 1 0");
        node.client();
        node.client().client().kind(io.redisreplicaset.datanode.command.client.Client.Kind.REPLICA);

        assertThat(lines("clients")).contains("connected_clients:2", "blocked_clients:1", "maxclients:10000");
    }

    @Test
    void commandstats_reports_calls_per_command_and_subcommand() {
        client.send("CONFIG RESETSTAT");
        client.send("GET a");
        client.send("GET a");
        client.send("GET");
        client.send("CLIENT ID");

        assertThat(lines("commandstats"))
                .contains(
                        "cmdstat_get:calls=2,usec=0,usec_per_call=0.00,rejected_calls=1,failed_calls=0",
                        "cmdstat_client|id:calls=1,usec=0,usec_per_call=0.00,rejected_calls=0,failed_calls=0")
                .noneMatch(line -> line.startsWith("cmdstat_set:"));
    }

    @Test
    void stats_reports_connection_command_keyspace_and_pubsub_counters() {
        client.send("GET a");
        client.send("SUBSCRIBE c");
        client.send("PSUBSCRIBE d*");

        assertThat(lines("stats"))
                .contains(
                        "total_connections_received:1",
                        "total_commands_processed:3",
                        "keyspace_misses:1",
                        "keyspace_hits:0",
                        "pubsub_channels:1",
                        "pubsub_patterns:1",
                        "expired_keys:0",
                        "held_replies:0");
    }

    @Test
    void reports_the_configured_latency_percentiles() {
        client.send("GET a");
        assertThat(lines("latencystats")).contains("latency_percentiles_usec_get:p50=0.001,p99=0.001,p99.9=0.001");

        assertThat(client.send("CONFIG SET latency-tracking-info-percentiles 0.0"))
                .isEqualTo("+OK");
        assertThat(lines("latencystats")).contains("latency_percentiles_usec_get:p0=0.001");

        client.send("CONFIG SET latency-tracking no");
        client.send("CONFIG RESETSTAT");
        client.send("GET a");
        assertThat(lines("latencystats")).containsExactly("# Latencystats");
    }

    @Test
    void reports_the_memory_limit_of_each_part_of_the_process() {
        long megabyte = 1L << 20;
        node.core.memoryLimits().use().bufferLimits(new BufferLimits(50 * megabyte, 40 * megabyte));
        node.core.memoryLimits().use().budget(MemoryBudget.ofContainer(640 * megabyte));

        assertThat(lines("memory"))
                .contains(
                        "total_system_memory:" + 640 * megabyte,
                        "mem_limit_heap:" + 570 * megabyte,
                        "mem_limit_buffers:" + 40 * megabyte,
                        "mem_limit_jvm:" + 70 * megabyte,
                        "mem_limit_data:" + 490 * megabyte,
                        "mem_limit_load:" + 538 * megabyte);
    }

    @Test
    void reports_pending_and_completed_lazy_frees() {
        for (int i = 0; i < 1000; i++) {
            client.send("RPUSH list " + "x".repeat(1000));
        }
        client.send("SET a 1");
        client.send("DEL list a");
        assertThat(lines("memory")).contains("lazyfree_pending_objects:1", "lazyfreed_objects:0");

        for (int i = 0; i < 100; i++) {
            node.runIteration();
        }
        assertThat(lines("memory")).contains("lazyfree_pending_objects:0", "lazyfreed_objects:1");

        client.send("CONFIG RESETSTAT");
        assertThat(lines("memory")).contains("lazyfreed_objects:0");
    }

    @Test
    void info_memory_reports_the_copy_on_write_budget_and_usage_of_a_running_snapshot() {
        Memory memory = node.core.dataset().keyspace().memory();
        int piece = memory.allocate(1 << 20);
        memory.beginSnapshot(5_000_000);
        memory.free(piece);
        assertThat(lines("memory")).contains("mem_snapshot_budget:5000000", "mem_held_by_snapshot:" + (1 << 20));

        memory.endSnapshot();
        long next = node.core.memoryLimits().use().snapshotBudget();
        assertThat(lines("memory")).contains("mem_snapshot_budget:" + next, "mem_held_by_snapshot:0");
    }

    @Test
    void reports_how_long_maxmemory_was_exceeded() {
        client.send("CONFIG SET maxmemory 1");
        client.send("PING");
        node.clock.advanceMillis(50);
        assertThat(lines("stats")).contains("total_eviction_exceeded_time:50", "current_eviction_exceeded_time:50");

        client.send("CONFIG SET maxmemory 0");
        client.send("PING");
        node.clock.advanceMillis(50);
        assertThat(lines("stats")).contains("total_eviction_exceeded_time:50", "current_eviction_exceeded_time:0");
    }

    @Test
    void expired_stale_perc_rises_above_zero_after_active_expiry_finds_expired_keys() {
        client.send("SET stays 1 PX 100000");
        client.send("SET goes 1 PX 1");
        assertThat(lines("stats")).contains("expired_stale_perc:0.00", "expired_time_cap_reached_count:0");

        node.advanceTime(200);

        assertThat(lines("stats")).contains("expired_keys:1").noneMatch(line -> line.equals("expired_stale_perc:0.00"));
    }

    @Test
    void a_script_error_cannot_inject_lines_into_errorstats() {
        client.send("EVAL_RO", "return {err='x\\r\\nrole:slave\\r\\ny z'}", "0");
        node.runIteration();
        client.send("EVAL_RO", "return {err='a:b#c\\133 z'}", "0");
        node.runIteration();

        assertThat(lines("errorstats"))
                .containsExactly("# Errorstats", "errorstat_a_b_c_:count=1", "errorstat_x:count=1");
    }

    @Test
    void a_value_with_newlines_cannot_inject_info_lines() {
        StringBuilder text = new StringBuilder();

        new InfoLines(text).add("master_host", "a\r\nrole:master");

        assertThat(text).hasToString("master_host:a  role:master\r\n");
    }

    @Test
    void counts_subscribers_watchers_and_their_keys() {
        client.sendPipeline("XGROUP CREATE s g $ MKSTREAM", "WATCH a b");
        node.client().send("SSUBSCRIBE c");
        node.client().send("BLPOP a b 0");
        node.client().send("XREADGROUP GROUP g c BLOCK 0 STREAMS s >");

        assertThat(lines("clients"))
                .contains(
                        "pubsub_clients:1",
                        "watching_clients:1",
                        "total_watched_keys:2",
                        "total_blocking_keys:3",
                        "total_blocking_keys_on_nokey:1");
    }

    @Test
    void reports_the_reason_and_timeout_of_a_client_pause() {
        client.send("CLIENT PAUSE 100 WRITE");
        node.clock.advanceMillis(40);
        assertThat(lines("clients"))
                .contains("paused_reason:client_pause", "paused_actions:write", "paused_timeout_milliseconds:60");

        node.clock.advanceMillis(60);
        assertThat(lines("clients")).contains("paused_reason:none", "paused_actions:none");
    }

    @Test
    void reports_event_loop_cycles_and_durations() {
        client.sendPipeline("PING", "PING", "PING");
        node.clock.advanceMillis(2);
        node.scheduler.outputIsSent();

        assertThat(lines("stats")).contains("eventloop_cycles:1", "eventloop_duration_sum:2000");
        assertThat(lines("debug")).contains("eventloop_cmd_per_cycle_max:3", "eventloop_duration_max:2000");
        assertThat(info("everything")).doesNotContain("# Debug");
    }

    @Test
    void counts_clients_closed_at_the_output_limit() {
        client.send("CONFIG", "SET", "client-output-buffer-limit", "normal 1000 0 0");
        client.sendPipeline("SETRANGE a 50000 x", "GET a");

        assertThat(lines("stats")).contains("client_output_buffer_limit_disconnections:1");
    }

    @Test
    void errorstats_preserves_non_ascii_bytes_of_an_error_code() {
        client.send("HELLO 3");
        client.send("EVAL_RO", "return redis.error_reply('\\255\\254BAD x')", "0");
        node.runIteration();

        assertThat(client.send("INFO errorstats")).contains("errorstat_\\xff\\xfeBAD:count=1");
    }

    @Test
    void too_many_error_codes_disable_errorstats_until_a_reset() {
        for (int i = 0; i <= 128; i++) {
            node.sessions.stats().failedWith("E" + i);
        }
        assertThat(lines("errorstats")).containsExactly("# Errorstats", "errorstat_ERRORSTATS_DISABLED:count=1");

        client.sendPipeline("CONFIG RESETSTAT", "GET");
        assertThat(lines("errorstats")).containsExactly("# Errorstats", "errorstat_ERR:count=1");
    }
}
