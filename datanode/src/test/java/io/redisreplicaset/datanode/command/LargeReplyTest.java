package io.redisreplicaset.datanode.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Tests write commands whose reply would exceed the node's reply size limit.
final class LargeReplyTest {
    private static final int MAX_BYTES = 16 * 1024;
    private static final String TOO_LARGE =
            "-ERR the reply is too large to be sent. Request less at once, or raise " + ErrorReply.MEMORY_LIMIT;

    /// Twenty of these values exceed the reply size limit.
    private static final String LARGE = "x".repeat(1000);

    private static final String TOO_LONG = "x".repeat(20_000);

    private static final String LARGE_HASH = "HSET k " + words(20, i -> "f" + i + " " + LARGE);
    private static final String FIELDS = " FIELDS 20 " + words(20, i -> "f" + i);
    private static final String LARGE_SET = "SADD k " + words(20, i -> i + LARGE);
    private static final String LARGE_LIST = "RPUSH k " + words(20, i -> i + LARGE);
    private static final String LARGE_SORTED_SET = "ZADD k " + words(20, i -> i + " " + i + LARGE);
    private static final String LARGE_STRING = "SET k " + TOO_LONG;
    private static final String LARGE_ENTRY = "XADD k 1-1 f " + TOO_LONG;

    private static final List<Case> CASES = List.of(
            new Case(LARGE_HASH, "HGETDEL k" + FIELDS),
            new Case(LARGE_HASH, "HGETEX k PX 100" + FIELDS),
            new Case(LARGE_HASH, "HGETEX k EXAT 1" + FIELDS),
            new Case("HSET k f0 1", "HEXPIRE k 100 FIELDS 4000 " + words(4000, i -> "f" + i)),
            new Case("HSET k f0 1", "HEXPIREAT k 1 FIELDS 4000 " + words(4000, i -> "f" + i)),
            new Case(LARGE_SET, "SPOP k 19"),
            new Case(LARGE_SET, "SPOP k 20"),
            new Case("SADD k " + TOO_LONG, "SPOP k"),
            new Case(LARGE_LIST, "LPOP k 20"),
            new Case(LARGE_LIST, "RPOP k 20"),
            new Case(LARGE_LIST, "LMPOP 1 k LEFT COUNT 20"),
            new Case("RPUSH k " + TOO_LONG, "BLPOP k 0"),
            new Case("RPUSH k " + TOO_LONG, "LMOVE k other LEFT RIGHT"),
            new Case("RPUSH k " + TOO_LONG, "RPOPLPUSH k other"),
            new Case(LARGE_SORTED_SET, "ZPOPMIN k 20"),
            new Case(LARGE_SORTED_SET, "ZPOPMAX k 20"),
            new Case(LARGE_SORTED_SET, "ZMPOP 1 k MIN COUNT 20"),
            new Case(LARGE_STRING, "GETDEL k"),
            new Case(LARGE_STRING, "GETSET k 1"),
            new Case(LARGE_STRING, "GETEX k PX 100"),
            new Case(LARGE_STRING, "SET k 1 GET"),
            new Case("SET k 1", "BITFIELD k " + words(1000, i -> "INCRBY i64 #" + i + " 9000000000000000000")),
            new Case("PFADD k a b c", "PFDEBUG GETREG k"),
            new Case(LARGE_ENTRY, "XREADGROUP GROUP g c STREAMS k >"),
            new Case(LARGE_ENTRY, "XREADGROUP GROUP g c NOACK STREAMS k >"),
            new Case(LARGE_ENTRY, "XCLAIM k g c 0 1-1 FORCE"));

    private static final List<String> ALL_IDS =
            IntStream.rangeClosed(1, 20).mapToObj(i -> i + "-1").toList();

    private final EngineUnderTest node = EngineUnderTest.withReplyBytes(MAX_BYTES);
    private final ClientUnderTest client = node.client();

    /// @param before the command that creates key `k`; if `k` is a stream, the test adds consumer group `g`
    private record Case(String before, String request) {}

