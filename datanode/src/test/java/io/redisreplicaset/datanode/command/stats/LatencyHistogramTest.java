package io.redisreplicaset.datanode.command.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LatencyHistogramTest {
    private final LatencyHistogram histogram = new LatencyHistogram();

    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        histogram.distribution((micros, calls) -> lines.add(micros + "=" + calls));
        return lines;
    }

    @Test
    void bucket_boundaries_match_redis() {
        for (long nanos = 900; nanos < 1_000_000_000; nanos *= 2) {
            histogram.add(nanos);
        }

        assertThat(lines())
                .containsExactly(
                        "1=1",
                        "2=2",
                        "4=3",
                        "8=4",
                        "16=5",
                        "33=6",
                        "66=7",
                        "132=8",
                        "264=9",
                        "528=10",
                        "1056=11",
                        "2113=12",
                        "4227=13",
                        "8454=14",
                        "16908=15",
                        "33816=16",
                        "67633=17",
                        "135266=18",
                        "270532=19",
                        "541065=20",
                        "1073741=21");
    }

    @Test
    void empty_buckets_are_omitted() {
        histogram.add(500);
        histogram.add(700_000);
        histogram.add(700_000);

        assertThat(lines()).containsExactly("1=1", "1056=3");
        assertThat(histogram.count()).isEqualTo(3);
    }

    @Test
    void percentiles_are_accurate_to_one_percent() {
        for (int i = 1; i <= 1000; i++) {
            histogram.add(i * 1_000_000L);
        }

        for (int percent = 1; percent <= 100; percent++) {
            double exact = percent * 10_000_000.0;
            assertThat(histogram.nanosAt(percent)).isBetween((long) exact, (long) (exact * 1.01));
        }
        assertThat(histogram.nanosAt(0)).isBetween(990_000L, 1_000_000L);
    }

    @Test
    void extreme_durations_go_to_the_first_and_last_bucket() {
        histogram.add(0);
        histogram.add(Long.MAX_VALUE);

        assertThat(lines()).containsExactly("1=1", "1073741=2");
        assertThat(histogram.nanosAt(50)).isEqualTo(1);
    }
}
