package io.redisreplicaset.datanode.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Uses a JVM of its own, because a test's JVM has no low file descriptor left.
@EnabledOnOs(OS.LINUX)
final class ThreadHoldIT {
    @Test
    void a_held_thread_stops_and_resumes_by_itself_even_after_many_signals() throws IOException, InterruptedException {
        assertThat(outputOfChild("true")).isEqualTo("held\nresumed\n");
    }

    @Test
    void there_is_no_hold_if_the_process_may_not_queue_signals() throws IOException, InterruptedException {
        assertThat(outputOfChild("ulimit -i 0")).isEqualTo("unavailable\n");
    }

    /// @param setUp a shell command that runs first
    private static String outputOfChild(String setUp) throws IOException, InterruptedException {
        String classes = String.join(":", locationOf(ThreadHold.class), locationOf(Child.class));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String script = setUp + " && exec \"$0\" --enable-native-access=ALL-UNNAMED -cp \"$@\"";
        Process child = new ProcessBuilder("bash", "-c", script, java, classes, Child.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(child.waitFor(1, TimeUnit.MINUTES)).isTrue();
            return new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            child.destroyForcibly();
        }
    }

    private static String locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().getPath();
    }

    static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws IOException {
            ThreadHold hold = ThreadHold.install().orElse(null);
            if (hold == null) {
                System.out.println("unavailable");
                return;
            }
            AtomicLong spins = new AtomicLong();
            Thread.ofPlatform().daemon().name("spinner").start(() -> {
                while (true) {
                    spins.incrementAndGet();
                }
            });
            awaitSpin(spins);
            List<Integer> spinner = ProcSelf.threadsNamed("spinner"::equals);
            do {
                hold.hold(spinner, 50_000_000);
            } while (!ProcSelf.read("task/" + spinner.getFirst() + "/status").contains("S (sleeping)"));
            System.out.println("held");

            for (int i = 0; i < 100; i++) {
                hold.hold(spinner, 50_000_000);
            }
            awaitSpin(spins);
            System.out.println("resumed");
        }

        private static void awaitSpin(AtomicLong spins) {
            long before = spins.get();
            while (spins.get() == before) {
                Thread.onSpinWait();
            }
        }
    }
}
