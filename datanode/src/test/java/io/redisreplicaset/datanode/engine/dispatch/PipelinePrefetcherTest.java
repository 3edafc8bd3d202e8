package io.redisreplicaset.datanode.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.resp.RequestBatch;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PipelinePrefetcherTest {
    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();
    private final RespWriter requests = new RespWriter();

    private int prefetchFrom(int from) {
        RequestBatch batch = new RequestBatch();
        assertThat(batch.parse(requests.buffer(), from, requests.length())).isTrue();
        return batch.end(node.engine.prefetcher().prefetch(client.client(), batch, 0) - 1);
    }

    @Test
    void prefetches_in_batches_up_to_the_first_incomplete_request() {
        client.send("DEBUG POPULATE 20000");
        for (int i = 0; i < 50; i++) {
            requests.request(Ascii.bytes("GET"), Ascii.bytes("key:" + (10_000 + i * 400)));
        }
        int whole = requests.length();
        requests.raw(Ascii.bytes("*2\r\n$3\r\nGE"));

        int first = prefetchFrom(0);
        assertThat(first).isEqualTo(whole / 50 * 32);
        assertThat(prefetchFrom(first)).isEqualTo(whole);
    }

    /// Returns the allocations prefetched last for LLEN on three lists, in a database with `keys` other keys.
    private int[] fetchedAmong(int keys) {
        client.send("DEBUG POPULATE " + keys);
        CheckedMemory memory = (CheckedMemory) node.core.dataset().keyspace().memory();
        memory.prefetch(new int[0], 0, 0);
        for (int i = 0; i < 3; i++) {
            client.send("RPUSH list" + i + " element");
            requests.request(Ascii.bytes("LLEN"), Ascii.bytes("list" + i));
        }
        assertThat(prefetchFrom(0)).isEqualTo(requests.length());
        return memory.lastPrefetched();
    }

    @Test
    void prefetches_the_values_of_pipelined_keys() {
        assertThat(fetchedAmong(20_000)).hasSize(3).doesNotHaveDuplicates();
    }

    @Test
    void prefetches_nothing_when_the_data_fits_in_the_cpu_cache() {
        assertThat(fetchedAmong(100)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXISTS a b c", "MSET a d b d c d", "EVAL d 3 a b c d", "XREAD STREAMS a b c d d d"})
    void prefetches_keys_at_any_argument_position(String command) {
        client.send("DEBUG POPULATE 20000");
        List.of("a", "b", "c", "d").forEach(key -> client.send("RPUSH " + key + " element"));
        request(command);

        prefetchFrom(0);

        assertThat(((CheckedMemory) node.core.dataset().keyspace().memory()).lastPrefetched())
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "SADD large %s, SISMEMBER large %s",
        "HSET large %s value, HGET large %s",
        "HSETEX large EX 100 FIELDS 1 %s value, HINCRBY large %s 1",
        "ZADD large 1 %s, ZADD large GT CH 2 %s"
    })
    void prefetches_the_requested_elements_of_a_large_collection(String filling, String asking) {
        client.send("SETRANGE much 1000000 x");
        for (int i = 0; i < 600; i++) {
            client.send(filling.formatted("element" + i));
        }
        for (int i = 0; i < 3; i++) {
            request(asking.formatted("element" + i));
        }

        prefetchFrom(0);

        assertThat(((CheckedMemory) node.core.dataset().keyspace().memory()).lastPrefetched())
                .hasSize(3)
                .doesNotHaveDuplicates()
                .doesNotContain(0);
    }

    private void request(String command) {
        requests.request(Stream.of(command.split(" ")).map(Ascii::bytes).toArray(byte[][]::new));
    }
}
