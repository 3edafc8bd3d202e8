package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.ShardedSet.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Slot migrations between two shards of two data nodes each. The tests share the processes, and move the slots
/// back and forth.
@SuppressWarnings("NullAway.Init") // JUnit's lifecycle methods set the fields
final class SlotMigrationIT {
    /// Has the hash tag `{a}`, but not `{b}`, which stays on shard 0.
    private static final SlotSet SLOTS = SlotSet.of(8192, 16_383);

    private static ShardedSet set;
    private int source;
    private int target;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        set = ShardedSet.start(
                directory, 2, 2, "--replicaset-durability", "async", "--replicaset-isolation-timeout", "200");
        set.assign("0-16383");
    }

    @AfterAll
    static void stop() {
        set.close();
    }

    @BeforeEach
    void reset() {
        resume();
        source = set.ownerOf(16_383);
        target = 1 - source;
        ok(source, "FLUSHALL");
        ok(target, "FLUSHALL");
    }

    private static void resume() {
        for (int shard = 0; shard < 2; shard++) {
            set.master(shard).pause(0);
            for (Member node : set.nodes(shard)) {
                assertThat(call(node, "CONFIG SET rdb-key-save-delay 0 maxmemory 0"))
                        .isEqualTo("OK");
                assertThat(call(node, "CLIENT UNPAUSE")).isEqualTo("OK");
            }
        }
    }

    private static String ok(int shard, String command) {
        String reply = call(set.master(shard), command);
        assertThat(reply).as(command).doesNotStartWith("-");
        return reply;
    }

    /// Runs a command on the source `count` times, with `#` replaced by 1, 2, and so on.
    private void repeat(int count, String command) {
        try (Wire client = set.master(source).client()) {
            for (int i = 1; i <= count; i++) {
                client.send(command.replace("#", "" + i).split(" ", -1));
            }
            for (int i = 0; i < count; i++) {
                assertThat(client.readText()).doesNotStartWith("-");
            }
        }
    }

    private static String digest(int shard) {
        set.awaitReplicas(shard);
        String digest = ok(shard, "DEBUG DIGEST");
        assertThat(call(set.replica(shard), "DEBUG DIGEST")).isEqualTo(digest);
        return digest;
    }

    /// Starts a migration whose snapshot scan stops after one key, until [#resume].
    private Migration startStalled() {
        ok(source, "CONFIG SET rdb-key-save-delay 100000000");
        Migration migration = set.startMigration(SLOTS, target);
        set.awaitReport(source, report -> "COPYING".equals(report.get("progress")));
        return migration;
    }

    /// The operator reads this field before it closes a source.
    @Test
    void a_source_shows_a_migration_in_info_while_it_copies() {
        repeat(20, "SET {a}key# #");
        Migration migration = startStalled();

        assertThat(ok(source, "INFO replicaset")).contains("slots_migrating:8192", "slots_hidden_keys:");

        ok(source, "FLUSHALL");
        assertThat(set.awaitOutcome(migration)).isFalse();
    }

    @Test
    void a_slot_migration_preserves_every_data_type_with_ttls_and_consumer_groups() {
        String filler = "x".repeat(300);
        repeat(500, "SET {a}plain# #");
        repeat(50, "SET {a}ttl# v# EX 100000");
        repeat(2000, "HSET {a}hash f# " + filler);
        repeat(2000, "RPUSH {a}list #");
        repeat(2000, "SADD {a}set m#");
        repeat(2000, "ZADD {a}zset #.1 m#");
        repeat(3000, "XADD {a}stream1 #-1 f " + filler);
        repeat(20, "XADD {a}stream2 #-1 f v");
        repeat(2, "XGROUP CREATE {a}stream# g 0");
        repeat(2, "XREADGROUP GROUP g c COUNT 10 STREAMS {a}stream# >");
        repeat(2, "XTRIM {a}stream# MINID 3");
        repeat(2, "XDEL {a}stream# 5-1");
        repeat(2, "XADD {a}stream# IDMP p m * f v");
        ok(source, "JSON.SET {a}json $ {}");
        repeat(500, "JSON.SET {a}json $.f# [#,\"" + filler + "\"]");
        ok(source, "BF.RESERVE {a}bloom 0.001 100000");
        repeat(500, "BF.ADD {a}bloom #");
        ok(source, "HEXPIRE {a}hash 100000 FIELDS 1 f7");
        ok(source, "SETRANGE {a}large 3000000 end");
        ok(source, "EXPIRE {a}large 100000");
        ok(source, "MOVE {a}plain1 3");
        List<String> queries = List.of(
                "PEXPIRETIME {a}ttl1",
                "PEXPIRETIME {a}large",
                "HPEXPIRETIME {a}hash FIELDS 2 f7 f8",
                "XPENDING {a}stream1 g",
                "XINFO GROUPS {a}stream1",
                "XPENDING {a}stream2 g",
                "XADD {a}stream1 IDMP p m * f v",
                "XADD {a}stream2 IDMP p m * f v");
        List<String> replies = queries.stream().map(query -> ok(source, query)).toList();
        String before = digest(source);

        set.migrate(SLOTS, target);

        assertThat(digest(target)).isEqualTo(before);
        assertThat(digest(source)).matches("0+");
        assertThat(queries.stream().map(query -> ok(target, query))).containsExactlyElementsOf(replies);
        assertThat(call(set.master(source), "GET {a}ttl1"))
                .isEqualTo("-MOVED 15495 " + set.master(target).address());
    }

    @Test
    void writes_during_a_migration_are_copied_once_and_hidden_until_the_handover() {
        repeat(100, "SADD {a}set #");
        ok(source, "JSON.SET {a}json $ []");
        Migration migration = startStalled();
        repeat(100, "JSON.ARRAPPEND {a}json $ #");
        repeat(300, "BF.ADD {a}bloom #");
        repeat(3000, "INCR {a}counter");
        repeat(10, "SPOP {a}set");
        ok(source, "SET {a}large " + "x".repeat(2 << 20) + " EX 100000");
        ok(source, "COPY {a}set {a}copy DB 2");
        ok(source, "SET {a}brief v PX 1");
        await().until(() -> ok(source, "EXISTS {a}brief").equals("0"));
        String id = ok(source, "XADD {a}stream IDMP p m * f v");
        ok(source, "XGROUP CREATE {a}stream g 0");
        ok(source, "XREADGROUP GROUP g c STREAMS {a}stream >");
        String before = digest(source);
        assertThat(ok(target, "DBSIZE")).isEqualTo("0");

        resume();
        if (!set.awaitOutcome(migration)) {
            assertThat(set.report(source).get("failure")).contains("while writes were held");
            set.migrate(SLOTS, target);
        }

        assertThat(digest(target)).isEqualTo(before);
        assertThat(ok(target, "XADD {a}stream IDMP p m * f v")).isEqualTo(id);
        assertThat(ok(target, "XACK {a}stream g " + id)).isEqualTo("1");
    }

    @Test
    void a_script_that_writes_50_megabytes_does_not_abort_the_migration() {
        repeat(100, "SET {a}# v");
        Migration migration = startStalled();
        try (Wire client = set.master(source).client()) {
            String script = "for i = 1, 50000 do redis.call('set', KEYS[1], ARGV[1] .. i) end return 'done'";
            assertThat(client.callText("EVAL", script, "1", "{a}k", "x".repeat(1000)))
                    .isEqualTo("done");
        }

        resume();
        if (!set.awaitOutcome(migration)) {
            assertThat(set.report(source).get("failure")).contains("while writes were held");
            set.migrate(SLOTS, target);
        }

        assertThat(ok(target, "GET {a}k")).endsWith("x50000");
    }

    @Test
    void concurrent_increments_are_neither_lost_nor_repeated() {
        repeat(5000, "SET {a}# v");
        AtomicBoolean isDone = new AtomicBoolean();
        CompletableFuture<Long> writer = CompletableFuture.supplyAsync(() -> incrementUntil(isDone));
        try {
            for (int shard : List.of(target, source, target, source)) {
                set.migrate(SLOTS, shard);
            }
        } finally {
            isDone.set(true);
        }
        long increments = writer.join();

        assertThat(ok(source, "INCRBY {a}counter 0")).isEqualTo("" + increments);
        assertThat(digest(source)).isNotEqualTo(digest(target));
    }

    private static long incrementUntil(AtomicBoolean isDone) {
        try (Wire first = set.master(0).client();
                Wire second = set.master(1).client()) {
            long moving = 0;
            for (long staying = 1; !isDone.get(); staying++) {
                assertThat(first.callText("INCR", "{b}counter")).isEqualTo("" + staying);
                for (Wire client : List.of(first, second)) {
                    String reply = client.callText("INCR", "{a}counter");
                    if (!reply.matches("-(MOVED|TRYAGAIN) .*")) {
                        assertThat(reply).isEqualTo(Long.toString(++moving));
                    }
                }
            }
            return moving;
        }
    }

    @Test
    void functions_and_scripts_are_copied_to_a_new_shard_and_survive_its_removal() {
        if (source == 1) {
            set.migrate(SLOTS, 0);
        }
        String sha = ok(0, "SCRIPT LOAD return(7)");
        try (Wire client = set.master(0).client()) {
            String library = "#!lua name=lib\nredis.register_function('f', function() return 8 end)";
            assertThat(client.callText("FUNCTION", "LOAD", library)).isEqualTo("lib");
        }

        set.migrate(SLOTS, 1);
        set.elect(1, set.replica(1), true);

        assertThat(ok(1, "EVALSHA " + sha + " 1 {a}")).isEqualTo("7");
        assertThat(ok(1, "FCALL f 1 {a}")).isEqualTo("8");
        ok(1, "FUNCTION FLUSH");
        set.migrate(SLOTS, 0);
        assertThat(ok(0, "FCALL f 1 {a}")).isEqualTo("8");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void slots_too_large_for_the_target_stay_at_the_source(boolean growsDuringCopy) {
        ok(source, "SET {a}small v");
        long used = set.master(target).number("usedMemory");
        ok(target, "CONFIG SET maxmemory " + (used + 4_000_000));
        Optional<Migration> started = growsDuringCopy ? Optional.of(startStalled()) : Optional.empty();
        repeat(20, "SETRANGE {a}# 1000000 x");
        ok(source, "CONFIG SET rdb-key-save-delay 0");

        assertThat(set.awaitOutcome(started.orElseGet(() -> set.startMigration(SLOTS, target))))
                .isFalse();

        Map<String, String> report = set.report(source);
        assertThat(report.get("failure")).contains("do not fit");
        assertThat(Long.parseLong(report.getOrDefault("freeBytes", "")))
                .isPositive()
                .isLessThan(Long.parseLong(report.getOrDefault("neededBytes", "")));
        assertThat(ok(source, "DBSIZE")).isEqualTo("21");
        assertThat(digest(target)).matches("0+");
    }

    @ParameterizedTest
    @CsvSource({"true, FLUSHDB", "false, FLUSHALL"})
    void a_flush_on_either_side_aborts_the_migration(boolean isOnSource, String command) {
        repeat(10, "SET {a}# v");
        Migration migration = startStalled();

        ok(isOnSource ? source : target, command);

        assertThat(set.awaitOutcome(migration)).isFalse();
        assertThat(set.report(source).get("failure")).contains("flush");
    }

    @Test
    void a_blocking_save_aborts_the_migration() {
        ok(source, "SET {a} v");
        Migration migration = startStalled();
        ok(source, "DEL {a}");

        ok(source, "SAVE");

        assertThat(set.awaitOutcome(migration)).isFalse();
        assertThat(set.report(source).get("failure")).contains("blocking save");
    }

    @Test
    void keys_return_clusterdown_after_a_potentially_lossy_failover_until_the_next_slot_assignment() {
        ok(source, "SET {a} v");
        set.awaitReplicas(source);

        set.elect(source, set.replica(source), false);
        set.elect(source, set.replica(source), true);

        assertThat(call(set.master(source), "GET {a}")).startsWith("-CLUSTERDOWN");
        set.assign(source == 0 ? new String[] {"0-16383"} : new String[] {"0-8191", SLOTS.toString()});
        assertThat(ok(source, "GET {a}")).isEqualTo("v");
    }

    @Test
    void slot_commands_check_the_internal_user_and_validate_arguments() {
        Member master = set.master(0);
        assertThat(master.command("SLOTS", "other", "REPORT")).startsWith("-WRONGSET");
        assertThat(master.command("SLOTS", MemberSet.SET_ID, "MAP", "x")).contains("not sealed");
        assertThat(master.command("SLOTS", MemberSet.SET_ID, "FREEZE", "1", "x"))
                .startsWith("-ERR term: expected");
        assertThat(master.command("IMPORT", "1.1.1.1", "x")).startsWith("-NOPERM");
        try (Wire link = master.client()) {
            assertThat(link.callText("AUTH", "replicaset:shard", ShardedSet.LINK_PASSWORD))
                    .isEqualTo("OK");
            assertThat(link.callText("REPLICASET", "SLOTS", MemberSet.SET_ID, "REPORT"))
                    .startsWith("-NOPERM");
            assertThat(link.callText("REPLICASET", "MIGRATION", "END", "x")).startsWith("-ERR message: expected");
            assertThat(link.callText("REPLICASET", "IMPORT", "1.1.1.1", "SET {b} v\r\n"))
                    .isEqualTo("OK");
        }
        assertThat(ok(0, "EXISTS {b}")).isEqualTo("0");
    }

    @Test
    void pausing_the_source_aborts_an_uncommitted_handover() {
        Migration migration = advanceTo(Step.READY_UNCOMMITTED);

        set.master(source).pause(60_000);

        set.awaitReport(source, report -> "FAILED".equals(report.get("progress")));
        assertThat(set.master(source).status("paused")).isEqualTo("1");
        resume();
        assertThat(set.awaitOutcome(migration)).isFalse();
    }

    enum Step {
        COPYING,
        READY_UNCOMMITTED,
        GIVEN_UNCOMMITTED,
        GIVEN_UNDELIVERED,
        OWNED_UNCOMMITTED
    }

    enum Fault {
        CANCEL,
        LINK,
        SOURCE_MASTER,
        TARGET_MASTER
    }

    static Stream<Arguments> faults() {
        return Stream.of(Step.values())
                .flatMap(step -> Stream.of(Fault.values()).map(fault -> Arguments.of(step, fault)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void after_a_fault_exactly_one_shard_has_the_slots_and_their_keys(Step step, Fault fault) {
        repeat(100, "RPUSH {a}# v");
        String before = digest(source);
        Migration migration = advanceTo(step);
        boolean isDecided = !served(source).containsAll(SLOTS);

        switch (fault) {
            case CANCEL ->
                ShardedSet.slots(set.master(source), "CANCEL", migration.id().toString());
            case LINK -> set.breakLinks();
            case SOURCE_MASTER -> set.elect(source, set.replica(source), true);
            case TARGET_MASTER -> set.elect(target, set.replica(target), true);
        }
        if (step == Step.COPYING) {
            assertThat(set.awaitOutcome(migration)).isFalse();
        }
        resume();

        int owner = set.awaitOutcome(migration) ? target : source;
        if (isDecided) {
            assertThat(owner).isEqualTo(target);
        }
        assertThat(served(owner).intersection(SLOTS)).isEqualTo(SLOTS);
        assertThat(served(1 - owner).intersection(SLOTS)).isEqualTo(SlotSet.EMPTY);
        assertThat(digest(owner)).isEqualTo(before);
        assertThat(digest(1 - owner)).matches("0+");
    }

    private static SlotSet served(int shard) {
        return ShardedSet.recordIn(set.report(shard)).served();
    }

    /// Stops a migration at `step`. On a starved CPU the source may instead give up its write hold.
    private Migration advanceTo(Step step) {
        set.awaitReplicas(target);
        if (step == Step.COPYING) {
            return startStalled();
        }
        stopCommits(step == Step.READY_UNCOMMITTED ? target : source);
        Migration migration = set.startMigration(SLOTS, target);
        String wanted = step == Step.READY_UNCOMMITTED ? "HOLDING|FAILED" : "GIVEN|FAILED";
        Map<String, String> reached = set.awaitReport(
                source, report -> report.getOrDefault("progress", "").matches(wanted));
        assertThat(served(source).containsAll(SLOTS)).isTrue();
        if (!"GIVEN".equals(reached.get("progress")) || step == Step.GIVEN_UNCOMMITTED) {
            return migration;
        }
        if (step == Step.GIVEN_UNDELIVERED) {
            set.master(target).pause(60_000);
        } else {
            stopCommits(target);
        }
        assertThat(call(set.replica(source), "CLIENT UNPAUSE")).isEqualTo("OK");
        set.awaitReport(source, report -> "1".equals(report.get("settled")));
        if (step == Step.OWNED_UNCOMMITTED) {
            set.awaitReport(target, report -> "0".equals(report.get("settled")));
        }
        assertThat(set.report(source)).containsEntry("hiddenKeys", "100");
        return migration;
    }

    private static void stopCommits(int shard) {
        assertThat(call(set.replica(shard), "CLIENT PAUSE 60000 WRITE")).isEqualTo("OK");
    }
}
