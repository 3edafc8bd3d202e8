package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.redisreplicaset.datanode.resp.Request;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Limits the heap allocation of hot commands. The heap is small, so allocation makes garbage collection frequent.
final class HeapAllocationTest {
    private static final int RUNS = 20_000;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private long allocatedBy(Request... requests) {
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < RUNS; i++) {
            if (i % 100 == 0) {
                node.engine.beginBurst(client.client());
            }
            node.engine.run(client.client(), requests[i % requests.length]);
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET key", "SET key another-value", "GET none", "INCR number", "STRLEN key", "EXISTS key"})
    void common_string_commands_allocate_almost_no_heap(String command) {
        client.send("SET key value");
        client.send("SET number 1000000");
        Request request = Request.of(command.split(" ", -1));
        allocatedBy(request);

        assertThat(allocatedBy(request) / RUNS).isLessThan(16);
    }

    /// Commands on non-string types allocate views of the value. Each limit is 25% above the measured allocation.
    /// Two commands alternate if repeating one would be a no-op.
    @ParameterizedTest
    @CsvSource({
        "260, LPUSH list element; RPOP list",
        "160, HSET hash field one; HSET hash field two",
        "140, HGET hash field",
        "100, SADD set member",
        "130, SADD set other; SREM set other",
        "220, ZADD zset 1 member; ZADD zset 2 member",
        "640, XADD stream * field value"
    })
    void common_collection_commands_allocate_a_bounded_amount_of_heap(long maxBytes, String commands) {
        client.sendPipeline("LPUSH list first", "HSET hash field value", "SADD set member", "ZADD zset 0 first");
        Request[] requests = Stream.of(commands.split("; ", -1))
                .map(command -> Request.of(command.split(" ", -1)))
                .toArray(Request[]::new);
        allocatedBy(requests);

        assertThat(allocatedBy(requests) / RUNS).isLessThanOrEqualTo(maxBytes);
    }

    @Test
    void lrange_does_not_allocate_per_element() {
        client.send("RPUSH list" + " element".repeat(100));
        Request request = Request.of("LRANGE", "list", "0", "-1");
        allocatedBy(request);

        assertThat(allocatedBy(request) / RUNS).isLessThan(800);
    }
}
