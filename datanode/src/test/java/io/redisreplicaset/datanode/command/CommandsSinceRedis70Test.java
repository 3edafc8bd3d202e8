package io.redisreplicaset.datanode.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

/// Tests the additions since Redis 7.0 that a transcript cannot show: they depend on time, or differ from Redis.
final class CommandsSinceRedis70Test {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private void givenTwoOfThreeEntriesDelivered() {
        client.sendPipeline(
                "XADD s 1 f v",
                "XADD s 2 f v",
                "XADD s 3 f v",
                "XGROUP CREATE s g 0",
                "XREADGROUP GROUP g c COUNT 2 STREAMS s >");
    }

    @Test
    void xinfo_groups_on_a_replica_reports_entries_read_and_lag() {
        givenTwoOfThreeEntriesDelivered();

        assertThat(node.replica().client().send("XINFO GROUPS s")).contains("\"entries-read\", :2, \"lag\", :1");
    }

    @Test
    void a_consumer_group_with_the_maximum_entriesread_value_is_replicated() {
        client.sendPipeline(
                "XADD s 1 f v",
                "XADD s 2 f v",
                "XGROUP CREATE s g 1 ENTRIESREAD " + Long.MAX_VALUE,
                "XREADGROUP GROUP g c STREAMS s >");

        assertThat(node.replica().client().send("XINFO GROUPS s")).contains(":" + Long.MAX_VALUE);
    }

    @Test
    void entries_released_by_xnack_are_claimed_first_in_release_order() {
        givenTwoOfThreeEntriesDelivered();
        client.send("XNACK s g FAIL IDS 1 3 FORCE");
        node.clock.advanceMillis(1);
        client.send("XNACK s g FAIL IDS 1 2");

        assertThat(client.send("XREADGROUP GROUP g d COUNT 3 CLAIM 0 STREAMS s >"))
                .containsSubsequence("3-0", "2-0", "1-0");
    }

    @Test
    void xnack_wakes_a_blocked_xreadgroup_claim() {
        givenTwoOfThreeEntriesDelivered();
        client.sendPipeline("XDEL s 3", "XREADGROUP GROUP g d BLOCK 0 CLAIM 1000 STREAMS s >");
        node.client().send("XNACK s g FAIL IDS 1 2");
        node.runIteration();

        assertThat(client.received()).contains("2-0");
    }

    @Test
    void xreadgroup_claim_delivers_the_longest_idle_entries_before_new_ones() {
        givenTwoOfThreeEntriesDelivered();
        node.clock.advanceMillis(10);
        client.send("XCLAIM s g c 0 1");
        node.clock.advanceMillis(20);

        assertThat(client.send("XREADGROUP GROUP g d CLAIM 20 STREAMS s >").replace("\"", ""))
                .isEqualTo("[[s, [[2-0, [f, v], :30, :1], [1-0, [f, v], :20, :2], [3-0, [f, v], :0, :0]]]]");
        assertThat(client.send("XREADGROUP GROUP g d CLAIM 20 STREAMS s >")).isEqualTo("nil[]");
    }

    @Test
    void a_blocked_xreadgroup_claim_returns_nil_when_a_pending_entry_reaches_the_idle_time() {
        givenTwoOfThreeEntriesDelivered();
        client.send("XDEL s 3");
        node.clock.advanceMillis(600);
        String read = "XREADGROUP GROUP g d COUNT 1 BLOCK 0 CLAIM 1000 STREAMS s >";
        assertThat(client.send(read)).isEmpty();

        node.clock.advanceMillis(400);
        node.runIteration();

        assertThat(client.received()).isEqualTo("nil[]");
        assertThat(client.send(read)).contains("1-0").doesNotContain("2-0");
    }

    @Test
    void client_kill_maxage_kills_only_older_clients() {
        node.clock.advanceMillis(5000);

        assertThat(node.client().send("CLIENT KILL MAXAGE 6")).isEqualTo(":0");
        assertThat(node.client().send("CLIENT KILL MAXAGE 5")).isEqualTo(":1");
        assertThat(client.isDisconnected()).isTrue();
    }

    @Test
    void xnack_of_a_deleted_entry_leaves_master_and_replica_identical() {
        givenTwoOfThreeEntriesDelivered();
        client.sendPipeline("XDEL s 1", "XNACK s g SILENT IDS 2 1 2");

        assertThat(node.replica().client().send("XINFO STREAM s FULL"))
                .contains("\"nacked-count\", :1, \"pending\", [[\"2-0\", \"\", :0, :0]]")
                .doesNotContain("replicaset")
                .isEqualTo(client.send("XINFO STREAM s FULL"));
    }

    @Test
    void set_ifne_and_delex_ifeq_require_read_permission() {
        client.sendPipeline("ACL SETUSER writer on nopass +@all %W~*", "AUTH writer any", "SET a b");

        assertThat(client.send("SET a c IFNE b")).startsWith("-NOPERM");
        assertThat(client.send("DELEX a IFEQ b")).startsWith("-NOPERM");
        assertThat(client.send("DELEX a")).isEqualTo(":1");
    }

    @Test
    void a_replica_accepts_a_replicated_set_with_several_conditions() {
        node.dependencies.isReplica = true;

        node.fromUpstream("SET", "a", "1", "IFNE", "2", "IFNE", "3", "NX");

        assertThat(node.stored(0)).isEqualTo(1);
    }
}
