package io.redisreplicaset.datanode.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.SnapshotFraming.OfLength;
import io.redisreplicaset.datanode.replication.SnapshotFraming.UntilMark;
import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

final class SnapshotReaderTest {
    private static final String MARK = "0123456789abcdef0123456789abcdef01234567";

    private final ByteArrayOutputStream taken = new ByteArrayOutputStream();

    private int feed(SnapshotReader reader, byte[] bytes, int from, int to) {
        return reader.take(bytes, from, to, taken::write);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void consumes_only_the_declared_snapshot_length() {
        SnapshotReader reader = new SnapshotReader(new OfLength(5));

        assertThat(feed(reader, ascii("abc"), 0, 3)).isEqualTo(3);
        assertThat(reader.isComplete()).isFalse();
        assertThat(feed(reader, ascii("de*1"), 0, 4)).isEqualTo(2);

        assertThat(reader.isComplete()).isTrue();
        assertThat(taken.toString(StandardCharsets.ISO_8859_1)).isEqualTo("abcde");
    }

    @Test
    void a_zero_length_snapshot_is_complete_immediately() {
        assertThat(new SnapshotReader(new OfLength(0)).isComplete()).isTrue();
    }

    @Test
    void detects_an_eof_mark_split_at_any_byte() {
        byte[] all = ascii("snapshot" + MARK);
        for (int cut = 0; cut <= all.length; cut++) {
            taken.reset();
            SnapshotReader reader = new SnapshotReader(new UntilMark(MARK));
            feed(reader, all, 0, cut);
            assertThat(reader.isComplete()).as("cut at %d", cut).isEqualTo(cut == all.length);
            feed(reader, all, cut, all.length);
            assertThat(reader.isComplete()).as("cut at %d", cut).isTrue();
            assertThat(taken.toString(StandardCharsets.ISO_8859_1)).isEqualTo("snapshot");
        }
    }

    @Test
    void a_partial_match_of_the_eof_mark_is_treated_as_data() {
        String data = MARK.substring(0, 39) + "x" + MARK.substring(0, 20) + MARK.substring(0, 39);
        SnapshotReader reader = new SnapshotReader(new UntilMark(MARK));
        for (byte each : ascii(data + MARK)) {
            feed(reader, new byte[] {each}, 0, 1);
        }
        assertThat(reader.isComplete()).isTrue();
        assertThat(taken.toString(StandardCharsets.ISO_8859_1)).isEqualTo(data);
    }

    @RepeatedTest(200)
    void output_is_independent_of_chunk_boundaries() {
        long seed = TestSeed.next();
        SplittableRandom random = new SplittableRandom(seed);
        byte[] data = new byte[random.nextInt(500)];
        random.nextBytes(data);
        boolean isCounted = random.nextBoolean();
        SnapshotFraming framing = isCounted ? new OfLength(data.length) : new UntilMark(MARK);
        byte[] sent = isCounted ? data : concat(data, ascii(MARK));
        SnapshotReader reader = new SnapshotReader(framing);
        int at = 0;
        while (at < sent.length) {
            int to = Math.min(sent.length, at + 1 + random.nextInt(90));
            assertThat(reader.isComplete()).as("seed %d", seed).isFalse();
            at += feed(reader, sent, at, to);
        }
        assertThat(reader.isComplete()).as("seed %d", seed).isTrue();
        assertThat(taken.toByteArray()).as("seed %d", seed).isEqualTo(data);
    }

    private static byte[] concat(byte[] a, byte[] b) {
        byte[] both = Arrays.copyOf(a, a.length + b.length);
        System.arraycopy(b, 0, both, a.length, b.length);
        return both;
    }

    @Test
    void parses_length_and_eof_headers_and_rejects_others() {
        assertThat(SnapshotFraming.parse("$123")).contains(new OfLength(123));
        assertThat(SnapshotFraming.parse("$EOF:" + MARK)).contains(new UntilMark(MARK));
        for (String bad : new String[] {"", "$", "$-1", "$x", "123", "$EOF:", "$EOF:short", "$EOF:" + MARK + "x"}) {
            assertThat(SnapshotFraming.parse(bad)).as(bad).isEmpty();
        }
        assertThatThrownBy(() -> new UntilMark("short")).hasMessage("end mark: expected 40 bytes, got 5: 'short'");
        assertThatThrownBy(() -> new OfLength(-1)).hasMessage("snapshot length: expected 0 or more, got -1");
    }
}
