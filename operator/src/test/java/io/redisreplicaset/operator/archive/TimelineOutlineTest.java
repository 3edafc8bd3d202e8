package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A timeline from an index, with few of its bases, against one that has seen every file. The streams have failovers,
/// gaps, leaps, open ends and lost segments.
final class TimelineOutlineTest {
    private static final int SEEDS = 60;
    private static final int SEGMENTS = 400;

    @Test
    void an_index_gives_the_windows_plans_and_losses_of_a_full_listing() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Segment> segments = stream(random);
            List<Base> bases = segments.stream()
                    .filter(segment -> segment.times().isPresent() && random.nextBoolean())
                    .map(segment -> new Base(segment.toMillis(), segment.end(), 1))
                    .toList();
            Timeline listed = new Timeline();
            segments.forEach(listed::add);
            Timeline withAllBases = Timeline.of(listed.outline().withBases(bases));
            bases.forEach(listed::add);

            int indexed = random.nextInt(segments.size());
            Timeline before = new Timeline();
            segments.subList(0, indexed).forEach(before::add);
            Timeline restored = throughIndex(before);
            segments.subList(indexed, segments.size()).forEach(restored::add);
            bases.forEach(restored::add);

            assertThat(restored.windows())
                    .as("seed %d", seed)
                    .isEqualTo(listed.windows())
                    .isEqualTo(withAllBases.windows());
            assertThat(restored.outline()).as("seed %d", seed).isEqualTo(listed.outline());
            assertThat(restored.latest()).as("seed %d", seed).isEqualTo(listed.latest());
            assertThat(restored.losses().all())
                    .as("seed %d", seed)
                    .isEqualTo(listed.losses().all());
            assertThat(restored.bases()).hasSizeLessThan(bases.size());
        }
    }

    private static Timeline throughIndex(Timeline timeline) {
        var entry = new ArchiveIndex.Entry(timeline.outline(), Set.of(), List.of());
        List<String> lines = new ArchiveIndex(Map.of(0, entry), List.of()).lines();
        return Timeline.of(
                ArchiveIndex.parse(lines).orElseThrow().stream(0).orElseThrow().outline());
    }

    private static List<Segment> stream(Random random) {
        List<Segment> segments = new ArrayList<>();
        long millis = 1_000_000_000;
        long offset = 10_000;
        String id = id(0);
        for (int number = 1; number <= SEGMENTS; number++) {
            String parent = id;
            long length = 10_000;
            int fault = random.nextInt(150);
            switch (fault) {
                case 0 -> {
                    id = id(number);
                    offset -= random.nextInt(100);
                }
                case 1 -> {
                    offset += 500;
                    millis += 60_000;
                }
                case 2 -> length = 3_600_000;
                case 3 -> millis -= 3_600_000;
                default -> {}
            }
            Optional<Window> times =
                    Optional.of(new Window(millis, millis + length)).filter(_ -> fault != 4);
            if (fault != 5) {
                segments.add(
                        new Segment(number, times, fault != 6, id, offset + 1, offset + 100, parent, "0".repeat(16)));
            }
            millis += length;
            offset += 100;
        }
        return segments;
    }

    private static String id(int number) {
        return String.format(Locale.ROOT, "%040x", number);
    }

    @Test
    void an_index_of_another_format_is_ignored() {
        for (List<String> lines : List.of(List.<String>of(), List.of("rrs-index 2"), List.of("rrs-index 1", "log x"))) {
            assertThat(ArchiveIndex.parse(lines)).isEmpty();
        }
    }
}
