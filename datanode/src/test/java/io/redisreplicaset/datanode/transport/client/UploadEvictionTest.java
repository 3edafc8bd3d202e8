package io.redisreplicaset.datanode.transport.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A full cache evicts keys for a large request while it arrives.
final class UploadEvictionTest extends SessionsShortOfMemory {
    @ParameterizedTest
    @CsvSource({"allkeys-lru, 15, +OK", "allkeys-lru, 40, +OK", "volatile-lru, 15, -OOM", "noeviction, 15, -OOM"})
    void a_full_cache_evicts_keys_for_a_large_write(String policy, int mib, String expected) {
        MemoryUse use = fillCache(policy, 4000);

        SocketPeer writer = connect().sendPages(mib * MIB, 1);
        run(100);

        assertThat(writer.received()).startsWith(expected);
        assertThat(use.countedBytes()).isBetween(use.maxBytes() - 2 * MIB, use.maxBytes());
        assertThat(other.send("SET small v")).isEqualTo("+OK");
    }

    @Test
    void a_cache_that_is_full_of_padded_values_evicts_keys_for_a_large_write() {
        fillCache("allkeys-lru", 70_000);

        SocketPeer writer = connect().sendPages(15 * MIB, 1);
        run(100);

        assertThat(writer.received()).isEqualTo("+OK\r\n");
    }

    @Test
    void a_full_cache_evicts_keys_while_a_large_transaction_is_queued() {
        fillCache("allkeys-lru", 4000);
        node.core.memoryLimits().use().spill(new CountingMemory()::store); // the backlog keeps the changes

        SocketPeer writer = connect().send("MULTI").sendPages(20_000, 1000).send("EXEC");
        run(200);

        assertThat(writer.received()).endsWith("*1000\r\n" + "+OK\r\n".repeat(1000));
    }

    @ParameterizedTest
    @CsvSource({"PUBLISH, 15, on", "NOSUCH, 15, on", "SET, 15, -set", "SADD, 55, on"})
    void a_large_argument_that_cannot_be_stored_evicts_no_key(String command, int mib, String rule) {
        fillCache("allkeys-lru", 4000);
        String keys = other.send("DBSIZE");
        other.send("ACL SETUSER default " + rule);

        SocketPeer client = connect().send(command, "k", "x".repeat(mib * MIB));
        run();

        assertThat(client.received()).isNotEmpty();
        assertThat(other.send("DBSIZE")).isEqualTo(keys);
    }

    @Test
    void a_large_write_for_which_nothing_can_be_evicted_lets_the_event_loop_sleep_while_it_waits_for_a_replica() {
        fillCache("volatile-lru", 4000);
        node.core.writePath().backPressure().limitLarge(0);

        connect().sendPages(15 * MIB, 1);
        run(35);

        assertThat(node.scheduler.maySleepNanos()).isPositive();
    }

    @Test
    void a_full_cache_evicts_keys_before_an_upload_that_would_leave_little_more_than_the_margin() {
        MemoryUse use = fillCache("allkeys-lru", 4000);
        node.leaveFree(use.freeBytes() - use.spareBytes() + 2 * MIB);
        String keys = other.send("DBSIZE");

        SocketPeer writer = connect().sendPages(3 * MIB, 1);
        writer.unsent.writerIndex(MIB);
        run(100);

        assertThat(other.send("DBSIZE")).isNotEqualTo(keys);
        assertThat(memory.detachedBytes()).isGreaterThanOrEqualTo(3 * MIB);
    }

    private MemoryUse fillCache(String policy, int valueBytes) {
        finish();
        other.send("CONFIG SET maxmemory-policy " + policy);
        MemoryUse use = node.core.memoryLimits().use();
        String value = "v".repeat(valueBytes);
        for (int i = 0; !use.isOverLimitWith(MIB); i++) {
            other.send("SET", "k" + i, value);
        }
        return use;
    }
}
