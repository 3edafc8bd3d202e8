package io.redisreplicaset.datanode.type.bloom;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.text.QuotedWords;
import io.redisreplicaset.datanode.type.RecordedSnapshots;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Covers what `transcripts/bloom.txt` and `DataTypeContractTest` do not: Redis's snapshot, limits and replication.
final class BloomFilterTest {
    private final CheckedMemory memory = CheckedMemory.reserve();
    private final EngineUnderTest node = EngineUnderTest.on(memory, "enable-debug-command yes");
    private final ClientUnderTest client = node.client();

    private static String items(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).collect(Collectors.joining(" "));
    }

    private String loadChunk(String key, String iterator, byte[] data) {
        return client.send(
                "BF.LOADCHUNK".getBytes(US_ASCII), key.getBytes(US_ASCII), iterator.getBytes(US_ASCII), data);
    }

    private static byte[] dataOf(String chunk) {
        byte[] quoted = chunk.substring(chunk.indexOf('"'), chunk.length() - 1).getBytes(ISO_8859_1);
        return QuotedWords.split(quoted, 0, quoted.length).getFirst();
    }

    @Test
    void a_snapshot_of_redis_loads_with_the_same_false_positives_and_equals_filters_built_here() throws IOException {
        RecordedSnapshots.load(node, "/rdb/redis-8.8-bloom.rdb");
        client.send("BF.RESERVE grown-here 0.01 100");
        client.send("BF.MADD grown-here " + items("item:", 500));
        client.send("BF.INSERT fixed-here ERROR 0.001 CAPACITY 1000 NONSCALING ITEMS a b c");
        client.send("BF.RESERVE empty-here 0.01 100");

        assertThat(client.send("BF.MEXISTS grown " + items("item:", 500))).doesNotContain(":0");
        assertThat(client.send("BF.INFO grown FILTERS")).isEqualTo("[:3]");
        assertThat(IntStream.range(0, 1000)
                        .filter(i -> client.send("BF.EXISTS grown other:" + i).equals(":1")))
                .containsExactly(134, 266, 313, 351, 352, 490, 703, 821, 838, 947, 982);
        for (String key : List.of("grown", "fixed", "empty")) {
            assertThat(client.send("DUMP " + key + "-here")).as(key).isEqualTo(client.send("DUMP " + key));
        }
    }

    @Test
    void a_filter_of_several_chunks_is_copied_by_scandump_and_loadchunk() {
        client.send("BF.RESERVE f 0.01 900000");
        client.send("BF.MADD f " + items("item", 300));

        int chunks = 0;
        for (String chunk = client.send("BF.SCANDUMP f 0"); !chunk.startsWith("[:0,"); chunks++) {
            String iterator = chunk.substring(2, chunk.indexOf(','));
            assertThat(loadChunk("copy", iterator, dataOf(chunk))).isEqualTo("+OK");
            chunk = client.send("BF.SCANDUMP f " + iterator);
        }

        assertThat(chunks).isEqualTo(3);
        assertThat(client.send("DEBUG DIGEST-VALUE copy")).isEqualTo(client.send("DEBUG DIGEST-VALUE f"));
    }

    @Test
    void a_replica_creates_the_masters_filters_whatever_its_own_directives() {
        EngineUnderTest replica =
                new EngineUnderTest("bf-error-rate 0.2", "bf-initial-size 3", "bf-expansion-factor 0");
        client.send("BF.ADD a x");
        client.send("BF.RESERVE b 0.01 2 EXPANSION 2");
        client.send("BF.INSERT c CAPACITY 1 ITEMS x y z");
        client.send("BF.MADD b x y z");

        node.replicateTo(replica);

        assertThat(replica.digest()).isEqualTo(node.digest());
    }

    @Test
    void a_creation_is_replicated_as_its_header_and_an_addition_only_if_it_changes_the_filter() {
        client.send("BF.INSERT f CAPACITY 1 NONSCALING ITEMS a");
        List<String> creation = node.takePropagated().stream()
                .filter(line -> !line.startsWith("SELECT"))
                .toList();
        client.send("BF.ADD f a");
        client.send("BF.MADD f b");

        assertThat(creation).hasSize(4).startsWith("MULTI").endsWith("BF.MADD f a", "EXEC");
        assertThat(creation.get(1)).startsWith("BF.LOADCHUNK f 1 ");
        assertThat(node.takePropagated()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "8, 0, no sub-filter",
        "11, 127, billions of sub-filters",
        "12, 1, 32-bit hashes",
        "12, 21, an unknown option",
        "0, 9, a wrong total",
        "27, 1, bytes that do not match the bits",
        "28, 65, bits that fill no whole bytes",
        "43, 1, more items than the capacity",
        "51, 127, an error rate above 1",
        "63, 127, billions of hashes",
        "60, 9, hashes that do not match the bits per item",
        "71, 127, a capacity that overflows",
        "72, 6, an exponent"
    })
    void a_forged_header_is_refused(int at, byte value, String fault) {
        client.send("BF.ADD f a");
        byte[] header = dataOf(client.send("BF.SCANDUMP f 0"));
        header[at] = value;

        assertThat(loadChunk("forged", "1", header)).as(fault).isEqualTo("-ERR received bad data");
    }

    @Test
    void a_filter_that_cannot_fit_is_refused_before_it_takes_any_memory() {
        Shape huge = Shape.of(1L << 30, 0.01).orElseThrow();
        byte[] header = new FilterHeader(true, 2, List.of(new FilterHeader.SubFilter(huge, 0))).toBytes();

        assertThat(client.send("BF.RESERVE f 1e-300 1073741824")).startsWith("-ERR a sub-filter may have at most");
        assertThat(client.send("BF.RESERVE f 0.01 1073741824")).startsWith("-OOM the Bloom filter needs 1480");
        assertThat(loadChunk("f", "1", header)).startsWith("-OOM the Bloom filter needs");
        assertThat(memory.residentBytes()).isLessThan(1 << 20);
    }

    @Test
    void maxmemory_limits_the_filters_of_clients_but_not_those_of_a_master() {
        client.send("CONFIG SET maxmemory 4mb");

        assertThat(client.send("BF.RESERVE a 0.01 2000000")).isEqualTo("+OK");
        assertThat(client.send("BF.RESERVE b 0.01 2000000")).endsWith("would exceed 'maxmemory'");
        node.fromUpstream("BF.RESERVE", "b", "0.01", "2000000");
        assertThat(client.send("EXISTS b")).isEqualTo(":1");
    }

    @Test
    void no_item_is_added_if_the_growth_for_the_last_one_is_refused() {
        client.send("CONFIG SET maxmemory 4mb");
        client.send("BF.RESERVE f 0.000001 100 EXPANSION 32768");
        String digest = node.digest();
        node.takePropagated();

        assertThat(client.send("BF.MADD f " + items("item", 101))).startsWith("-OOM");

        assertThat(node.digest()).isEqualTo(digest);
        assertThat(node.takePropagated()).isEmpty();
        assertThat(client.send("BF.MADD f " + items("item", 100)))
                .doesNotContain(":0")
                .startsWith("[:1");
        assertThat(client.send("BF.MADD f " + items("item", 100)))
                .doesNotContain(":1")
                .startsWith("[:0");
    }

    @Test
    void an_addition_waits_if_the_snapshot_has_no_memory_for_a_block_per_hash() {
        client.send("BF.RESERVE large 0.01 14000000");
        client.send("BF.RESERVE small 0.01 10000");
        node.leaveFree(14 << 20);
        memory.beginSnapshot(50 << 20);
        node.core.memoryLimits().writeThrottle().snapshotBegan(node.clock.nanos());

        assertThat(client.send("BF.MADD small " + items("item", 500))).startsWith("[:1");
        assertThat(client.send("BF.ADD large a")).isEqualTo(":1");
        assertThat(client.send("BF.MADD large " + items("item", 500))).isEmpty();
        assertThat(memory.hasSnapshot()).isTrue();

        memory.endSnapshot();
        node.advanceTime(1);
        assertThat(client.received()).startsWith("[:1");
    }

    @Test
    void a_full_cache_evicts_keys_before_it_creates_or_grows_a_large_filter() {
        node.core.memoryLimits().use().budget(MemoryBudget.ofStore(100 << 20));
        client.send("CONFIG SET maxmemory-policy volatile-lru");
        client.send("BF.RESERVE grown 0.0001 300 EXPANSION 32768");
        client.send("BF.MADD grown " + items("item", 300));

        for (String write : List.of("BF.RESERVE new 0.01 20000000", "BF.ADD grown more")) {
            for (int i = 0; i < 3000; i++) {
                client.send("SET", "page" + i, "v".repeat(32_000), "EX", "1000");
            }
            String reply = client.send(write);
            for (int i = 0; i < 1000 && reply.isEmpty(); i++) {
                node.advanceTime(1);
                reply = client.received();
            }
            assertThat(reply).as(write).isIn("+OK", ":1");
        }
    }

    @Test
    void a_command_that_would_set_bits_for_too_long_is_refused() {
        client.send("BF.RESERVE f 1e-300 1 EXPANSION 1");

        assertThat(client.send("BF.MADD f " + items("", 250_000))).startsWith("-ERR one command may add at most");
        assertThat(client.send("BF.CARD f")).isEqualTo(":0");
    }
}
