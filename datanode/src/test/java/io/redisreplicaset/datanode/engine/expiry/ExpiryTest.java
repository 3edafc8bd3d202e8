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
    void a_key_is_readable_in_the_last_millisecond_of_its_ttl() {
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
    void active_expiry_deletes_all_expired_keys_if_its_time_budget_allows() {
        manyExpiring(100);

        node.advanceTime(101);

        assertThat(node.stored(0)).isZero();
        assertThat(node.takePropagated()).hasSize(MANY).allMatch(line -> line.startsWith("DEL k"));
    }

    @Test
    void active_expiry_stops_at_its_time_budget_and_resumes_later() {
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
    void a_higher_active_expire_effort_deletes_more_keys_per_cycle() {
        manyExpiring(100);
        node.clock.nanosPerRead(100_000);
        node.advanceTime(101);
        long byLeastEffort = MANY - node.stored(0);
        client.send("CONFIG SET active-expire-effort 3");

        node.advanceTime(4);

        assertThat(MANY - node.stored(0) - byLeastEffort).isBetween(byLeastEffort * 5 / 2, byLeastEffort * 3);
    }

    @Test
    void active_expiry_finds_a_few_expired_keys_among_many_live_ones() {
        for (int i = 0; i < 300; i++) {
            expiring("lives" + i, 1_000_000);
        }
        for (int i = 0; i < 10; i++) {
            expiring("goes" + i, 100);
        }
        node.clock.advanceMillis(101);

        int iterations = 0;
        while (node.stored(0) > 300) {
            node.advanceTime(100);
            assertThat(++iterations).isLessThan(100);
        }

        assertThat(node.stored(0)).isEqualTo(300);
    }

    @Test
    void active_expiry_finds_expired_keys_added_after_many_live_ones() {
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
    void active_expiry_keeps_up_during_a_snapshot() {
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
    void debug_set_active_expire_toggles_active_expiry() {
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
    void replicated_commands_still_see_an_expired_key() {
        node.dependencies.isReplica = true;
        node.fromUpstream("SET", "a", "5", "PXAT", Long.toString(node.clock.unixMillis() + 100));
        node.clock.advanceMillis(101);

        node.fromUpstream("INCR", "a");

        assertThat(node.stored(0)).isEqualTo(1);
        node.fromUpstream("PERSIST", "a");
        assertThat(client.send("GET a")).isEqualTo("\"6\"");
    }

    @Test
    void a_replica_deletes_an_expired_key_on_del_from_its_master() {
        node.dependencies.isReplica = true;
        node.fromUpstream("SET", "a", "5", "PXAT", "1");

        node.fromUpstream("DEL", "a");

        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_replica_keeps_a_key_whose_replicated_expiry_time_is_in_the_past() {
        node.dependencies.isReplica = true;
        node.fromUpstream("SET", "a", "5");

        node.fromUpstream("PEXPIREAT", "a", "1");

        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(client.send("GET a")).isEqualTo("nil");
    }

    @Test
    void a_promoted_replica_deletes_expired_keys() {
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
    void expired_keys_are_not_deleted_during_client_pause_write() {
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
    void expired_keys_are_not_deleted_while_writes_are_postponed() {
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
    void move_first_deletes_an_expired_key_in_the_destination_database() {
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
    void an_expired_key_on_a_replica_reappears_when_the_clock_jumps_back() {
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
    void a_replicated_get_of_an_expired_key_counts_as_a_keyspace_hit() {
        Client upstream = new Client(7, new FakeConnection("10.9.9.9:1"), 0);
        upstream.kind(Client.Kind.UPSTREAM);
        expiring("a", 100);
        node.dependencies.isReplica = true;
        node.clock.advanceMillis(101);

        node.fromUpstream(upstream, "GET", "a");

        assertThat(node.core.diagnostics().stats().keyspaceHits).isEqualTo(1);
    }

    @Test
    void keyspace_hits_and_misses_are_counted_as_in_redis() {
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
