package io.redisreplicaset.operator.archiver;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.testing.TestSeed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SegmentWriterTest {
    private static final String A = "a".repeat(40);
    private static final String B = "b".repeat(40);
    private static final String SET_ID = "set";
    private static final long IN_DOUBT = 777;
    private static final String WRITE = command("SET", "k", "v");

    private final List<Spool.Entry> finished = new ArrayList<>();
    private SegmentWriter writer;

    @BeforeEach
    void begin(@TempDir Path directory) throws IOException {
        writer = new SegmentWriter(
                new Spool(directory, new AtomicLong()), Optional.empty(), new SegmentWriter.Listener() {
                    @Override
                    public OptionalLong label(CommandScanner.Kind kind, long masterMillis) {
                        return masterMillis == IN_DOUBT ? OptionalLong.empty() : OptionalLong.of(masterMillis);
                    }

                    @Override
                    public long presentMillis() {
                        return 1;
                    }

                    @Override
                    public void changed() {}

                    @Override
                    public long cutMillisAt(StreamPosition position) {
                        return 0;
                    }

                    @Override
                    public boolean marked(StreamPosition position, long millis) {
                        return false;
                    }

                    @Override
                    public void finished(Spool.Entry entry) {
                        finished.add(entry);
                    }
                });
        writer.begin(new StreamPosition(A, 0), true);
    }

    @Test
    void a_broken_connection_keeps_the_bytes_up_to_the_last_mark() throws IOException {
        read(notice(1_000), WRITE, notice(1_100), WRITE);

        assertThat(content()).isEqualTo(WRITE + "#1100\r\n");
        assertThat(writer.position()).contains(new StreamPosition(A, WRITE.length()));
    }

    @Test
    void no_mark_splits_a_transaction_and_its_flush_lies_before_it() throws IOException {
        String transaction = command("MULTI") + WRITE + command("flushdb") + command("EXEC");

        read(
                notice(1_000),
                WRITE,
                command("MULTI"),
                WRITE,
                notice(1_050),
                command("flushdb"),
                command("EXEC"),
                notice(1_100));

        assertThat(content()).isEqualTo(WRITE + transaction + "#1100\r\n");
        assertThat(finished.getFirst().flushes())
                .containsExactly(new Flush(1_000, new StreamPosition(A, WRITE.length()), "FLUSHDB"));
    }

    @Test
    void writes_that_are_read_late_get_the_times_of_their_records() throws IOException {
        read(record(1_010, SET_ID), WRITE, record(60_020, SET_ID), WRITE, notice(90_000));

        assertThat(content())
                .isEqualTo(record(1_010, SET_ID) + WRITE + "#1100\r\n" + record(60_020, SET_ID) + WRITE + "#60100\r\n");
        assertThat(finished.getFirst().segment().times()).contains(new Window(1_010, 90_000));
    }

    @Test
    void a_restore_has_no_later_write_and_lacks_at_most_a_second_even_if_the_master_stalls(@TempDir Path directory)
            throws IOException {
        List<Long> writeMillis = List.of(1_010L, 1_150L, 1_999L, 2_000L, 7_050L, 7_400L, 60_020L);
        String writes = writeMillis.stream()
                .map(millis -> record(millis, SET_ID) + WRITE)
                .collect(Collectors.joining());
        read(notice(1_000), writes, notice(90_000));

        for (int i = 0; i < writeMillis.size(); i++) {
            assertThat(restoredWrites(directory, writeMillis.get(i) - 1)).isLessThanOrEqualTo(i);
            assertThat(restoredWrites(directory, writeMillis.get(i) + 1_000)).isGreaterThan(i);
        }
    }

    private long restoredWrites(Path directory, long targetMillis) throws IOException {
        Path aof = directory.resolve(targetMillis + ".aof");
        Segment segment = finished.getFirst().segment();
        try (AofAssembler assembler = new AofAssembler(aof, new StreamPosition(A, 0), 0)) {
            assembler.append(
                    segment,
                    new ByteArrayInputStream(content().getBytes(US_ASCII)),
                    segment.lastOffset(),
                    Optional.of(targetMillis));
            assembler.finish();
        }
        return Files.readAllLines(aof).stream().filter("SET"::equals).count();
    }

    @Test
    void writes_of_an_unknown_time_lie_outside_the_windows() throws IOException {
        read(notice(1_000), record(5_000, "source"), WRITE, notice(9_000), notice(9_100));

        assertThat(finished.stream().map(entry -> entry.segment().times().orElseThrow()))
                .containsExactly(new Window(1_000, 1_000), new Window(9_000, 9_100));
    }

    @Test
    void reading_from_a_backlog_ends_at_the_wanted_offset_also_without_any_mark() throws IOException {
        CommandScanner scanner =
                new CommandScanner(new ByteArrayInputStream(WRITE.repeat(3).getBytes(US_ASCII)));
        while (!writer.tryToEndAfter(WRITE.length() + 1)) {
            writer.take(scanner.next(), scanner, SET_ID);
        }
        writer.end();

        assertThat(content()).isEqualTo(WRITE + WRITE);
    }

    @Test
    void a_clock_that_is_set_back_begins_a_new_segment() throws IOException {
        read(notice(9_000), WRITE, notice(9_100), notice(5_000), WRITE, notice(5_100));

        assertThat(finished.stream().map(entry -> entry.segment().times().orElseThrow()))
                .containsExactly(new Window(9_000, 9_100), new Window(5_000, 5_100));
    }

    @Test
    void a_clock_in_doubt_ends_the_window_even_of_an_idle_set() throws IOException {
        read(notice(1_000), notice(1_100), notice(IN_DOUBT), notice(IN_DOUBT), notice(5_000), notice(5_100));

        assertThat(finished.stream().map(entry -> entry.segment().times().orElseThrow()))
                .containsExactly(new Window(1_000, 1_100), new Window(5_000, 5_100));
    }

    @Test
    void the_first_segment_of_a_new_master_names_the_stream_that_it_continues() throws IOException {
        read(notice(1_000), WRITE, notice(1_100));
        writer.begin(new StreamPosition(B, WRITE.length()), false);
        read(notice(1_500));

        assertThat(finished.getLast().segment())
                .extracting(Segment::id, Segment::parentId, Segment::times)
                .containsExactly(B, A, Optional.of(new Window(1_100, 1_500)));
    }

    @Test
    void the_first_segment_of_a_new_master_names_the_end_of_dropped_bytes_without_writes() throws IOException {
        read(notice(1_000), WRITE, command("PING").repeat(4), notice(1_100));
        writer.begin(new StreamPosition(B, WRITE.length()), false);
        read(notice(1_500));

        Segment segment = finished.getLast().segment().withChecksum("0123456789abcdef");
        String name = "log/00000000/000000000002-1500-1500-" + B + "-28-27-" + A + "_idle-83-0123456789abcdef.gz";
        assertThat(segment.path()).isEqualTo(name);
        assertThat(Segment.parse(name)).contains(segment);
    }

    @Test
    void a_connection_without_a_segment_does_not_hide_a_dropped_write() throws IOException {
        read(notice(1_000), WRITE, notice(1_100));
        writer.begin(new StreamPosition(B, 0), false);
        read();
        writer.begin(new StreamPosition(B, 0), false);
        read(notice(1_500));

        assertThat(finished.getLast().segment().parentIdleOffset()).isZero();
    }

    @Test
    void values_of_any_size_and_content_are_copied_unchanged() throws IOException {
        String writes = command("SET", "FLUSHALL", "#1\r\n".repeat(100_000))
                + command("PUBLISH", "x".repeat(70_000), notice(1))
                + command("RPUSH", "list", "");

        read(notice(1_000), writes, notice(1_100));

        assertThat(content()).isEqualTo(writes + "#1100\r\n");
        assertThat(finished.getFirst().flushes()).isEmpty();
    }

    /// Reads one connection, whose bytes arrive in random pieces.
    private void read(String... commands) throws IOException {
        Random random = new Random(TestSeed.next());
        CommandScanner scanner = new CommandScanner(
                new ByteArrayInputStream(String.join("", commands).getBytes(US_ASCII)) {
                    @Override
                    public synchronized int read(byte[] buffer, int offset, int length) {
                        return super.read(buffer, offset, Math.min(length, 1 + random.nextInt(20)));
                    }
                });
        for (CommandScanner.Kind kind = scanner.next(); kind != CommandScanner.Kind.END; kind = scanner.next()) {
            writer.take(kind, scanner, SET_ID);
        }
        writer.end();
    }

    private String content() throws IOException {
        assertThat(finished).hasSize(1);
        return Files.readString(finished.getFirst().file());
    }

    private static String notice(long millis) {
        return command("REPLCONF", "replicaset-time", Long.toString(millis));
    }

    private static String record(long millis, String setId) {
        return command("REPLCONF", "GETACK", "*", "replicaset-time", millis + " " + setId);
    }

    private static String command(String... words) {
        return Stream.of(words)
                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }
}
