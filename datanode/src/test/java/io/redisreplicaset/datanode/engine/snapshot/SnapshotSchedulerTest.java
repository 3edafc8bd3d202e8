package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler.User;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotSchedulerTest {
    @TempDir
    Path directory = Path.of("");

    private final SnapshotFixture node = new SnapshotFixture();
    private SnapshotsOnDisk disk = new SnapshotsOnDisk(node, directory);
    private final List<String> heard = new ArrayList<>();

    /// A consumer that joins every snapshot job and records its callbacks.
    private class Listening implements User {
        private final String name;

        Listening(String name) {
            this.name = name;
        }

        @Override
        public boolean joins(SharedSnapshotFile file) {
            heard.add(name + " joins");
            return true;
        }

        @Override
        public void written() {
            heard.add(name + " has it");
        }

        @Override
        public void failed(SnapshotFailure why) {
            heard.add(name + " has none: " + why.reason());
        }
    }

    private final User one = new Listening("one");
    private final User two = new Listening("two");

    @BeforeEach
    void two_users_and_some_data() {
        disk = new SnapshotsOnDisk(node, directory);
        disk.walks.register(one);
        disk.walks.register(two);
        for (int i = 0; i < 300; i++) {
            node.set(0, "key" + i, "x".repeat(1000));
        }
    }

    private void begin() {
        disk.walks.begin(RdbMetadataSource.NONE);
    }

    @Test
    void one_walk_serves_all_who_need_a_snapshot_when_it_begins() {
        begin();
        assertThat(disk.walks.isIdle()).isFalse();
        disk.turns(1);
        assertThat(heard).containsExactly("one joins", "two joins", "one has it", "two has it");
        assertThat(disk.walks.isIdle()).isTrue();
    }

    @Test
    void no_second_walk_begins_beside_the_first() {
        begin();
        assertThatThrownBy(this::begin).isInstanceOf(IllegalStateException.class);
        assertThat(disk.walks.mayBegin(node.clock.nanos())).isFalse();
    }

    @Test
    void the_memory_is_let_go_as_soon_as_all_keys_are_read() {
        begin();
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isTrue();
        disk.turns(1);
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isFalse();
    }

    @Test
    void a_walk_goes_on_while_anybody_needs_it() throws IOException {
        begin();
        node.walks.runSome(0);
        disk.walks.leave(one);
        assertThat(disk.walks.isIdle()).isFalse();
        disk.walks.leave(two);
        assertThat(disk.walks.isIdle()).isTrue();
        assertThat(node.core.dataset().keyspace().memory().hasSnapshot()).isFalse();
        disk.turns(1);
        assertThat(disk.temporaries()).isEmpty();
        assertThat(heard).containsExactly("one joins", "two joins");
    }

    @Test
    void the_next_one_may_begin_at_once_when_one_is_cancelled() {
        begin();
        disk.walks.cancel("it has to be");
        begin();
        disk.turns(1);
        assertThat(heard)
                .containsExactly(
                        "one joins",
                        "two joins",
                        "one has none: it has to be",
                        "two has none: it has to be",
                        "one joins",
                        "two joins",
                        "one has it",
                        "two has it");
    }

    @Test
    void without_memory_it_ends_and_none_begins_by_itself_for_a_while() {
        begin();
        node.core.dataset().keyspace().memory().prepare(1L << 40);
        disk.turns(1);
        assertThat(heard).contains("one has none: out of copy-on-write memory", "two has none: out of copy-on-write memory");
        assertThat(disk.walks.isIdle()).isTrue();
        assertThat(disk.walks.mayBegin(node.clock.nanos())).isFalse();
        node.clock.advanceMillis(5000);
        assertThat(disk.walks.mayBegin(node.clock.nanos())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"5, true", "3, false"})
    void the_reader_gives_way_to_clients_until_a_quarter_of_the_budget_is_spent(int part, boolean givesWay) {
        long budget = 30_000_000;
        SnapshotScheduler walks = new SnapshotScheduler(node.core.env(), node.core.diagnostics().stats(), node.core.dataset(), node.core.memoryLimits(), disk.disk, node.walks, task -> {}, () -> budget);
        walks.register(one);
        node.set(0, "large", "x".repeat((int) (budget / part)));
        walks.begin(RdbMetadataSource.NONE);
        node.set(0, "large", "small");
        walks.endOfIteration(node.clock.nanos());

        node.walks.runSome(1);

        assertThat(node.walks.timesGivenWay > 0).isEqualTo(givesWay);
    }

    @Test
    void as_the_budget_fills_turns_that_write_are_drawn_out() {
        long budget = 300_000;
        SnapshotScheduler walks = new SnapshotScheduler(node.core.env(), node.core.diagnostics().stats(), node.core.dataset(), node.core.memoryLimits(), disk.disk, node.walks, task -> {}, () -> budget);
        walks.register(one);
        walks.begin(RdbMetadataSource.NONE);
        List<Long> helds = new ArrayList<>();
        for (int i = 0; i < 300 && node.core.dataset().keyspace().memory().hasSnapshot(); i++) {
            long held = node.core.dataset().keyspace().memory().heldBySnapshot();
            node.walks.longestPauseNanos = 0;
            walks.endOfIteration(node.clock.nanos());
            if (held <= budget / 2) {
                assertThat(node.walks.longestPauseNanos).isZero();
            } else if (held > helds.getLast()) {
                assertThat(node.walks.longestPauseNanos).isBetween(1L, 1_000_000L);
            }
            // An event-loop iteration without writes is not throttled.
            node.walks.longestPauseNanos = 0;
            walks.endOfIteration(node.clock.nanos());
            assertThat(node.walks.longestPauseNanos).isZero();
            helds.add(held);
            node.set(0, "key" + i, "changed");
        }
        assertThat(node.core.dataset().keyspace().memory().ranOutOfBudget()).isTrue();
        assertThat(walks.progress().heldBytes()).isEqualTo(budget);
    }

    @Test
    void a_walk_waits_for_those_that_were_given_up_to_notice() {
        node.walks.isFull = true;
        begin();
        disk.walks.tick(node.clock.nanos());
        node.walks.isFull = false;
        disk.walks.tick(node.clock.nanos());
        disk.turns(1);
        assertThat(heard).contains("one has it");
    }

    @Test
    void a_disk_that_holds_all_threads_up_is_named_after_a_while() {
        node.walks.isFull = true;
        begin();
        for (int seconds = 0; seconds <= SnapshotStallDetector.LIMIT_SECONDS; seconds++) {
            assertThat(heard).hasSize(2);
            disk.walks.tick(node.clock.nanos());
            node.clock.advanceMillis(1000);
        }
        disk.walks.tick(node.clock.nanos());
        assertThat(heard).contains("one has none: the disk is not responding");
    }

    @Test
    void a_fault_of_the_second_thread_is_one_of_the_node() {
        disk.walks.register(new Listening("three") {
            @Override
            public boolean joins(SharedSnapshotFile file) {
                file.saveAs("\0");
                return true;
            }
        });
        begin();
        assertThatThrownBy(() -> disk.turns(2))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("unexpected exception in the snapshot thread");
    }

    @Test
    void tells_how_far_it_is_and_what_it_costs() {
        begin();
        assertThat(disk.walks.progress()).isEqualTo(new SnapshotScheduler.Progress(0, 300, 0));
        node.set(0, "key1", "changed");
        node.walks.runSome(1);
        SnapshotScheduler.Progress progress = disk.walks.progress();
        assertThat(progress.keysWritten()).isEqualTo(300);
        assertThat(progress.heldBytes()).isPositive();
        disk.turns(1);
        assertThat(disk.walks.progress()).isEqualTo(SnapshotScheduler.Progress.NONE);
        assertThat(disk.walks.lastHeldBytes()).isEqualTo(progress.heldBytes());
    }
}
