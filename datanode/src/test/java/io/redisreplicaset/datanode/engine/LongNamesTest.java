package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The node copies key and field names to the heap when it deletes them. Long names must not exhaust the heap.
final class LongNamesTest {
    private static final String LONGEST = "x".repeat(64 * 1024);

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void smallHeap() {
        node.core.memoryLimits().use().bufferLimits(new BufferLimits(4 << 20, 4 << 20));
    }

    private void givenExpiredFields(int count, String name) {
        node.control.activeExpiry(false);
        client.send("HSET h1 stays 1");
        for (int i = 0; i < count; i++) {
            client.send("HSETEX h1 PX 1 FIELDS 1 " + i + name + " 1");
        }
        node.clock.advanceMillis(2);
    }

    @Test
    void commands_and_scripts_cannot_create_a_key_above_the_key_length_limit() {
        String refusal = "key length is limited to 65536 bytes on a node of this size, got 65537";

        assertThat(client.send("SET " + LONGEST + " 1")).isEqualTo("+OK");
        assertThat(client.send("MSET a 1 y" + LONGEST + " 1")).isEqualTo("-ERR " + refusal);
        assertThat(client.send("RENAME " + LONGEST + " y" + LONGEST)).isEqualTo("-ERR " + refusal);
        client.send("EVAL", "redis.call('SET', 'y' .. ARGV[1], 1)", "0", LONGEST);
        node.runIteration();
        assertThat(client.received()).contains(refusal);
        assertThat(node.stored(0)).isEqualTo(1);
    }

    @Test
    void a_replicated_key_above_the_length_limit_can_be_read_and_deleted() {
        node.fromUpstream("SET", "y" + LONGEST, "1");

        assertThat(client.send("GET y" + LONGEST)).isEqualTo("\"1\"");
        assertThat(client.send("DEL y" + LONGEST)).isEqualTo(":1");
    }

    @Test
    void expired_fields_with_long_names_are_deleted_one_per_hdel() {
        givenExpiredFields(5, LONGEST);
        List<String> _ = node.takePropagated();

        assertThat(client.send("HLEN h1")).isEqualTo(":1");
        assertThat(node.takePropagated().size()).isEqualTo(1);
        node.control.activeExpiry(true);
        for (int i = 0; i < 5; i++) {
            node.advanceTime(100);
        }

        assertThat(node.takePropagated().stream().map(line -> line.split(" ", -1).length))
                .containsExactly(3, 3, 3, 3);
    }

    @Test
    void sort_deletes_and_replicates_any_number_of_expired_hash_fields() {
        client.send("RPUSH l 1");
        givenExpiredFields(40, LONGEST);

        assertThat(client.send("SORT l GET h*->stays STORE sorted")).isEqualTo(":1");
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void refused_key_and_channel_names_are_counted() {
        client.send("SET y" + LONGEST + " 1");
        assertThat(client.send("SUBSCRIBE", LONGEST.repeat(17))).startsWith("-OOM 'subscribe' is limited to names");

        assertThat(client.send("INFO stats")).contains("oom_refused_requests:2");
    }

    @Test
    void a_key_above_the_length_limit_is_an_ordinary_error_in_a_script() {
        client.send("EVAL", "redis.call('INCR', 'n') redis.call('SET', 'y' .. ARGV[1], 1)", "0", LONGEST);
        node.runIteration();

        assertThat(client.received()).contains("key length is limited to");
        assertThat(client.send("INFO stats")).contains("oom_refused_requests:1", "oom_partial_requests:0");
    }

    @Test
    void sort_without_memory_to_replicate_expired_fields_is_counted() {
        client.send("RPUSH l 1");
        givenExpiredFields(80, LONGEST);
        String prefix = LONGEST.substring(1); // each HDEL then takes more memory than it frees
        client.send("RENAME h1 " + prefix + "1");
        node.leaveFree(6 << 20);

        assertThat(client.send("SORT l GET " + prefix + "*->stays STORE sorted"))
                .startsWith("-OOM 'sort' found more expired");
        assertThat(client.send("INFO stats")).contains("oom_refused_requests:1");
    }
}
