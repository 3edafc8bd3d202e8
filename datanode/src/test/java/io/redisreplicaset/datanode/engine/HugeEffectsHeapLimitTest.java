package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Tests short requests with large results or propagated commands, on a data node with almost no free memory.
final class HugeEffectsHeapLimitTest {
    private static final int HEAP_BYTES = 1 << 20;
    private static final int MARGIN_BYTES = 5 << 20;
    private static final String LONG = "x".repeat(1000);

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private long offsetBefore;

    private void given(int count, IntFunction<String> request) {
        for (int i = 1; i <= count; i++) {
            client.send(request.apply(i));
        }
        node.leaveFree(MARGIN_BYTES + 200_000);
        offsetBefore = node.core.writePath().stream().offset();
    }

    private void givenStream() {
        client.send("XGROUP CREATE x g 0 MKSTREAM");
        given(600, i -> "XADD x " + i + "-0 a 1");
    }

    private void transaction(int count, String request) {
        client.send("MULTI");
        for (int i = 0; i < count; i++) {
            client.send(request);
        }
        client.send("EXEC");
    }

    private void assertPropagationIsBoundedAndComplete() {
        assertThat(node.core.writePath().stream().offset() - offsetBefore).isBetween(1L, HEAP_BYTES / 4L);
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void spop_of_too_many_members_is_refused_before_it_removes_any() {
        given(600, i -> "SADD s " + i + LONG);

        assertThat(client.send("SPOP s 599").substring(0, 4)).isEqualTo("-OOM");
        assertThat(client.send("SCARD s")).isEqualTo(":600");
    }

    @Test
    void all_spop_calls_of_a_transaction_run() {
        given(600, i -> "SADD s " + i + LONG);

        transaction(599, "SPOP s");

        assertThat(client.send("SCARD s")).isEqualTo(":1");
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void xreadgroup_outside_a_transaction_delivers_the_entries_that_fit_and_counts_the_shortage() {
        givenStream();

        client.send("XREADGROUP GROUP g " + LONG + " STREAMS x >");

        assertThat(client.send("INFO stats")).contains("oom_refused_requests:1");
        assertPropagationIsBoundedAndComplete();
    }

    @Test
    void all_xreadgroup_calls_of_a_transaction_run() {
        givenStream();

        transaction(60, "XREADGROUP GROUP g " + LONG + " COUNT 10 STREAMS x >");

        assertThat(client.send("XPENDING x g")).startsWith("[:600, ");
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void a_transaction_does_not_trim_the_entries_that_xreadgroup_had_no_memory_for() {
        givenStream();
        client.sendPipeline("MULTI", "XREADGROUP GROUP g " + LONG + " STREAMS x >", "XTRIM x MAXLEN 0");

        assertThat(client.send("EXEC")).startsWith("-EXECABORT");
        assertThat(client.send("XLEN x")).isEqualTo(":600");
        assertThat(client.send("XPENDING x g")).startsWith("[:0, ");
    }

    @Test
    void xreadgroup_delivers_all_entries_if_their_changes_fit_in_chunks() {
        givenStream();
        node.leaveFree(MARGIN_BYTES + 3_000_000);

        transaction(1, "XREADGROUP GROUP g " + LONG.repeat(2) + " STREAMS x >");

        assertAllPendingFor(LONG.repeat(2));
    }

    @Test
    void xclaim_claims_all_entries_with_little_heap() {
        givenStream();
        String ids = IntStream.rangeClosed(1, 600).mapToObj(i -> " " + i).collect(Collectors.joining());

        client.send("XCLAIM x g " + LONG + " 0" + ids + " FORCE");

        assertAllPendingFor(LONG);
    }

    @Test
    void xautoclaim_claims_all_entries_with_little_heap() {
        givenStream();
        given(6, _ -> "XREADGROUP GROUP g first COUNT 100 STREAMS x >");

        client.send("XAUTOCLAIM x g " + LONG + " 0 0 COUNT 600");

        assertAllPendingFor(LONG);
    }

    private void assertAllPendingFor(String consumer) {
        assertThat(client.send("XPENDING x g"))
                .endsWith(consumer + "\", \"600\"]]]")
                .isEqualTo(node.replica().client().send("XPENDING x g"));
    }

    @Test
    void a_claim_that_runs_out_of_memory_breaks_its_transaction() {
        givenStream();
        given(6, _ -> "XREADGROUP GROUP g first COUNT 100 STREAMS x >");
        client.sendPipeline("MULTI", "XAUTOCLAIM x g " + LONG.repeat(10) + " 0 0 COUNT 600", "DEL x");

        assertThat(client.send("EXEC")).contains("ran only in part").endsWith("-OOM not run]");
        assertThat(client.send("INFO stats")).contains("oom_partial_requests:1");
        assertThat(node.replica().client().send("XPENDING x g")).isEqualTo(client.send("XPENDING x g"));
    }

    @Test
    void geosearch_with_too_many_matches_fails_with_oom_unless_count_is_small() {
        given(4000, i -> "GEOADD z " + i / 1000.0 + " 0 m" + i);
        String search = "GEOSEARCH z FROMLONLAT 0 0 BYRADIUS 900 km";

        assertThat(client.send(search).substring(0, 4)).isEqualTo("-OOM");
        assertThat(client.send(search + " COUNT 2")).isEqualTo("[\"m1\", \"m2\"]");
        assertThat(client.send(search + " COUNT 2 DESC")).isEqualTo("[\"m4000\", \"m3999\"]");
    }

    @Test
    void srandmember_fails_with_oom_on_a_large_sample_unless_it_covers_most_of_the_set() {
        given(1200, i -> "SADD s " + i + LONG);

        assertThat(client.send("SRANDMEMBER s 390").substring(0, 4)).isEqualTo("-OOM");
        assertThat(client.send("SRANDMEMBER s 900").replaceAll("[^0-9,]", "").split(",", -1))
                .hasSize(900)
                .doesNotHaveDuplicates();
    }

    @Test
    void set_operations_on_too_many_keys_fail_with_oom() {
        given(1, _ -> "SADD s a");
        String keys = " s".repeat(5000);

        assertThat(client.send("SINTER" + keys)).startsWith("-OOM");
        assertThat(client.send("ZUNION 5000" + keys)).startsWith("-OOM");
        assertThat(client.send("ZINTERCARD 5000" + keys)).startsWith("-OOM");
    }

    @Test
    void scan_omits_expired_keys_even_if_there_are_too_many_to_delete_at_once() {
        node.control.activeExpiry(false);
        given(600, i -> "SET " + i + LONG + " 1 PX 1");
        node.clock.advanceMillis(2);

        assertThat(client.send("SCAN 0 COUNT 10000")).doesNotContain(LONG);

        assertPropagationIsBoundedAndComplete();
    }

    @Test
    void a_result_that_is_too_large_to_propagate_is_not_stored() {
        client.send("SETBIT b 8000000 1");
        given(600, i -> "SADD s " + i + LONG);

        assertThat(client.send("ZUNIONSTORE d 1 s AGGREGATE COUNT")).startsWith("-OOM there is no memory");
        assertThat(client.send("BITOP ONE d b")).startsWith("-OOM there is no memory");
        assertThat(client.send("MSETEX 3000" + " d 1".repeat(3000))).startsWith("-OOM there is no memory");
        assertThat(client.send("EXISTS d")).isEqualTo(":0");
    }

    @Test
    void xtrim_delref_removes_all_entries_with_little_heap() {
        givenStream();
        given(10, i -> "XGROUP CREATE x g" + i + " 0");
        given(10, i -> "XREADGROUP GROUP g" + i + " c STREAMS x >");

        client.send("XTRIM x MAXLEN 0 DELREF");

        assertThat(client.send("XLEN x")).isEqualTo(":0");
        assertPropagationIsBoundedAndComplete();
    }

    @Test
    void xtrim_acked_removes_all_entries_behind_a_pending_one_with_little_heap() {
        client.send("XGROUP CREATE x g 0 MKSTREAM");
        given(4000, i -> "XADD x " + i + "-0 a 1");
        client.send("XREADGROUP GROUP g c COUNT 1 STREAMS x >");
        client.send("XGROUP SETID x g $");

        assertThat(client.send("XTRIM x MINID 5000 ACKED")).isEqualTo(":3999");
        assertPropagationIsBoundedAndComplete();
    }
}
