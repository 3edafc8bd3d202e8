package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.IdlePace;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StreamTailTest {
    private static final StreamPosition POSITION = new StreamPosition("a".repeat(40), 0);

    /// A longer segment would count as a leap of the clock, which the timeline must remember.
    @ParameterizedTest
    @CsvSource({"1,false", "10,false", "300,false", "10,true", "300,true"})
    void no_segment_is_much_longer_than_the_one_before_it(int intervalSeconds, boolean hasWrites) {
        StreamTail tail = new StreamTail(Duration.ofSeconds(intervalSeconds));
        tail.connected();
        Window last = new Window(1_000, 1_000);
        long longestMillis = 0;

        for (long millis = 1_000; millis < Duration.ofHours(5).toMillis(); millis += 100) {
            if (hasWrites) {
                tail.changed();
            }
            if (millis % 9_600_100 == 0) {
                tail.uploadThrough(0);
            }
            if (tail.marked(POSITION, millis, millis)) {
                Window times = new Window(last.toMillis(), millis);
                long length = millis - last.toMillis();
                assertThat(length).isLessThanOrEqualTo(30_000 + 3 * (last.toMillis() - last.fromMillis()));
                tail.finished(
                        new Segment(millis, Optional.of(times), true, POSITION.id(), 1, 0, POSITION.id(), ""), millis);
                longestMillis = Math.max(longestMillis, length);
                last = times;
            }
        }

        assertThat(longestMillis).isEqualTo(hasWrites ? intervalSeconds * 1_000L : IdlePace.MAX_PERIOD.toMillis());
    }
}