    private static String words(int count, IntFunction<String> each) {
        return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(" "));
    }

    @TestFactory
    Stream<DynamicTest> a_command_whose_reply_exceeds_the_limit_changes_no_data() {
        return CASES.stream()
                .map(one ->
                        DynamicTest.dynamicTest(one.request.substring(0, Math.min(30, one.request.length())), () -> {
                            EngineUnderTest fresh = EngineUnderTest.withReplyBytes(MAX_BYTES);
                            requireUnchanged(fresh, one);
                        }));
    }

    private static void requireUnchanged(EngineUnderTest node, Case one) {
        ClientUnderTest client = node.client();
        assertThat(client.send(one.before)).doesNotStartWith("-");
        client.send("XGROUP CREATE k g 0");
        String before = state(node);
        node.takePropagated();

        assertThat(client.send(one.request)).isEqualTo(TOO_LARGE);

        assertThat(state(node)).isEqualTo(before);
        assertThat(node.takePropagated()).isEmpty();
    }

    private static String state(EngineUnderTest node) {
        ClientUnderTest observer = node.client();
        return node.digest() + observer.send("XINFO GROUPS k") + observer.send("XINFO CONSUMERS k g");
    }

    @Test
    void a_command_in_a_script_whose_reply_exceeds_the_limit_changes_no_data() {
        client.send(LARGE_SET);
        String before = state(node);
        node.takePropagated();

        client.send("EVAL", "return redis.pcall('spop', 'k', 19)", "0");
        node.runIteration();

        assertThat(client.received()).isEqualTo(TOO_LARGE);
        assertThat(state(node)).isEqualTo(before);
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void the_reply_size_limit_also_applies_with_client_reply_off() {
        client.send(LARGE_STRING);
        client.send("CLIENT REPLY OFF");

        client.send("MGET k k");

        assertThat(node.control.info(List.of("errorstats"))).contains("errorstat_ERR:count=1");
    }

    @Test
    void client_reply_on_inside_a_transaction_still_enforces_the_reply_limit() {
        client.send("SET", "k", "x".repeat(MAX_BYTES / 3 * 2));

        String replies = client.sendPipeline("GET k", "CLIENT REPLY OFF", "MULTI", "GET k", "CLIENT REPLY ON", "EXEC");

        assertThat(replies).endsWith(TOO_LARGE);
    }

    @Test
    void a_transaction_changes_nothing_after_one_of_its_replies_was_refused() {
        client.send(LARGE_LIST);
        node.takePropagated();
        client.sendPipeline("MULTI", "LRANGE k 0 -1", "DEL k");

        assertThat(client.send("EXEC")).startsWith("-EXECABORT").endsWith(ErrorReply.MEMORY_LIMIT);
        assertThat(client.send("LLEN k")).isEqualTo(":20");
        assertThat(node.takePropagated()).isEmpty();
        assertThat(client.send("INFO stats")).contains("oom_refused_requests:1", "oom_partial_requests:0");
    }

    @Test
    void short_replies_of_a_transaction_succeed_at_the_size_limit() {
        for (int length = MAX_BYTES - 60; length < MAX_BYTES - 20; length++) {
            client.send("SET", "large", "x".repeat(length));
            client.sendPipeline("MULTI", "GET large", "SET a 1 EX 100", "INCR n", "HGETDEL none FIELDS 1 f");
            node.takePropagated();
            assertThat(client.send("EXEC")).endsWith(", +OK, :" + (length - MAX_BYTES + 61) + ", [nil]]");
            long end = node.clock.unixMillis() + 100_000;
            assertThat(node.takePropagated()).containsExactly("MULTI", "SET a 1 PXAT " + end, "INCR n", "EXEC");
        }
    }

    @Test
    void a_transaction_that_cannot_finish_or_be_undone_stops_and_says_that_it_ran_in_part() {
        client.send(LARGE_LIST);
        client.sendPipeline("MULTI", "INCR n", "LRANGE k 0 -1", "DEL k");

        assertThat(client.send("EXEC"))
                .startsWith("[:1, -OOM")
                .contains("ran only in part")
                .endsWith("-OOM not run]");
        assertThat(client.send("LLEN k")).isEqualTo(":20");
        assertThat(client.send("INFO stats")).contains("oom_partial_requests:1");
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void a_transaction_that_stops_after_publishing_counts_as_run_in_part() {
        client.send(LARGE_LIST);
        client.sendPipeline("MULTI", "PUBLISH news drained", "LRANGE k 0 -1", "DEL k");

        assertThat(client.send("EXEC")).startsWith("[:0, -").endsWith("-OOM not run]");
        assertThat(client.send("INFO stats")).contains("oom_partial_requests:1");
    }

    @Test
    void a_script_that_has_written_cannot_hide_a_lack_of_memory_with_pcall() {
        client.send(LARGE_LIST);

        client.send("EVAL", "redis.call('incr', 'n') redis.pcall('lrange', 'k', 0, -1) redis.call('del', 'k')", "0");
        node.runIteration();

        assertThat(client.received()).startsWith("-OOM").contains("ran only in part");
        assertThat(client.send("LLEN k")).isEqualTo(":20");
        assertThat(client.send("INFO stats")).contains("oom_partial_requests:1");
    }

    @Test
    void a_script_cannot_delete_what_it_failed_to_read_with_pcall() {
        client.send(LARGE_LIST);

        client.send("EVAL", "local all = redis.pcall('lrange', 'k', 0, -1) redis.call('del', 'k') return all", "0");
        node.runIteration();

        assertThat(client.received()).startsWith("-OOM");
        assertThat(client.send("LLEN k")).isEqualTo(":20");
    }

    @Test
    void a_transaction_that_has_published_is_not_reported_as_discarded() {
        client.send(LARGE_LIST);
        client.sendPipeline("MULTI", "PUBLISH c m", "LRANGE k 0 -1", "DEL k");

        assertThat(client.send("EXEC")).isEqualTo("[:0, " + TOO_LARGE + ", -OOM not run]");
    }

    // ------------------------------------------------------------------ streams

    private void addEntries(String key) {
        for (int i = 1; i <= 20; i++) {
            client.send("XADD " + key + " " + i + "-1 f " + LARGE);
        }
        client.send("XGROUP CREATE " + key + " g 0");
    }

    /// The ids of the entries in a reply.
    private static List<String> ids(String reply) {
        List<String> ids = new ArrayList<>();
        for (String word : reply.split("[\\[\\], \"]+", -1)) {
            if (word.matches("[1-9][0-9]*-1")) {
                ids.add(word);
            }
        }
        return ids;
    }

    @Test
    void xreadgroup_returns_the_entries_that_fit_in_a_reply_and_the_rest_on_the_next_call() {
        addEntries("k");

        List<String> ids = ids(client.send("XREADGROUP GROUP g c STREAMS k >"));
        assertThat(ids).hasSizeBetween(10, 19);
        ids.addAll(ids(client.send("XREADGROUP GROUP g c STREAMS k >")));

        assertThat(ids).isEqualTo(ALL_IDS);
        assertThat(client.send("XPENDING k g")).startsWith("[:20, ");
        assertThat(node.replica().client().send("XPENDING k g")).startsWith("[:20, ");
    }

    @Test
    void a_blocked_xreadgroup_returns_only_the_entries_that_fit_in_a_reply() {
        client.send("XGROUP CREATE k g 0 MKSTREAM");
        client.send("XREADGROUP GROUP g c BLOCK 0 STREAMS k >");
        ClientUnderTest writer = node.client();
        writer.send("MULTI");
        ALL_IDS.forEach(id -> writer.send("XADD k " + id + " f " + LARGE));

        writer.send("EXEC");

        List<String> ids = ids(client.received());
        assertThat(ids).hasSizeBetween(10, 19);
        ids.addAll(ids(client.send("XREADGROUP GROUP g c STREAMS k >")));
        assertThat(ids).isEqualTo(ALL_IDS);
    }

    @Test
    void xreadgroup_on_two_streams_delivers_what_did_not_fit_on_later_calls() {
        addEntries("k");
        addEntries("l");

        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            ids.addAll(ids(client.send("XREADGROUP GROUP g c STREAMS k l > >")));
        }

        assertThat(ids).hasSize(40).containsAll(ALL_IDS);
        assertThat(client.send("XPENDING l g")).startsWith("[:20, ");
    }

    @Test
    void xreadgroup_with_a_duplicate_stream_key_delivers_each_entry_once() {
        addEntries("k");

        assertThat(ids(client.send("XREADGROUP GROUP g c COUNT 3 STREAMS k k > >")))
                .containsExactly("1-1", "2-1", "3-1", "4-1", "5-1", "6-1");
    }

    @Test
    void xautoclaim_claims_as_many_entries_as_fit_and_returns_a_cursor() {
        addEntries("k");
        client.send("XREADGROUP GROUP g other STREAMS k >");
        client.send("XREADGROUP GROUP g other STREAMS k >");
        client.send("XDEL k 2-1");

        List<String> first = ids(client.send("XAUTOCLAIM k g c 0 0"));
        String next = first.removeFirst();
        List<String> second = ids(client.send("XAUTOCLAIM k g c 0 " + next));

        assertThat(first.removeLast()).as("the deleted one").isEqualTo("2-1");
        assertThat(second.getFirst()).isEqualTo(next);
        assertThat(first).doesNotContain(next).startsWith("1-1", "3-1");
        assertThat(second).endsWith("20-1");
        assertThat(first.size() + second.size()).isEqualTo(19);
        assertThat(client.send("XPENDING k g")).isEqualTo("[:19, \"1-1\", \"20-1\", [[\"c\", \"19\"]]]");
    }

    @Test
    void xclaim_claims_only_the_entries_that_fit_in_its_reply() {
        addEntries("k");
        client.send("XREADGROUP GROUP g other STREAMS k >");
        client.send("XREADGROUP GROUP g other STREAMS k >");

        List<String> claimed = ids(client.send("XCLAIM k g c 0 " + String.join(" ", ALL_IDS)));

        assertThat(claimed).hasSizeBetween(10, 19);
        assertThat(ids(client.send("XPENDING k g - + 20 c"))).isEqualTo(claimed);
    }

    @Test
    void xreadgroup_in_a_transaction_fails_instead_of_returning_fewer_entries() {
        addEntries("k");
        client.sendPipeline("MULTI", "XREADGROUP GROUP g c STREAMS k >", "XTRIM k MAXLEN 0");

        assertThat(client.send("EXEC")).startsWith("-EXECABORT");
        assertThat(client.send("XLEN k")).isEqualTo(":20");
    }
}
