package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.snapshot.RandomWrites;
import io.redisreplicaset.datanode.server.WiredNode;
import io.redisreplicaset.testing.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `REPLICASET VERIFY` on a master and its replica. The replica has other encoding limits.
final class VerifyTest {
    private static final String DATA = """
        SET string a; SET expiring a PXAT 4000000000000; RPUSH list a b; SADD set a b; ZADD zset 1 a
        HSET hash a b c d; HPEXPIREAT hash 4000000000000 FIELDS 1 c; XADD stream 1-1 a b; XADD stream 1-2 a b
        XGROUP CREATE stream group 0; XREADGROUP GROUP group alice COUNT 1 STREAMS stream >\
        """;

    private final WiredLinks links = new WiredLinks();
    private final Path directory;
    private final WiredNode master;
    private final WiredNode replica;
    private int verifications;

    VerifyTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        master = WiredNode.closingWhenIsolated(
                Files.createDirectory(directory.resolve("cache-0")), false, "enable-debug-command yes");
        replica = WiredNode.member(
                Files.createDirectory(directory.resolve("cache-1")),
                "cache-1",
                "hash-max-listpack-entries 0",
                "set-max-listpack-entries 0",
                "set-max-intset-entries 0",
                "zset-max-listpack-entries 0",
                "list-max-listpack-size 1",
                "stream-node-max-entries 2");
        master.promote(1);
        links.follow(replica, master, 1);
    }

    /// Sends `REPLICASET VERIFY` without running the event loop, so a snapshot job makes no progress.
    private String verify(WiredNode node, String step) {
        ClientUnderTest operator = node.client();
        operator.send("AUTH replicaset " + WiredNode.SET_PASSWORD);
        return operator.send("REPLICASET VERIFY set-1 " + step + " check-" + verifications);
    }

    private String result(WiredNode node, String field) {
        String reply = verify(node, "RESULT");
        Matcher found =
                Pattern.compile("\"" + field + "\", (?::(\\d+)|\"([^\"]*))").matcher(reply);
        assertThat(found.find()).as("%s in %s", field, reply).isTrue();
        return found.group(1) == null ? found.group(2) : found.group(1);
    }

    private void prepare() {
        verifications++;
        verify(master, "PREPARE");
        verify(replica, "PREPARE");
    }

    private void begin() {
        prepare();
        assertThat(verify(master, "BEGIN")).contains("running");
    }

    /// Lets time pass, because a master may defer sending a small batch.
    private void finish() {
        links.carryAll();
        master.advance(100);
        links.carryAll();
        replica.runUntilIdle();
    }

    /// The digests in which the replica differs from the master.
    private List<String> differences() {
        finish();
        return Stream.of("digest", "expiries")
                .filter(field -> !result(master, field).equals(result(replica, field)))
                .toList();
    }

    private void writeData() {
        List.of(DATA.split("; |\n", -1)).forEach(master::ask);
        links.carryAll();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PING                                        | []
        SET string b                                | [digest]
        RENAME string other                         | [digest]
        MOVE string 1                               | [digest]
        DEL string                                  | [digest]
        PERSIST expiring                            | [digest, expiries]
        PEXPIREAT expiring 4000000000001            | [expiries]
        LMOVE list list LEFT RIGHT                  | [digest]
        SADD set c                                  | [digest]
        ZINCRBY zset 0.001 a                        | [digest]
        HSET hash a c                               | [digest]
        HPERSIST hash FIELDS 1 c                    | [digest, expiries]
        HPEXPIREAT hash 4000000000001 FIELDS 1 c    | [expiries]
        XDEL stream 1-2                             | [digest]
        XSETID stream 2-0                           | [digest]
        XACK stream group 1-1                       | [digest]
        XCLAIM stream group bob 0 1-1               | [digest]
        XGROUP SETID stream group 1-2               | [digest]
        """)
    void a_change_that_only_the_replica_has_is_found(String change, String expected) {
        writeData();
        replica.engine.fromUpstream(change.split(" ", -1));

        begin();

        assertThat(differences()).hasToString(expected);
    }

    @Test
    void a_function_library_that_only_the_replica_has_is_found() {
        replica.engine.fromUpstream("FUNCTION", "LOAD", "#!lua name=a\nredis.register_function('f', function() end)");

        begin();

        assertThat(differences()).containsExactly("digest");
    }

    /// Members of different releases compare their digests if they report the same format.
    @Test
    void the_digest_changes_only_with_its_format() {
        writeData();
        begin();
        finish();

        assertThat(Stream.of("format", "keys", "digest", "expiries").map(field -> result(master, field)))
                .containsExactly("1", "7", "228db183aec301123fef834994b68bda", "df265534c2693674b6dd87d19f7ad8ef");
    }

    @Test
    void one_changed_value_among_many_keys_is_found() {
        int keys = 20_000;
        master.ask("DEBUG POPULATE " + keys);
        begin();
        assertThat(differences()).isEmpty();
        assertThat(result(replica, "keys")).isEqualTo(String.valueOf(keys));

        replica.engine.fromUpstream("SETRANGE", "key:" + new Random(TestSeed.next()).nextInt(keys), "0", "V");
        begin();

        assertThat(differences()).containsExactly("digest");
    }

    /// The replica's clock is an hour ahead. Both members apply more writes before their snapshots are read.
    @Test
    void members_are_equal_under_writes_expiry_and_eviction() {
        Random random = new Random(TestSeed.next());
        RandomWrites writes = new RandomWrites(master.engine, random);
        replica.engine.clock.jumpMillis(3_600_000);
        master.ask("CONFIG SET maxmemory-policy allkeys-random");
        for (int run = 0; run < 10; run++) {
            for (int i = 0; i < 400; i++) {
                writes.next();
            }
            master.advance(random.nextInt(1500));
            evictSomeKeys();
            begin();
            for (int i = 0; i < 100; i++) {
                writes.next();
            }
            finish();
            if (verify(master, "RESULT").contains("failed")
                    || verify(replica, "RESULT").contains("failed")) {
                // The save after a FLUSHALL has taken the snapshot.
                begin();
            }
            assertThat(differences()).as("run %d", run).isEmpty();
        }
        assertThat(master.info("expired_keys")).isNotEqualTo("0");
        assertThat(master.info("evicted_keys")).isNotEqualTo("0");
        assertThat(master.info("sync_full")).isEqualTo("1");
    }

    private void evictSomeKeys() {
        master.ask("DEBUG POPULATE 200 filler 1000");
        Matcher used = Pattern.compile("used_memory:(\\d+)").matcher(master.engine.control.info(List.of("memory")));
        assertThat(used.find()).isTrue();
        master.ask("CONFIG SET maxmemory " + (Long.parseLong(used.group(1)) - 50_000));
        master.ask("SET filler x");
        master.ask("CONFIG SET maxmemory 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BGSAVE", "SAVE"})
    void a_save_cancels_the_digest_instead_of_waiting(String command) {
        writeData();
        begin();

        assertThat(master.client().send(command)).containsAnyOf("Background saving started", "OK");
        finish();

        assertThat(result(master, "state")).isEqualTo("failed");
        assertThat(result(master, "reason")).contains("save");
        assertThat(result(replica, "state")).isEqualTo("done");
        assertThat(directory.resolve("cache-0/dump.rdb")).exists();
    }

    private void prepareWhileASavePointBecomesDue() {
        prepare();
        master.ask("CONFIG", "SET", "save", "1 1");
        writeData();
        master.advance(3000);
        assertThat(directory.resolve("cache-0/dump.rdb")).doesNotExist();
    }

    @Test
    void a_save_point_waits_for_the_digest() {
        prepareWhileASavePointBecomesDue();

        verify(master, "BEGIN");
        master.advance(1000);

        assertThat(result(master, "state")).isEqualTo("done");
        assertThat(directory.resolve("cache-0/dump.rdb")).exists();
    }

    @Test
    void abandoned_verifications_delay_a_save_point_by_at_most_a_minute() {
        prepareWhileASavePointBecomesDue();

        master.advance(40_000);
        prepare();
        master.advance(21_000);

        assertThat(directory.resolve("cache-0/dump.rdb")).exists();
    }

    @Test
    void a_running_save_is_not_disturbed() {
        prepare();
        master.client().send("BGSAVE");

        assertThat(verify(master, "BEGIN")).contains("failed", "was using the snapshot");
        finish();

        assertThat(directory.resolve("cache-0/dump.rdb")).exists();
    }

    @Test
    void a_full_sync_that_skips_the_record_fails_the_digest() {
        prepare();
        master.ask("DEBUG CHANGE-REPL-ID");
        replica.upstreams.last().closes();
        replica.advance(2000);
        links.open(replica, master);
        finish();

        assertThat(result(replica, "reason")).isEqualTo("a full sync replaced its data");
    }

    @Test
    void a_member_that_was_not_prepared_ignores_the_record() {
        verify(master, "PREPARE");
        verify(master, "BEGIN");
        finish();

        assertThat(result(replica, "state")).isEqualTo("unknown");
        assertThat(replica.offset()).isEqualTo(master.offset());
    }

    @Test
    void a_repeated_begin_adds_no_second_record() {
        begin();
        long offset = master.offset();

        verify(master, "PREPARE");
        verify(master, "BEGIN");

        assertThat(master.offset()).isEqualTo(offset);
    }

    @Test
    void only_a_master_that_takes_writes_begins() {
        prepare();
        master.coordinatorCommand("PAUSE set-1 1000");

        assertThat(verify(replica, "BEGIN")).startsWith("-NOTMASTER");
        assertThat(verify(master, "BEGIN")).startsWith("-NOTMASTER");
    }

    @Test
    void invalid_requests_are_refused() {
        assertThat(verify(master, "REPAIR")).startsWith("-ERR expected PREPARE, BEGIN, RESULT or RECORD");
        assertThat(master.coordinatorCommand("VERIFY set-1 PREPARE " + "x".repeat(65)))
                .startsWith("-ERR id");
        assertThat(master.coordinatorCommand("VERIFY set-2 PREPARE x")).startsWith("-");
        assertThat(master.ask("REPLICASET VERIFY set-1 PREPARE x")).startsWith("-NOPERM");
    }

    @Test
    void a_digest_for_a_restore_test_is_put_into_the_stream_once() {
        writeData();
        assertThat(verify(master, "RECORD")).contains("running");
        finish();
        String marked = result(master, "offset");

        assertThat(verify(master, "RECORD")).contains("recorded", "time");
        String recorded = result(master, "offset");
        assertThat(verify(master, "RECORD")).contains("recorded");

        assertThat(result(master, "offset")).isEqualTo(recorded).isNotEqualTo(marked);
        assertThat(verify(replica, "RECORD")).startsWith("-NOTMASTER");
    }

    @Test
    void a_digest_for_a_restore_test_waits_for_a_verification() {
        writeData();
        begin();

        assertThat(verify(master, "RECORD")).contains("waiting");
        assertThat(differences()).isEmpty();
        assertThat(verify(master, "RECORD")).contains("running");
    }
}
