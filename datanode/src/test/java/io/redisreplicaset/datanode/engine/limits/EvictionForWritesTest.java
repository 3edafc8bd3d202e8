package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.limits.EvictionDemand.Storage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EvictionForWritesTest extends MemoryLimitFixture {
    @Test
    void an_expendable_snapshot_ends_so_that_keys_are_evicted_for_an_upload() {
        writer.send("CONFIG SET maxmemory-policy allkeys-lru maxmemory 60mb");
        for (int i = 0; i < 55; i++) {
            writer.send("SETRANGE key" + i + " 1000000 x");
        }
        memory.beginExpendableSnapshot(50L * MIB);

        assertThat(node.sessions.uploads().pauses(writer.client(), 30 * MIB, Storage.COPIED))
                .isTrue();
        assertThat(memory.hasSnapshot()).isFalse();
    }

    /// As in a small pod, the data may grow only a little beyond `maxmemory`.
    private void fillCache() {
        long all = 100L * MIB;
        node.core.memoryLimits().use().budget(new MemoryBudget(all, false, all, all, 66L * MIB, 60L * MIB, 60L * MIB));
        writer.send("CONFIG SET maxmemory-policy allkeys-random maxmemory 60mb");
        for (int i = 0; i < 12_000; i++) {
            writer.send("SETRANGE key" + i + " 4000 x");
            node.takePropagated();
        }
    }

    private String replyAfterWaiting(String... request) {
        String reply = writer.send(request);
        return reply.isEmpty() ? awaitReply() : reply;
    }

    private String awaitReply() {
        String reply = "";
        for (int i = 0; i < 1000 && reply.isEmpty(); i++) {
            node.advanceTime(1);
            reply = writer.received();
        }
        return reply;
    }

    @Test
    void a_bloom_filter_waits_until_the_memory_of_the_keys_evicted_for_it_is_defragmented() {
        fillCache();
        liveBytes = 25 * MIB;

        assertThat(replyAfterWaiting("BF.RESERVE", "filter", "0.01", "22000000"))
                .isEqualTo("+OK");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 33, 36})
    void a_cache_evicts_further_for_a_large_write_if_the_rest_of_the_process_has_grown(int liveMib) {
        fillCache();
        liveBytes = (long) liveMib * MIB;

        assertThat(replyAfterWaiting("JSON.SET", "k", "$", '"' + "x".repeat(10 * MIB) + '"'))
                .isEqualTo("+OK");
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 33, 36})
    void a_large_upload_waits_until_its_copies_fit_beside_a_grown_process(int liveMib) {
        fillCache();
        liveBytes = (long) liveMib * MIB;
        MemoryUse use = node.core.memoryLimits().use();
        node.advanceTime(1);

        assertThat(node.sessions.uploads().pauses(writer.client(), 10 * MIB, Storage.COPIED))
                .isTrue();
        for (int i = 0; i < 1000 && !writer.connection.isRead(); i++) {
            node.advanceTime(1);
        }

        assertThat(use.freeBytes())
                .isGreaterThanOrEqualTo(20L * MIB + use.budget().marginBytes());
        assertThat(memory.compactedBytes()).isGreaterThan((70L - liveMib) * MIB);
    }

    @Test
    void keys_are_evicted_for_a_json_document_that_is_larger_than_its_text() {
        fillCache();
        liveBytes = 10 * MIB;

        assertThat(replyAfterWaiting("JSON.SET", "k", "$", "[" + "1e-7,".repeat(3_000_000) + "0]"))
                .isEqualTo("+OK");
    }

    private static final String[] WILDCARD_WRITE = {"JSON.SET", "j", "$[*]", '"' + "x".repeat(1000) + '"'};

    /// Fills a cache whose key `j` grows by 15 MB through [#WILDCARD_WRITE]. Only the other keys can be evicted.
    private void fillCacheBesideDocument() {
        fillCache();
        writer.send("FLUSHALL SYNC");
        writer.send("CONFIG SET maxmemory-policy volatile-random");
        writer.send("JSON.SET", "j", "$", "[" + "0,".repeat(14_999) + "0]");
        for (int i = 0; i < 16_000; i++) {
            writer.send("SETEX", "key" + i, "100000", "x".repeat(4000));
            node.takePropagated();
        }
        assertThat(writer.send("INFO stats")).doesNotContain("evicted_keys:0");
        liveBytes = 20 * MIB;
    }

    private void assertNothingWasRefused() {
        assertThat(writer.send("INFO stats")).contains("oom_refused_requests:0", "total_error_replies:0");
    }

    @Test
    void keys_are_evicted_for_growth_through_a_wildcard_path() {
        fillCacheBesideDocument();

        assertThat(replyAfterWaiting(WILDCARD_WRITE)).isEqualTo("+OK");
        assertThat(writer.send("JSON.STRLEN j .[14999]")).isEqualTo(":1000");
        assertThat(memory.compactedBytes()).isGreaterThan(55L * MIB);
        assertNothingWasRefused();
    }

    @Test
    void keys_are_evicted_for_values_that_commands_create() {
        fillCacheBesideDocument();

        assertThat(replyAfterWaiting("SETRANGE", "a", "15000000", "x")).isEqualTo(":15000001");
        assertThat(replyAfterWaiting("COPY", "a", "b")).isEqualTo(":1");
        assertNothingWasRefused();
    }

    private void fillCacheBesideString(String policy, int length) {
        fillCache();
        writer.send("FLUSHALL SYNC");
        writer.send("CONFIG SET maxmemory-policy volatile-random");
        writer.send("SETRANGE big " + (length - 1) + " x");
        for (int i = 0; i < 16_000; i++) {
            writer.send("SETEX", "key" + i, "100000", "x".repeat(4000));
            node.takePropagated();
        }
        writer.send("CONFIG SET maxmemory-policy " + policy);
        node.advanceTime(1);
        liveBytes = 20 * MIB;
    }

    @ParameterizedTest
    @ValueSource(strings = {"APPEND big x", "COPY big other", "SETRANGE big 40000000 x"})
    void a_write_that_does_not_fit_beside_its_own_key_is_refused_and_costs_no_keys(String write) {
        fillCacheBesideString("allkeys-lru", 35 * MIB);
        String keys = writer.send("DBSIZE");

        assertThat(replyAfterWaiting(write.split(" "))).startsWith("-OOM");
        assertThat(writer.send("DBSIZE")).isEqualTo(keys);
        assertThat(writer.send("STRLEN big")).isEqualTo(":" + 35 * MIB);
    }

    @Test
    void the_key_of_a_write_is_not_evicted_for_it() {
        fillCacheBesideString("volatile-ttl", 15 * MIB);
        writer.send("EXPIRE big 1000");

        assertThat(replyAfterWaiting("APPEND", "big", "x")).isEqualTo(":" + (15 * MIB + 1));
    }

    @Test
    void a_function_does_not_run_again() {
        fillCacheBesideDocument();
        String library = """
                #!lua name=counter
                local runs = 0
                redis.register_function('f', function() runs = runs + 1 redis.pcall('SETRANGE', 'a', 15000000, 'x') end)
                redis.register_function('runs', function() return runs end)""";
        assertThat(replyAfterWaiting("FUNCTION", "LOAD", library)).contains("counter");

        replyAfterWaiting("FCALL", "f", "0");

        assertThat(replyAfterWaiting("FCALL", "runs", "0")).isEqualTo(":1");
    }

    @Test
    void a_script_that_lacks_memory_for_its_first_write_runs_again_after_eviction() {
        fillCacheBesideDocument();
        String script = "redis.call('GET', 'a') redis.pcall('SETRANGE', 'a', 15000000, 'x')"
                + " return redis.call('INCR', 'runs') + redis.call('STRLEN', 'a')";

        assertThat(replyAfterWaiting("EVAL", script, "0")).isEqualTo(":15000002");
        assertNothingWasRefused();
    }

    @Test
    void a_script_that_has_published_does_not_run_again() {
        fillCacheBesideDocument();
        String script = "redis.call('PUBLISH', 'c', 'm') return redis.call('SETRANGE', 'a', 15000000, 'x')";

        assertThat(replyAfterWaiting("EVAL", script, "0")).startsWith("-OOM");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_transaction_that_waits_for_eviction_keeps_its_commands_and_its_watches(boolean isOvertaken) {
        fillCacheBesideDocument();
        writer.send("WATCH runs");
        writer.send("MULTI");
        for (int i = 0; i < 300; i++) {
            writer.send("EXISTS " + "k".repeat(1000));
        }
        writer.send("SETRANGE a 15000000 x");
        writer.send("INCR runs");
        assertThat(writer.send("EXEC")).isEmpty();

        if (isOvertaken) {
            small.send("SET runs 7");
        }

        assertThat(awaitReply().replace(":0, ", "")).isEqualTo(isOvertaken ? "nil[]" : "[:15000001, :1]");
        assertNothingWasRefused();
    }

    @Test
    void keys_are_evicted_for_a_document_that_follows_another_write_of_its_transaction() {
        fillCacheBesideDocument();
        writer.send("MULTI");
        writer.send("INCR runs");

        assertThat(replyAfterWaiting("JSON.SET", "k", "$", "[" + "1e-7,".repeat(3_000_000) + "0]"))
                .isEqualTo("+QUEUED");
        assertThat(replyAfterWaiting("EXEC")).contains(":1", "+OK");
    }

    @Test
    void a_write_that_no_eviction_can_help_is_refused_and_costs_no_keys() {
        fillCacheBesideDocument();
        node.advanceTime(1);
        String keys = writer.send("DBSIZE");

        assertThat(writer.send("SETRANGE a 70000000 x")).startsWith("-OOM");
        assertThat(writer.send("DBSIZE")).isEqualTo(keys);
    }

    @Test
    void a_write_is_refused_when_no_key_can_be_evicted_for_it() {
        fillCache();
        writer.send("CONFIG SET maxmemory-policy volatile-lru maxmemory 60mb");

        assertThat(replyAfterWaiting("SETRANGE", "a", "25000000", "x")).startsWith("-OOM memory allocation");
    }

    @Test
    void growth_that_does_not_fit_beside_a_snapshot_waits_for_its_end() {
        writer.send("JSON.SET", "j", "$", "[" + "0,".repeat(14_999) + "0]");
        liveBytes = 60 * MIB;
        holdInSnapshot(20 * MIB);
        node.advanceTime(1);

        assertThat(replyAfterWaiting(WILDCARD_WRITE)).isEmpty();
        assertThat(memory.hasSnapshot()).isTrue();
        memory.abortSnapshot();

        assertThat(awaitReply()).isEqualTo("+OK");
    }

    @Test
    void a_client_is_not_closed_while_keys_are_evicted_for_its_write() {
        fillCacheBesideDocument();
        assertThat(writer.send("JSON.SET", "k", "$", '"' + "x".repeat(10 * MIB) + '"'))
                .isEmpty();

        MemoryUse use = node.core.memoryLimits().use();
        use.measure();
        liveBytes += use.freeBytes() - use.budget().marginBytes() / 2;

        assertThat(awaitReply()).isEqualTo("+OK");
    }
}
