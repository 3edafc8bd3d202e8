package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.sharding.SlotRanges;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cuts of one shard, whose stream can be restored from second 1 to 100 and from offset 0 to 100.
final class CutPublisherTest {
    private static final String ID = "a".repeat(40);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final FaultyStore store = new FaultyStore(1);
    private CutPublisher publisher;

    @BeforeEach
    void archive(@TempDir Path spool) throws IOException {
        ArchiveDirectory archive = new ArchiveDirectory(store, "cache");
        ArchivedStream stream = new ArchivedStream(
                "",
                archive.shard(0),
                new SetNodes(List.of(), spool, Optional.empty()),
                new Spool(spool, new AtomicLong()),
                INTERVAL,
                () -> new ArchiveClock.Now(0, 0));
        stream.add(new Base(1_000, new StreamPosition(ID, 0), 1));
        stream.add(new Segment(1, Optional.of(window(1, 100)), true, ID, 1, 100, ID, ""), 1);
        publisher = new CutPublisher(archive, Map.of(0, stream), INTERVAL);
    }

    @Test
    void after_a_clock_was_set_back_cuts_go_on_but_spare_the_times_that_have_one()
            throws IOException, InterruptedException {
        publish(cut(50, 1, 0));
        publish(cut(52, 2, 0));

        publish(cut(10, 3, 0));
        publish(cut(12, 4, 0));
        publisher.add(cut(51, 5, 0));
        publish(cut(54, 6, 0));

        assertThat(store.paths(".*/cuts/.*")).hasSize(5).noneMatch(path -> path.contains("/51000-"));
        assertThat(publisher.windows(_ -> Windows.NONE).list()).containsExactly(window(10, 12), window(50, 54));
        publisher.stored().reload();
        assertThat(publisher.windows(_ -> Windows.NONE).list()).containsExactly(window(10, 12), window(50, 54));
    }

    @Test
    void only_moved_slots_count_as_a_resharding() throws IOException, InterruptedException {
        publish(cut(10, 1, 0));
        publish(cut(11, 2, 0));
        assertThat(publisher.reshardedMillis()).isZero();

        publish(cut(30, 3, 1));
        publish(cut(31, 4, 1));
        assertThat(publisher.reshardedMillis()).isEqualTo(30_000);
    }

    private void publish(CutTaker.Positions cut) throws IOException, InterruptedException {
        publisher.add(cut);
        publisher.publishNext();
    }

    private static CutTaker.Positions cut(long second, long offset, int lastSlot) {
        return new CutTaker.Positions(
                second * 1_000,
                Map.of(0, new StreamPosition(ID, offset)),
                Map.of(0, new SlotRanges(List.of(new SlotRanges.Range(0, lastSlot)))));
    }

    private static Window window(long fromSecond, long toSecond) {
        return new Window(fromSecond * 1_000, toSecond * 1_000);
    }
}
