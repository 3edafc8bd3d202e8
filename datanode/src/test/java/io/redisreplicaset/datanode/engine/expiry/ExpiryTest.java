package io.redisreplicaset.datanode.engine.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests when a node deletes an expired key, and when it only hides it.
final class ExpiryTest {
    private static final int MANY = 2000;

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private void expiring(String key, long millis) {
        client.send("SET " + key + " v PX " + millis);
    }

    private void manyExpiring(long millis) {
        for (int i = 0; i < MANY; i++) {
            expiring("k" + i, millis);
        }
        node.takePropagated();
    }

    @Test
    void a_key_is_there_to_the_end_of_its_last_millisecond() {
        expiring("a", 100);

        node.clock.advanceMillis(100);
        assertThat(client.send("GET a")).isEqualTo("\"v\"");
        assertThat(client.send("PTTL a")).isEqualTo(":0");
        node.clock.advanceMillis(1);
        assertThat(client.send("GET a")).isEqualTo("nil");
    }

    @Test
    void a_master_deletes_expired_keys_on_access() {
        expiring("a", 100);
        expiring("b", 100);
        node.takePropagated();
        node.clock.advanceMillis(101);

        client.send("MGET a b");

        assertThat(node.takePropagated()).containsExactly("MULTI", "DEL a", "DEL b", "EXEC");
        assertThat(node.stored(0)).isZero();
        assertThat(node.core.diagnostics().stats().expiredKeys).isEqualTo(2);
        assertThat(node.core.diagnostics().stats().keyspaceMisses).isEqualTo(2);
    }

    @Test
    void a_master_expires_keys_actively() {
        expiring("a", 100);
        expiring("b", 100_000);
        node.takePropagated();

        node.advanceTime(101);

        assertThat(node.takePropagated()).containsExactly("DEL a");
        assertThat(node.stored(0)).isEqualTo(1);
    }

    @Test
    void active_expiry_propagates_each_deletion_separately() {
        client.send("SELECT 1");
        expiring("a", 100);
        client.send("SELECT 2");
        expiring("b", 100);
        expiring("c", 100);
        node.takePropagated();

        node.advanceTime(101);

        assertThat(node.takePropagated()).containsExactlyInAnyOrder("SELECT 1", "DEL a", "SELECT 2", "DEL b", "DEL c");
    }

    @Test
    void lazy_deletions_are_propagated_as_unlink() {
        client.send("CONFIG SET lazyfree-lazy-expire yes");
        expiring("a", 100);
        node.takePropagated();

        node.advanceTime(101);

        assertThat(node.takePropagated()).containsExactly("UNLINK a");
    }

    @Test
    void a_sweep_takes_all_where_it_has_the_time() {
        manyExpiring(100);

        node.advanceTime(101);

        assertThat(node.stored(0)).isZero();
        assertThat(node.takePropagated()).hasSize(MANY).allMatch(line -> line.startsWith("DEL k"));
    }

    @Test
    void a_sweep_ends_in_time_and_continues_in_the_next_iteration() {
        manyExpiring(100);
        // Each clock read uses 1/10 of the time budget of an active expiry cycle.
        node.clock.nanosPerRead(100_000);
        node.clock.advanceMillis(101);

        node.runIteration();
        long left = node.stored(0);

        assertThat(left).isBetween(MANY / 2L, MANY - 1L);
        assertThat(node.scheduler.maySleepNanos()).isLessThan(4_000_000);
        node.advanceTime(4);
        assertThat(node.stored(0)).isLessThan(left);
    }

    @Test
    void a_sweep_takes_more_time_where_more_effort_is_wanted() {
        manyExpiring(100);
        node.clock.nanosPerRead(100_000);
        node.advanceTime(101);
        long byLeastEffort = MANY - node.stored(0);
        client.send("CONFIG SET active-expire-effort 3");

        node.advanceTime(4);

        assertThat(MANY - node.stored(0) - byLeastEffort).isBetween(byLeastEffort * 5 / 2, byLeastEffort * 3);
    }

