package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redisreplicaset.datanode.check.CheckRun;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What scaling between one shard and two does to memory, functions, scripts and settings.
@SuppressWarnings("NullAway.Init") // JUnit's lifecycle methods set the fields
final class ReshardingIT {
    /// The slots of shard 1. They have the hash tag `{a}`, but not `{b}`.
    private static final SlotSet UPPER = SlotSet.of(8192, 16_383);

    private static final String EVENTS = "notify-keyspace-events";
    private static final int PIPELINE = 1000;

    private static ShardedSet set;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        set = ShardedSet.start(directory, 2, 2, "--replicaset-durability", "async", "--repl-backlog-size", "1mb");
        set.assign("0-16383");
    }

    @AfterAll
    static void stop() {
        set.close();
    }

    @BeforeEach
    void reset() {
        limit("0", "noeviction");
        for (int shard = 0; shard < 2; shard++) {
            ok(shard, "FLUSHALL", "SYNC");
            ok(shard, "FUNCTION", "FLUSH");
            ok(shard, "SCRIPT", "FLUSH");
            ok(shard, "CONFIG", "SET", EVENTS, "", "rdb-key-save-delay", "0");
        }
        set.assign("0-8191", UPPER.toString());
    }

    private static String ok(int shard, String... command) {
        try (Wire client = set.master(shard).client()) {
            String reply = client.callText(command);
            assertThat(reply).doesNotStartWith("-");
            return reply;
        }
    }

    private static void limit(String maxMemory, String policy) {
        for (int shard = 0; shard < 2; shard++) {
            ok(shard, "CONFIG", "SET", "maxmemory", maxMemory, "maxmemory-policy", policy);
        }
    }

    /// Runs a command `count` times, with `#` replaced by different hash tags of the shard and `$` by a value.
    private static void fill(int shard, int count, String command, int valueBytes) {
        String line = command.replace("$", "x".repeat(valueBytes)) + "\r\n";
        int[] tags = IntStream.iterate(0, tag -> tag + 1)
                .filter(tag -> UPPER.contains(HashSlot.of(Ascii.bytes("" + tag))) == (shard == 1))
                .limit(count)
                .toArray();
        try (Wire client = set.master(shard).client()) {
            for (int from = 0; from < count; from += PIPELINE) {
                int to = Math.min(count, from + PIPELINE);
                client.sendText(IntStream.range(from, to)
                        .mapToObj(i -> line.replace("#", "{" + tags[i] + "}"))
                        .collect(Collectors.joining()));
                assertThat(IntStream.range(from, to).mapToObj(_ -> client.readText()))
                        .noneMatch(reply -> reply.startsWith("-"));
            }
        }
        set.awaitReplicas(shard);
    }

    /// Orders migrations until shard 1 has no slots, as the operator does.
    private static void scaleIn() {
        for (SlotSet left = UPPER;
                !left.isEmpty();
                left = ShardedSet.recordIn(set.report(1)).served()) {
            set.awaitOutcome(set.startMigration(left, 0));
            Map<String, String> report = set.report(1);
            if (report.containsKey("failure")) {
                assertThat(report.toString()).contains("while writes were held");
            }
        }
    }

    private static long reported(int shard, String field) {
        return Long.parseLong(set.report(shard).getOrDefault(field, ""));
    }

    private static long count(String pattern) {
        return Long.parseLong(ok(0, "EVAL_RO", "return #redis.call('KEYS', ARGV[1])", "0", pattern));
    }

    @Test
    void the_compatibility_check_reads_every_shard_from_a_master_or_a_replica() {
        fill(0, 2, "SET # $", 1);
        fill(1, 3, "SET # $", 1);

        for (Member seed : set.nodes(1)) {
            assertThat(CheckRun.of("redis://127.0.0.1:" + seed.port()))
                    .isEqualTo(new CheckRun(0, List.of("Checked masters: 2.", "Supported keys: 5. Findings: 0."), ""));
        }
    }

    @Test
    void a_full_cache_with_a_large_list_scales_in() {
        limit("40mb", "allkeys-lru");
        fill(0, 80_000, "SET # $", 300);
        fill(1, 80_000, "SET # $", 300);
        ok(1, "CONFIG", "SET", "maxmemory", "0");
        fill(1, 2000, "RPUSH {a}list $", 10_000);

        scaleIn();

        assertThat(reported(0, "keys")).isGreaterThan(40_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"allkeys-lru", "volatile-lru"})
    void a_refused_migration_evicts_nothing(String policy) {
        limit("0", policy);
        ok(0, "CONFIG", "SET", "maxmemory", "10mb");
        fill(0, 10_000, "SET # $ EX 9999", 300);
        fill(1, 20_000, "SET # $ EX 9999", 10);
        // The head of this list says nothing about its size.
        fill(1, 5000, "RPUSH {a}list $", 10);
        fill(1, 1200, "RPUSH {a}list $", 10_000);

        assertThat(set.awaitOutcome(set.startMigration(UPPER, 0))).isFalse();

        assertThat(reported(0, "keys")).isEqualTo(10_000);
        long listBytes = Long.parseLong(ok(1, "MEMORY", "USAGE", "{a}list", "SAMPLES", "0"));
        assertThat(reported(1, "neededBytes")).isCloseTo(listBytes, withinPercentage(5));
    }

    @Test
    void a_few_large_keys_with_a_ttl_make_way_for_a_migration() {
        limit("40mb", "volatile-lru");
        for (int shard = 0; shard < 2; shard++) {
            fill(shard, 50_000, "INCR counter#", 0);
            fill(shard, 1500, "SET page# $ EX 9999", 16_384);
        }

        scaleIn();

        assertThat(count("counter*")).isEqualTo(100_000);
    }

    @Test
    void a_few_large_keys_are_evicted_from_among_many_imported_ones() {
        limit("8mb", "allkeys-random");
        fill(0, 30, "SETRANGE page# 199999 $", 1);
        fill(1, 40_000, "SET small# $", 50);

        scaleIn();

        assertThat(count("small*")).isEqualTo(40_000);
    }

    @Test
    void one_key_with_a_ttl_does_not_let_a_copy_use_the_reserve() {
        limit("0", "volatile-lru");
        fill(0, 4000, "SET # $", 10_000);
        ok(0, "SET", "{b}session", "x", "EX", "9999");
        fill(1, 10, "SET # $", 1);
        ok(1, "CONFIG", "SET", "rdb-key-save-delay", "100000000");
        Migration migration = set.startMigration(UPPER, 0);
        set.awaitReport(1, report -> "COPYING".equals(report.get("progress")));

        ok(0, "CONFIG", "SET", "maxmemory", "" + reported(0, "usedMemory") * 101 / 100);
        ok(1, "CONFIG", "SET", "rdb-key-save-delay", "0");

        assertThat(set.awaitOutcome(migration)).isFalse();
        assertThat(set.report(1).get("failure")).contains("do not fit");
        assertThat(count("*session")).isEqualTo(1);

        // The lowered limit must not make the retry ask for all the memory that was free before.
        limit("100mb", "volatile-lru");
        scaleIn();
        assertThat(reported(0, "keys")).isEqualTo(4011);
    }

    @Test
    void a_refusal_reports_how_much_memory_is_missing() {
        limit("20mb", "noeviction");
        fill(0, 1400, "SET # $", 10_000);
        fill(1, 60_000, "SET # $", 1);
        fill(1, 1400, "RPUSH {a}list $", 10_000);

        assertThat(set.awaitOutcome(set.startMigration(UPPER, 0))).isFalse();

        assertThat(reported(1, "neededBytes")).isBetween(15_000_000L, reported(1, "usedMemory"));
        long sum = reported(0, "maxMemory") + reported(1, "neededBytes") - reported(1, "freeBytes");
        limit("" + (sum + sum / 20), "noeviction");
        scaleIn();
        assertThat(reported(0, "keys")).isEqualTo(61_401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"allkeys-lfu", "volatile-ttl"})
    void a_full_cache_scales_in_under_writes(String policy) {
        limit("10mb", policy);
        fill(0, 10_000, "SET # $ EX 9999", 1000);
        fill(1, 10_000, "SET # $ EX 9999", 1000);
        AtomicBoolean isDone = new AtomicBoolean();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> writeUntil(isDone));
        try {
            scaleIn();
        } finally {
            isDone.set(true);
        }
        writer.join();

        assertThat(reported(0, "keys")).isGreaterThan(6000);
    }

    private static void writeUntil(AtomicBoolean isDone) {
        String value = "y".repeat(1000);
        try (Wire first = set.master(0).client();
                Wire second = set.master(1).client()) {
            for (int key = 0; !isDone.get(); key++) {
                for (Wire client : List.of(first, second)) {
                    assertThat(client.callText("SET", "new" + key, value, "EX", "9999"))
                            .matches("OK|-(MOVED|TRYAGAIN) .*");
                }
            }
        }
    }

    private static void load(int shard, String library, String function, int result) {
        String code = """
                #!lua name=%s
                redis.register_function{function_name='%s', callback=function() return %d end, flags={'no-writes'}}
                """.formatted(library, function, result);
        ok(shard, "FUNCTION", "LOAD", "REPLACE", code);
    }

    private static void assertOnAllNodes(int shard, String command, String expected) {
        set.awaitReplicas(shard);
        set.nodes(shard)
                .forEach(node -> assertThat(ShardedSet.call(node, command)).contains(expected));
    }

    @Test
    void state_of_the_source_replaces_that_of_a_shard_without_slots() {
        scaleIn();
        ok(0, "CONFIG", "SET", EVENTS, "Ex");
        ok(1, "CONFIG", "SET", EVENTS, "Kl");
        load(0, "lib", "f", 101);
        load(1, "lib", "f", 102);

        set.migrate(UPPER, 1);

        assertOnAllNodes(1, "CONFIG GET " + EVENTS, "xE");
        assertOnAllNodes(1, "FCALL_RO f 0", "101");
    }

    @Test
    void state_that_only_the_emptied_shard_had_survives_a_scale_in() {
        load(0, "own", "g", 101);
        load(1, "lib", "f", 102);
        String sha = ok(1, "SCRIPT", "LOAD", "return 103");
        ok(1, "CONFIG", "SET", EVENTS, "Ex");

        scaleIn();

        assertOnAllNodes(0, "FCALL_RO g 0", "101");
        assertOnAllNodes(0, "FCALL_RO f 0", "102");
        assertOnAllNodes(0, "EVALSHA_RO " + sha + " 0", "103");
        assertOnAllNodes(0, "CONFIG GET " + EVENTS, "xE");
    }

    @Test
    void state_of_the_target_wins_a_conflict_which_is_reported() {
        for (int shard = 0; shard < 2; shard++) {
            load(shard, "equal", "e", 100);
            load(shard, "differs", "f", 100 + shard);
            load(shard, "named" + shard, "g", 100 + shard);
            ok(shard, "CONFIG", "SET", EVENTS, shard == 0 ? "Ex" : "Kl");
        }

        scaleIn();

        assertOnAllNodes(0, "FCALL_RO f 0", "100");
        assertOnAllNodes(0, "FCALL_RO g 0", "100");
        assertOnAllNodes(0, "CONFIG GET " + EVENTS, "xE");
        assertThat(set.report(0).get("conflict"))
                .contains("differs", "named1", EVENTS + " 'lK'")
                .doesNotContain("equal");
    }

    @Test
    void state_that_only_the_target_has_overridden_is_a_conflict() {
        ok(0, "CONFIG", "SET", EVENTS, "Ex");

        scaleIn();

        assertThat(set.report(0).get("conflict")).contains(EVENTS + " '' (it keeps 'xE')");
    }

    @Test
    void state_changes_during_the_copy_arrive_and_delete_nothing_of_the_target() {
        load(0, "own", "g", 101);
        String sha = ok(0, "SCRIPT", "LOAD", "return 102");
        load(1, "flushed", "a", 0);
        fill(1, 10, "SET # $", 1);
        ok(1, "CONFIG", "SET", "rdb-key-save-delay", "100000000");
        Migration migration = set.startMigration(UPPER, 0);
        set.awaitReport(1, report -> "COPYING".equals(report.get("progress")));

        ok(1, "SCRIPT", "FLUSH");
        ok(1, "FUNCTION", "FLUSH");
        load(1, "deleted", "b", 0);
        ok(1, "FUNCTION", "DELETE", "deleted");
        load(1, "lib", "f", 0);
        load(1, "lib", "f", 103);
        ok(1, "CONFIG", "SET", EVENTS, "Ex", "rdb-key-save-delay", "0");
        if (!set.awaitOutcome(migration)) {
            assertThat(set.report(1).get("failure")).contains("while writes were held");
            scaleIn();
        }

        assertOnAllNodes(0, "FCALL_RO g 0", "101");
        assertOnAllNodes(0, "EVALSHA_RO " + sha + " 0", "102");
        assertOnAllNodes(0, "FCALL_RO f 0", "103");
        assertOnAllNodes(0, "CONFIG GET " + EVENTS, "xE");
        assertThat(ok(0, "FUNCTION", "LIST")).doesNotContain("flushed", "deleted");
    }
}
