package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A master under sustained load, which has acknowledged a write that it has not sent to its replica yet.
final class StreamBatchingTest {
    private static final String DEFERRED = "SET deferred 1";

    private final WiredNode master;
    private final FakeReplica replica;
    private final ClientUnderTest writer;

    StreamBatchingTest(@TempDir Path directory) {
        master = WiredNode.standalone(directory);
        replica = FakeReplica.online(master, 7002);
        writer = master.client();
        for (int i = 0; i < 100; i++) {
            writer.send("INCR counter");
            master.runUntilIdle();
        }
        assertThat(writer.send(DEFERRED)).isEqualTo("+OK");
        assertThat(replica.stream()).doesNotContain(DEFERRED);
    }

    @Test
    void the_write_is_sent_after_a_millisecond() {
        assertThat(master.engine.scheduler.maySleepNanos()).isLessThanOrEqualTo(1_000_000);
        master.advance(1);

        assertThat(replica.stream()).contains(DEFERRED);
    }

    @Test
    void a_full_batch_is_sent_before_the_event_loop_iteration_ends() {
        writer.send("SET", "large", "x".repeat(64 * 1024));

        assertThat(replica.client.receivedBytes()).contains("deferred");
    }

    @Test
    void the_write_is_sent_before_the_main_thread_sleeps() {
        long _ = master.engine.scheduler.beforeSleep(1);

        assertThat(replica.stream()).contains(DEFERRED);
    }

    @Test
    void the_write_is_sent_as_soon_as_a_client_waits_for_it() {
        writer.send("WAIT 1 0");

        assertThat(replica.stream()).contains(DEFERRED);
    }

    @Test
    void the_write_is_sent_when_a_save_blocks_the_main_thread() {
        assertThat(writer.send("SAVE")).isEqualTo("+OK");

        assertThat(replica.stream()).contains(DEFERRED);
    }

    @Test
    void the_write_is_sent_while_a_long_script_runs() {
        List<String> sent = new ArrayList<>();
        ClientUnderTest other = master.client();
        master.engine.clock.nanosPerRead(1_000_000);
        master.engine.scheduler.onScriptYield(() -> {
            sent.addAll(RequestText.lines(replica.client.connection.takeSent()));
            other.send("SCRIPT KILL");
        });

        writer.send("EVAL", "while true do end", "0");
        master.runUntilIdle();

        assertThat(sent).contains(DEFERRED);
    }
}
