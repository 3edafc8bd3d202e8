package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class UpstreamInboxTest {
    private final UpstreamInbox inbox = new UpstreamInbox();
    private final StringBuilder read = new StringBuilder();

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /// Returns a reader that consumes at most `max` bytes per call.
    private UpstreamInbox.Reader taking(int max) {
        return (bytes, from, to) -> {
            int count = Math.min(max, to - from);
            read.append(new String(bytes, from, count, StandardCharsets.US_ASCII));
            return count;
        };
    }

    private void take(String text, int max) {
        inbox.take(bytes(text), 0, text.length(), taking(max));
    }

    @Test
    void fully_consumed_input_is_not_buffered() {
        take("hello", 5);
        assertThat(inbox.isEmpty()).isTrue();
        assertThat(read).hasToString("hello");
    }

    @Test
    void unconsumed_bytes_are_delivered_on_retry() {
        take("hello", 2);
        assertThat(inbox.isEmpty()).isFalse();
        inbox.retry(taking(100));
        assertThat(inbox.isEmpty()).isTrue();
        assertThat(read).hasToString("hello");
    }

    @Test
    void new_input_is_appended_after_buffered_bytes() {
        take("hello", 0);
        take(", world", 3);
        inbox.retry(taking(100));
        assertThat(read).hasToString("hello, world");
    }

    @Test
    void buffered_bytes_are_copied_from_the_input() {
        byte[] lent = bytes("hello");
        inbox.take(lent, 0, 5, taking(0));
        lent[0] = 'j';
        inbox.retry(taking(5));
        assertThat(read).hasToString("hello");
    }

    @Test
    void clearing_the_inbox_during_a_read_leaves_it_empty() {
        inbox.take(bytes("hello"), 0, 5, (_, _, _) -> {
            inbox.clear();
            return 2;
        });
        assertThat(inbox.isEmpty()).isTrue();
        take("hello", 0);
        inbox.retry((_, _, _) -> {
            inbox.clear();
            return 0;
        });
        assertThat(inbox.isEmpty()).isTrue();
    }

    @Test
    void partial_reads_preserve_byte_order() {
        long seed = TestSeed.next();
        SplittableRandom random = new SplittableRandom(seed);
        StringBuilder sent = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            String piece = Integer.toString(i);
            sent.append(piece);
            take(piece, random.nextInt(4));
        }
        while (!inbox.isEmpty()) {
            inbox.retry(taking(1 + random.nextInt(3)));
        }
        assertThat(read.toString()).as("seed %d", seed).isEqualTo(sent.toString());
    }
}
