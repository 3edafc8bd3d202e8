package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `maxmemory` is looked at between requests. A short one that makes much of little would get its pod killed.
final class MemoryCeilingTest {
    private static final long MB = 1 << 20;

    /// 16 MB for data, of which 12 are `maxmemory`, and 2 more for a request that is under way.
    private static final MemoryShares POD = new MemoryShares(120 * MB, 4 * MB, 4 * MB);

    private static final String REFUSAL = "OOM the system grants this node no memory";

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void smallPod() {
        node.core.memoryUse().shares(POD);
        client.send("SETRANGE v1 1000000 x");
    }

    private void assertWithinThePodAndReplicated() {
        assertThat(node.core.keyspace().memory().takenBytes()).isLessThan(20 * MB);
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SETRANGE KEY 1000000 x", "COPY v1 KEY", "BITOP NOT KEY v1"})
    void the_commands_of_a_transaction_are_refused_where_the_pod_ends(String command) {
        client.send("MULTI");
        for (int i = 0; i < 25; i++) {
            client.send(command.replace("KEY", "key" + i));
        }

        assertThat(client.send("EXEC")).contains(REFUSAL);
        assertWithinThePodAndReplicated();
    }

    @Test
    void so_are_those_of_a_script() {
        client.send("EVAL", "for i = 1, 25 do redis.call('COPY', 'v1', i) end", "0");
        node.turn();

        assertThat(client.received()).contains(REFUSAL);
        assertWithinThePodAndReplicated();
    }

    @Test
    void a_sort_that_would_store_too_much_leaves_nothing() {
        client.send("RPUSH l" + " 1".repeat(25));

        assertThat(client.send("SORT l GET v* STORE sorted")).contains(REFUSAL);
        assertThat(node.core.keyspace().memory().usedBytes()).isLessThan(2 * MB);
    }

    @Test
    void what_a_script_has_flushed_is_freed_when_it_needs_the_room() {
        String script = "for i = 1, 25 do redis.call('SETRANGE', 'a', 1000000, 'x') redis.call('FLUSHDB') end return 1";

        client.send("EVAL", script, "0");
        node.turn();

        assertThat(client.received()).isEqualTo(":1");
        assertWithinThePodAndReplicated();
    }

    @Test
    void a_replica_takes_all_that_its_master_has() {
        node.surroundings.isReplica = true;

        for (int i = 0; i < 25; i++) {
            node.fromUpstream("COPY", "v1", "key" + i);
        }

        assertThat(node.stored(0)).isEqualTo(26);
    }
}