    @Test
    void a_sweep_does_not_stop_at_the_keys_that_live_on() {
        for (int i = 0; i < 300; i++) {
            expiring("lives" + i, 1_000_000);
        }
        for (int i = 0; i < 10; i++) {
            expiring("goes" + i, 100);
        }
        node.clock.advanceMillis(101);

        int turns = 0;
        while (node.stored(0) > 300) {
            node.advanceTime(100);
            assertThat(++turns).isLessThan(100);
        }

        assertThat(node.stored(0)).isEqualTo(300);
    }

    @Test
    void a_sweep_finds_those_that_came_last_behind_many_that_live_on() {
        for (int i = 0; i < MANY; i++) {
            expiring("living" + i, 1_000_000);
        }
        manyExpiring(100);

        node.advanceTime(101);
        for (int i = 0; i < 10; i++) {
            node.advanceTime(100);
        }

        assertThat(node.stored(0) - MANY).isLessThan(MANY / 4);
    }

    @Test
    void a_sweep_finds_them_behind_those_that_went_while_a_snapshot_runs() {
        node.core.dataset().keyspace().memory().beginSnapshot(Long.MAX_VALUE);
        for (int i = 0; i < 3; i++) {
            manyExpiring(100);
            expiring("living" + i, 1_000_000);
            node.advanceTime(101);
            for (int j = 0; j < 10; j++) {
                node.advanceTime(100);
            }
        }

        assertThat(node.stored(0)).isLessThan(MANY / 4);
    }

    @Test
    void a_sweep_can_be_switched_off() {
        EngineUnderTest tested = new EngineUnderTest("enable-debug-command yes");
        ClientUnderTest tester = tested.client();
        tester.send("DEBUG SET-ACTIVE-EXPIRE 0");
        tester.send("SET a v PX 100");

        tested.advanceTime(101);
        assertThat(tested.stored(0)).isEqualTo(1);
        tester.send("DEBUG SET-ACTIVE-EXPIRE 1");
        tested.advanceTime(100);
        assertThat(tested.stored(0)).isZero();
    }

