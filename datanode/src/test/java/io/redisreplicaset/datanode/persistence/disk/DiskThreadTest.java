package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class DiskThreadTest {
    @Test
    void await_runs_after_previously_submitted_tasks() throws IOException {
        DiskThread disk = new DiskThread("disk-under-test");
        List<String> done = new ArrayList<>();
        disk.execute(() -> done.add("earlier"));
        disk.await(() -> done.add("awaited"));
        assertThat(done).containsExactly("earlier", "awaited");
    }

    @Test
    void await_rethrows_an_io_exception() {
        DiskThread disk = new DiskThread("disk-under-test");
        assertThatThrownBy(() -> disk.await(() -> {
                    throw new IOException("No space left on device");
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("No space left on device");
    }

    @Test
    void await_times_out_on_a_hung_disk() {
        DiskThread disk = new DiskThread("disk-under-test", Duration.ZERO);
        CountDownLatch answers = new CountDownLatch(1);
        disk.execute(() -> {
            try {
                answers.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        });
        assertThatThrownBy(() -> disk.await(() -> {}))
                .isInstanceOf(IOException.class)
                .hasMessage("the disk has not answered for 0 s");
        answers.countDown();
    }
}
