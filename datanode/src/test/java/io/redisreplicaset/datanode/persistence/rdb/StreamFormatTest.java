package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.keyspace.DatasetDigest;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.CheckedMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.StreamRestorer;
import io.redisreplicaset.datanode.value.StreamValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Round-trips streams from an RDB file written by redis-server 7.0.15.
final class StreamFormatTest {
    private final Memory memory = CheckedMemory.reserve();
    private final Keyspace keyspace = new Keyspace(memory, new KeyHash(1, 2), new SplittableRandom(1), 1);

    @AfterEach
    void close() {
        memory.close();
    }

    /// Loads streams into the keyspace and fails on any other type.
    private final class Streams implements RdbVisitor {
        @Override
        public void string(int database, RdbString key, RdbString value, long expireAtMillis) {
            throw new AssertionError(key.text());
        }

        @Override
        public Parts longString(int database, RdbString key, int length, long expireAtMillis) {
            throw new AssertionError(key.text());
        }

        @Override
        public Elements elements(int database, RdbString key, Kind kind, long expireAtMillis) {
            throw new AssertionError(key.text());
        }

        @Override
        public Stream stream(int database, RdbString key, long expireAtMillis) {
            return new Filling(new StreamRestorer(keyspace.values()), key);
        }
    }

    private final class Filling implements RdbVisitor.Stream {
        private final StreamRestorer filler;
        private final RdbString key;

        Filling(StreamRestorer filler, RdbString key) {
            this.filler = filler;
            this.key = key;
        }

        @Override
        public void node(StreamId base, byte[] listpack) {
            assertThat(filler.node(base, listpack)).isTrue();
        }

        @Override
        public void metadata(long length, StreamId last, StreamId highestDeleted, long added) {
            assertThat(filler.metadata(last, highestDeleted, added)).isTrue();
        }

        @Override
        public void group(byte[] name, StreamId last, boolean isCounted, long read) {
            assertThat(filler.group(name, last, isCounted, read)).isTrue();
        }

        @Override
        public void pending(StreamId id, long deliveredMillis, long deliveries) {
            assertThat(filler.pending(id, deliveredMillis, deliveries)).isTrue();
        }

        @Override
        public void consumer(byte[] name, long seenMillis, long activeMillis) {
            assertThat(filler.consumer(name, seenMillis, activeMillis)).isTrue();
        }

        @Override
        public void owns(StreamId id) {
            assertThat(filler.assignPending(id)).isTrue();
        }

        @Override
        public void end() {
            assertThat(filler.end()).isTrue();
            keyspace.database(0).put(key.array(), key.offset(), key.length(), filler.stream(), StoredKey.NO_EXPIRY);
            keyspace.endCommand();
        }
    }

    private void read(byte[] file, int pieceBytes) throws RdbFormatException {
        RdbReader reader = new RdbReader(new Streams(), true);
        for (int at = 0; at < file.length; at += pieceBytes) {
            reader.readAll(file, at, Math.min(pieceBytes, file.length - at));
        }
        reader.endOfBytes();
    }

    private byte[] written(String name) {
        RdbWriter writer = new RdbWriter(false, false);
        writer.database(0, 1, 0);
        writer.drained();
        writer.entry(Objects.requireNonNull(keyspace.database(0).find(ascii(name))));
        while (writer.hasRest()) {
            writer.writeRest(1);
        }
        return Arrays.copyOf(writer.buffer(), writer.size());
    }

    @Test
    void redis_streams_round_trip_byte_for_byte() throws RdbFormatException {
        byte[] file = ReadSnapshot.file("streams.rdb");
        read(file, file.length);

        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo("54aa5a9c69ddf517631f227a2b62cbae4225f1ab");
        for (String name : List.of("s", "empty", "last")) {
            assertThat(new String(file, StandardCharsets.ISO_8859_1))
                    .as(name)
                    .contains(new String(written(name), StandardCharsets.ISO_8859_1));
        }
    }

    @Test
    void reads_streams_that_come_in_small_pieces() throws RdbFormatException {
        read(ReadSnapshot.file("streams.rdb"), 7);

        assertThat(DatasetDigest.ofAll(keyspace.reader())).isEqualTo("54aa5a9c69ddf517631f227a2b62cbae4225f1ab");
    }

    /// Builds an RDB file with a stream of the given RDB type. Its only entry is pending for a consumer.
    private byte[] ofType(int type) {
        StreamValue stream = StreamValue.create(keyspace.values());
        stream.add(new StreamId(7, 1), ascii("ab"), new int[] {0, 1, 1, 1});
        RdbOutput out = new RdbOutput(false);
        out.raw(ascii("REDIS0011"), 0, 9);
        out.oneByte(type);
        out.string(ascii("k"), 0, 1);
        out.length(1);
        out.string(new byte[] {0, 0, 0, 0, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0, 0, 1}, 0, 16);
        byte[] node = stream.reader().nodes().next().storedListpack().bytes();
        out.string(node, 0, node.length);
        numbers(out, 1, 7, 1); // entries, last id
        if (type != 15) {
            numbers(out, 7, 1, 0, 0, 1); // first id, highest deleted id, entries added
        }
        out.length(1);
        out.string(ascii("g"), 0, 1);
        numbers(out, 7, 1);
        if (type != 15) {
            out.length(1); // entries read
        }
        out.length(1);
        out.fixed8(Long.reverseBytes(7));
        out.fixed8(Long.reverseBytes(1));
        out.fixed8(1234);
        numbers(out, 3, 1); // deliveries, consumers
        out.string(ascii("c"), 0, 1);
        out.fixed8(5678);
        if (type == 21) {
            out.fixed8(5555); // the consumer's active time
        }
        out.length(1);
        out.fixed8(Long.reverseBytes(7));
        out.fixed8(Long.reverseBytes(1));
        out.oneByte(RdbOpcode.END);
        out.fixed8(0);
        return Arrays.copyOf(out.buffer(), out.size());
    }

    private static void numbers(RdbOutput out, long... numbers) {
        for (long number : numbers) {
            out.length(number);
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 19, 21})
    void reads_every_rdb_stream_format_version(int type) throws RdbFormatException {
        read(ofType(type), 1000);

        StreamReader stream = Objects.requireNonNull(keyspace.database(0).find(ascii("k"))).stream();
        assertThat(stream.length()).isEqualTo(1);
        assertThat(stream.added()).isEqualTo(1);
        assertThat(stream.firstId()).isEqualTo(stream.lastId()).isEqualTo(new StreamId(7, 1));
        GroupReader group = stream.groups().next();
        assertThat(group.read()).isEqualTo(1);
        PendingEntry pending = group.pending().next();
        assertThat(pending.deliveredMillis()).isEqualTo(1234);
        assertThat(pending.deliveries()).isEqualTo(3);
        assertThat(pending.consumer().name()).isEqualTo(ascii("c"));
        assertThat(pending.consumer().seenMillis()).isEqualTo(5678);
        assertThat(pending.consumer().activeMillis()).isEqualTo(type == 21 ? 5555 : 5678);
    }
}