    @Test
    void a_replica_hides_expired_keys_and_keeps_them() {
        expiring("a", 100);
        node.takePropagated();
        node.dependencies.isReplica = true;
        node.advanceTime(101);

        assertThat(client.send("GET a")).isEqualTo("nil");
        assertThat(client.send("EXISTS a")).isEqualTo(":0");
        assertThat(client.send("TTL a")).isEqualTo(":-2");
        assertThat(client.send("KEYS *")).isEqualTo("[]");
        assertThat(client.send("SCAN 0")).isEqualTo("[\"0\", []]");
        assertThat(client.send("RANDOMKEY")).isEqualTo("nil");
        assertThat(client.send("DBSIZE")).isEqualTo(":1");
        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void a_replica_obeys_its_upstream_to_which_the_key_is_there() {
        node.dependencies.isReplica = true;
        node.fromUpstream("SET", "a", "5", "PXAT", Long.toString(node.clock.unixMillis() + 100));
        node.clock.advanceMillis(101);

        node.fromUpstream("INCR", "a");

        assertThat(node.stored(0)).isEqualTo(1);
        node.fromUpstream("PERSIST", "a");
        assertThat(client.send("GET a")).isEqualTo("\"6\"");
    }

    @Test
    void a_replica_deletes_when_its_upstream_says_so() {
        node.dependencies.isReplica = true;
        node.fromUpstream("SET", "a", "5", "PXAT", "1");

        node.fromUpstream("DEL", "a");

        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_replica_does_not_judge_a_time_that_its_upstream_sets() {
        node.dependencies.isReplica = true;
        node.fromUpstream("SET", "a", "5");

        node.fromUpstream("PEXPIREAT", "a", "1");

        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(client.send("GET a")).isEqualTo("nil");
    }

    @Test
    void a_replica_that_becomes_a_master_deletes_what_it_hid() {
        expiring("a", 100);
        node.dependencies.isReplica = true;
        node.advanceTime(101);
        node.takePropagated();

        node.dependencies.isReplica = false;
        node.advanceTime(100);

        assertThat(node.stored(0)).isZero();
        assertThat(node.takePropagated()).containsExactly("DEL a");
    }

    @Test
    void nothing_is_deleted_while_writes_are_held() {
        expiring("a", 100);
        client.send("CLIENT PAUSE 1000 WRITE");
        node.takePropagated();

        node.advanceTime(101);

        assertThat(client.send("GET a")).isEqualTo("nil");
        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(node.takePropagated()).isEmpty();
        node.advanceTime(1000);
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void nothing_is_deleted_while_the_set_holds_writes() {
        expiring("a", 100);
        node.dependencies.verdict = new WriteVerdict.Park();
        node.takePropagated();

        node.advanceTime(101);

        assertThat(client.send("GET a")).isEqualTo("nil");
        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(node.takePropagated()).isEmpty();
        node.dependencies.verdict = new WriteVerdict.Execute();
        node.advanceTime(1000);
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_key_of_another_database_is_deleted_before_something_is_put_in_its_place() {
        client.send("SELECT 1");
        expiring("a", 100);
        client.send("SELECT 0");
        client.send("SET a new");
        node.takePropagated();
        node.clock.advanceMillis(101);

        assertThat(client.send("MOVE a 1")).isEqualTo(":1");

        assertThat(node.takePropagated()).containsExactly("SELECT 1", "MULTI", "DEL a", "SELECT 0", "MOVE a 1", "EXEC");
    }

    @Test
    void a_clock_that_jumps_back_brings_a_key_back_that_is_still_there() {
        expiring("a", 100);
        node.dependencies.isReplica = true;
        node.clock.jumpMillis(101);
        assertThat(client.send("GET a")).isEqualTo("nil");

        node.clock.jumpMillis(-50);

        assertThat(client.send("GET a")).isEqualTo("\"v\"");
    }

    @Test
    void subscribers_receive_expired_events() {
        client.send("CONFIG SET notify-keyspace-events Ex");
        ClientUnderTest listener = node.client();
        listener.send("SUBSCRIBE __keyevent@0__:expired");
        expiring("swept", 100);
        expiring("met", 200);
        expiring("replaced", 300);

        node.advanceTime(101);
        assertThat(listener.received()).isEqualTo("[\"message\", \"__keyevent@0__:expired\", \"swept\"]");
        node.clock.advanceMillis(100);
        client.send("GET met");
        assertThat(listener.received()).isEqualTo("[\"message\", \"__keyevent@0__:expired\", \"met\"]");
        node.clock.advanceMillis(100);
        client.send("SET replaced v");
        assertThat(listener.received()).isEqualTo("[\"message\", \"__keyevent@0__:expired\", \"replaced\"]");
    }

    @Test
    void the_link_from_upstream_is_an_upstream_whatever_it_reads() {
        Client upstream = new Client(7, new FakeConnection("10.9.9.9:1"), 0);
        upstream.kind(Client.Kind.UPSTREAM);
        expiring("a", 100);
        node.dependencies.isReplica = true;
        node.clock.advanceMillis(101);

        node.fromUpstream(upstream, "GET", "a");

        assertThat(node.core.diagnostics().stats().keyspaceHits).isEqualTo(1);
    }

    @Test
    void reads_count_as_redis_counts_them() {
        Map<String, List<Long>> counted = new TreeMap<>();
        for (String command : List.of(
                "GET", "EXISTS", "TOUCH", "TTL", "PTTL", "EXPIRETIME", "TYPE", "STRLEN", "MGET", "GETEX", "GETDEL")) {
            counted.put(command, countedBy(command + " there", command + " none"));
        }

        assertThat(counted.values()).containsOnly(List.of(1L, 1L));
        for (String command : List.of("INCR %s", "APPEND %s 1", "SETNX %s 1", "PERSIST %s", "EXPIRE %s 9", "DEL %s")) {
            assertThat(countedBy(command.formatted("there"), command.formatted("none")))
                    .as(command)
                    .isEqualTo(List.of(0L, 0L));
        }
    }

    private List<Long> countedBy(String hit, String miss) {
        client.send("FLUSHALL");
        client.send("SET there 1");
        client.send("CONFIG RESETSTAT");
        List<Long> counts = new ArrayList<>();
        client.send(hit);
        counts.add(node.core.diagnostics().stats().keyspaceHits);
        client.send(miss);
        counts.add(node.core.diagnostics().stats().keyspaceMisses);
        return counts;
    }
}
