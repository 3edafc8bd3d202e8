package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.engine.VirtualClock;
import io.redisreplicaset.datanode.membership.MetaQueue;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MetaWriterTest {
    private static final NodeMeta FIRST = meta('a');
    private static final NodeMeta SECOND = meta('b');
    private static final NodeMeta THIRD = meta('c');

    private final VirtualClock clock = new VirtualClock();
    private final ManualDiskWorker disk = new ManualDiskWorker();
    private final List<NodeMeta> tried = new ArrayList<>();
    private final List<NodeMeta> remembered = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private String refusal = "";
    private final MetaWriter writer =
            new MetaWriter(this::store, disk, Runnable::run, clock, (level, line) -> logged.add(line), remembered::add);

    private static NodeMeta meta(char id) {
        return NodeMeta.ofNewDisk("set-1", String.valueOf(id).repeat(40));
    }

    private void store(NodeMeta meta) throws IOException {
        tried.add(meta);
        if (!refusal.isEmpty()) {
            throw new IOException(refusal);
        }
    }

    private long write(NodeMeta meta) {
        writer.write(meta);
        return writer.queue().newestNumber();
    }

    private void pass(long nanos) {
        clock.advanceMillis(nanos / 1_000_000);
        writer.endOfIteration(clock.nanos());
    }

    @Test
    void a_metadata_write_completes_only_once_it_is_on_disk() {
        long number = write(FIRST);
        assertThat(writer.queue().isOnDisk(number)).isFalse();
        assertThat(remembered).isEmpty();

        disk.run();

        assertThat(writer.queue().isOnDisk(number)).isTrue();
        assertThat(remembered).containsExactly(FIRST);
    }

    @Test
    void of_several_queued_metadata_writes_only_the_newest_is_written() {
        write(FIRST);
        long second = write(SECOND);
        long third = write(THIRD);
        assertThat(disk.waiting()).isEqualTo(1);

        disk.run();

        assertThat(tried).containsExactly(FIRST, THIRD);
        assertThat(writer.queue().isOnDisk(second)).isTrue();
        assertThat(writer.queue().isOnDisk(third)).isTrue();
    }

    @Test
    void identical_metadata_submitted_twice_is_written_once() {
        long number = write(FIRST);

        assertThat(write(FIRST)).isEqualTo(number);
        disk.run();
        assertThat(tried).containsExactly(FIRST);
    }

    @Test
    void a_failed_write_is_reported_and_retried_until_it_succeeds() {
        refusal = "No space left on device";
        long number = write(FIRST);
        disk.run();
        assertThat(writer.queue().isRefused(number)).isTrue();
        assertThat(writer.queue().lastError()).isEqualTo("No space left on device");
        assertThat(writer.queue().idleNanos(clock.nanos())).isEqualTo(MetaQueue.RETRY_NANOS);

        refusal = "";
        pass(MetaQueue.RETRY_NANOS - 1_000_000);
        assertThat(disk.waiting()).isZero();
        pass(1_000_000);
        disk.run();

        assertThat(writer.queue().isOnDisk(number)).isTrue();
        assertThat(writer.queue().isRefused(number)).isFalse();
        assertThat(writer.queue().lastError()).isEmpty();
        assertThat(logged)
                .containsExactly(
                        "node.meta can't be written, so this node can't vote in a failover; retrying:"
                                + " No space left on device",
                        "node.meta is writable again");
        assertThat(writer.queue().idleNanos(clock.nanos())).isEqualTo(MetaQueue.PROBE_INTERVAL_NANOS);
    }

    @Test
    void a_new_write_after_a_failure_skips_the_retry_delay() {
        refusal = "Input/output error";
        write(FIRST);
        disk.run();
        refusal = "";

        long number = write(FIRST);
        disk.run();

        assertThat(writer.queue().isOnDisk(number)).isTrue();
    }

    @Test
    void writes_fail_while_the_disk_hangs_and_succeed_when_it_recovers() {
        disk.hangs = true;
        long first = write(FIRST);
        pass(MetaQueue.WRITE_TIMEOUT_NANOS - 1_000_000);
        assertThat(writer.queue().isRefused(first)).isFalse();
        pass(1_000_000);
        assertThat(writer.queue().isRefused(first)).isTrue();
        assertThat(writer.queue().lastError()).isEqualTo("the disk is not responding");

        long second = write(SECOND);
        pass(0);
        assertThat(writer.queue().isRefused(second)).isTrue();
        assertThat(disk.waiting()).isEqualTo(1);

        disk.hangs = false;
        disk.run();
        assertThat(remembered).containsExactly(FIRST, SECOND);
        assertThat(writer.queue().lastError()).isEmpty();
    }

    @Test
    void a_periodic_probe_detects_a_disk_failure_while_idle() {
        write(FIRST);
        disk.run();
        refusal = "Read-only file system";
        pass(MetaQueue.PROBE_INTERVAL_NANOS - 1_000_000);
        assertThat(disk.waiting()).isZero();

        pass(1_000_000);
        disk.run();

        assertThat(writer.queue().canPromise()).isFalse();
        assertThat(writer.queue().lastError()).isEqualTo("Read-only file system");
        refusal = "";
        pass(MetaQueue.RETRY_NANOS);
        disk.run();
        assertThat(writer.queue().canPromise()).isTrue();
        assertThat(remembered).containsExactly(FIRST);
    }

    @Test
    void a_node_cannot_vote_while_its_disk_health_check_hangs() {
        write(FIRST);
        disk.run();
        disk.hangs = true;
        pass(MetaQueue.PROBE_INTERVAL_NANOS);
        assertThat(writer.queue().idleNanos(clock.nanos())).isEqualTo(MetaQueue.WRITE_TIMEOUT_NANOS);

        pass(MetaQueue.WRITE_TIMEOUT_NANOS);

        assertThat(writer.queue().canPromise()).isFalse();
        assertThat(writer.queue().idleNanos(clock.nanos())).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void after_a_failed_save_a_node_cannot_vote_until_a_disk_health_check_succeeds() {
        write(FIRST);
        disk.run();

        writer.onSaveResult("No space left on device");

        assertThat(writer.queue().canPromise()).isFalse();
        assertThat(writer.queue().idleNanos(clock.nanos())).isZero();
        pass(0);
        disk.run();
        assertThat(writer.queue().canPromise()).isTrue();
        writer.onSaveResult("No space left on device");
        assertThat(writer.queue().canPromise()).isTrue();
    }

    @Test
    void a_failed_save_triggers_a_disk_health_check_even_if_a_metadata_write_is_in_flight() {
        write(FIRST);
        writer.onSaveResult("Input/output error");

        disk.run();

        assertThat(tried).containsExactly(FIRST, FIRST);
        assertThat(writer.queue().canPromise()).isTrue();
    }

    @Test
    void a_synchronous_metadata_write_runs_after_queued_writes_and_times_out_on_a_hung_disk() throws IOException {
        write(FIRST);

        writer.writeNow(SECOND);

        assertThat(tried).containsExactly(FIRST, SECOND);
        disk.hangs = true;
        assertThatThrownBy(() -> writer.writeNow(THIRD)).hasMessage("the disk has not answered for 10 s");
    }
}
