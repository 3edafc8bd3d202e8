package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.persistence.aof.CommandWriter;
import io.redisreplicaset.datanode.resp.Request;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The memory budget leaves space for one copy of the largest element on the heap, so nothing may need a second.
final class LargeElementTest {
    private static final int BYTES = 8 << 20;
    private static final String LARGE = "01234567".repeat(BYTES / 8);

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    static Stream<String> writes() {
        return Stream.of(
                "RPUSH k a LARGE b",
                "LPUSH k a LARGE b",
                "SADD k LARGE",
                "ZADD k 1 LARGE",
                "HSET k f LARGE",
                "HSET k LARGE v",
                "XADD k * a 1 f LARGE b 2",
                "XADD k IDMPAUTO producer * f LARGE",
                "XADD k MAXLEN ~ 5 * LARGE v");
    }

    private static String[] words(String line) {
        return line.replace("LARGE", LARGE).split(" ", -1);
    }

    private long allocatedBy(Request request) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        node.engine.beginBurst(client.client());
        long before = threads.getCurrentThreadAllocatedBytes();
        node.engine.run(client.client(), request);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        node.engine.endBurst(client.client());
        assertThat(client.received()).isNotEmpty().doesNotStartWith("-");
        return allocated;
    }

    @ParameterizedTest
    @MethodSource("writes")
    void storing_and_replicating_an_element_copies_it_only_off_the_heap(String write) {
        assertThat(allocatedBy(Request.of(words(write)))).isLessThan(BYTES / 2);
        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @ParameterizedTest
    @MethodSource("writes")
    void loading_an_element_copies_it_to_the_heap_once(String write) {
        client.send(words(write));
        String digest = node.digest();
        node.engine.beginBurst(client.client());
        node.engine.run(client.client(), Request.of("DUMP", "k"));
        node.engine.endBurst(client.client());
        String reply = client.receivedBytes();
        String payload = reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
        client.send("DEL k");
        Request restore = Request.of(Stream.of("RESTORE", "k", "0", payload)
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new));

        assertThat(allocatedBy(restore)).isLessThan(BYTES / 2 * 3);
        assertThat(node.digest()).isEqualTo(digest);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void an_element_is_rewritten_as_a_command_in_pieces(String write) {
        client.send(words(write));
        CommandWriter writer = new CommandWriter();
        writer.entry(Objects.requireNonNull(
                node.core.dataset().keyspace().database(0).find(new byte[] {'k'})));

        StringBuilder written = new StringBuilder();
        while (writer.hasRest()) {
            writer.writeRest(1000);
            assertThat(writer.size()).isLessThan(100_000);
            written.append(new String(writer.buffer(), 0, writer.size(), StandardCharsets.ISO_8859_1));
            writer.drained();
        }

        assertThat(written.indexOf("\r\n$" + BYTES + "\r\n" + LARGE + "\r\n")).isPositive();
    }

    @Test
    void a_stored_member_is_hashed_without_a_copy() {
        client.send(words("ZADD k 1 LARGE 2 oddLARGE 3 small"));

        assertThat(allocatedBy(Request.of(words("ZREMRANGEBYRANK k 0 1")))).isLessThan(BYTES / 2);
        assertThat(client.send("ZCARD k")).isEqualTo(":1");
    }

    @Test
    void stream_entries_with_large_field_names_keep_their_own_names() {
        String name = "n".repeat(70_000);
        client.send("CONFIG SET stream-node-max-bytes 0");
        client.sendPipeline("XADD k 1-1 a" + name + " 1", "XADD k 1-2 a" + name + " 2", "XADD k 1-3 b" + name + " 3");

        assertThat(client.send("XREVRANGE k + -").replace(name, "").replace("\"", ""))
                .isEqualTo("[[1-3, [b, 3]], [1-2, [a, 2]], [1-1, [a, 1]]]");
    }

    @Test
    void the_ttl_of_a_large_field_changes_without_a_copy() {
        client.send(words("HSET k f LARGE g 1"));
        node.leaveFree(BYTES / 2);

        assertThat(allocatedBy(Request.of(words("HEXPIRE k 100 FIELDS 1 f")))).isLessThan(BYTES / 2);
        assertThat(client.send("HPERSIST k FIELDS 1 f")).isEqualTo("[:1]");
        assertThat(client.send("HTTL k FIELDS 1 f")).isEqualTo("[:-1]");
        client.sendPipeline("HEXPIRE k 100 FIELDS 2 f g", "HEXPIRE k 1 FIELDS 1 f");
        node.advanceTime(2000);
        assertThat(client.send("HKEYS k")).isEqualTo("[\"g\"]");
    }

    @Test
    void a_transaction_whose_element_could_not_be_read_again_is_refused_before_its_first_write() {
        long limit = 258 << 20;
        long load = BYTES / 4 * 7;
        node.core.memoryLimits().use().budget(new MemoryBudget(limit, true, limit, load, load, load, load));
        client.sendPipeline("SET small 1", "MULTI", "DEL small", "HSET k f " + LARGE);

        assertThat(client.send("EXEC")).startsWith("-EXECABORT").contains("memory limit");
        assertThat(client.send("EXISTS small")).isEqualTo(":1");
    }
}
