package io.redisreplicaset.datanode.linux;

import static io.redisreplicaset.datanode.linux.ThreadScheduling.CURRENT_THREAD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class ThreadSchedulingTest {
    // Fields of /proc/PID/stat, as proc(5) numbers them.
    private static final int NICE = 19;
    private static final int POLICY = 41;

    private static final int SCHED_OTHER = 0;
    private static final int SCHED_BATCH = 3;
    private static final int SCHED_IDLE = 5;

    @Test
    void a_batch_thread_passes_its_policy_on_and_can_return_to_normal() throws Exception {
        List<Integer> policies = onNewThread(() -> {
            ThreadScheduling.BATCH.applyTo(CURRENT_THREAD);
            int own = stat(POLICY);
            int inherited = onNewThread(() -> stat(POLICY));
            ThreadScheduling.NORMAL.applyTo(CURRENT_THREAD);
            return List.of(own, inherited, stat(POLICY));
        });

        assertThat(policies).containsExactly(SCHED_BATCH, SCHED_BATCH, SCHED_OTHER);
    }

    @Test
    void the_nice_value_stays() throws Exception {
        int nice = onNewThread(() -> {
            var _ = new CFunction("setpriority").call(0, CURRENT_THREAD, 19);
            ThreadScheduling.PROMPT.applyTo(CURRENT_THREAD);
            return stat(NICE);
        });

        assertThat(nice).isEqualTo(19);
    }

    @Test
    void a_policy_that_an_administrator_chose_stays() throws Exception {
        int policy = onNewThread(() -> {
            try (Arena arena = Arena.ofConfined()) {
                long priority = arena.allocate(Integer.BYTES).address();
                var _ = new CFunction("sched_setscheduler").call(CURRENT_THREAD, SCHED_IDLE, priority);
            }
            ThreadScheduling.PROMPT.applyTo(CURRENT_THREAD);
            return stat(POLICY);
        });

        assertThat(policy).isEqualTo(SCHED_IDLE);
    }

    private static <T> T onNewThread(Callable<T> work) throws InterruptedException, ExecutionException {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().start(task);
        return task.get();
    }

    /// The second field is the thread's name in parentheses, which may contain spaces.
    private static int stat(int field) throws IOException {
        String line = Files.readString(Path.of("/proc/thread-self/stat"));
        return Integer.parseInt(line.substring(line.lastIndexOf(')') + 2).split(" ", -1)[field - 3]);
    }
}
