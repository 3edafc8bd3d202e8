package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With durability Quorum, an acknowledged write survives data node failures. config/bench/failover is the large-scale
/// version of this test.
@Tag("smoke")
final class LocalDurabilityIT {
    private static final int SOME_WRITES = 200;

    private static RunningSet set;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        set = RunningSet.start(directory, RunningSet.spec(3, "durability: Quorum"));
    }

    @AfterAll
    static void end() throws InterruptedException {
        set.stop();
    }

    @BeforeEach
    void whole() {
        set.awaitHealthy(3);
        set.skipOutput();
    }

    @Test
    void no_acknowledged_write_is_lost_when_the_master_is_killed() throws IOException, InterruptedException {
        Writer writer = new Writer(set.port(), "kill");

        for (int round = 0; round < 3; round++) {
            awaitWrites(writer);
            String killed = set.master();
            UnixSignal.KILL.to(set.pidOf(killed));
            set.awaitThat("another master", () -> !set.master().equals(killed));
            awaitWrites(writer);
            writer.pace().slowDown();
            set.awaitHealthy(3);
        }

        assertThat(writer.lost()).isEmpty();
    }

    @Test
    void no_acknowledged_write_is_lost_when_the_master_is_frozen_and_resumes()
            throws IOException, InterruptedException {
        Writer writer = new Writer(set.port(), "freeze");
        awaitWrites(writer);
        String frozen = set.master();
        long pid = set.pidOf(frozen);

        UnixSignal.STOP.to(pid);
        try {
            set.awaitThat("another master", () -> !set.master().equals(frozen));
            awaitWrites(writer);
        } finally {
            UnixSignal.CONT.to(pid);
        }
        awaitWrites(writer);
        set.awaitHealthy(3);

        assertThat(writer.lost()).isEmpty();
    }

    @Test
    void a_rolling_restart_loses_no_write() throws IOException, InterruptedException {
        List<Long> before = set.nodePids();
        RedisReplicaSetStatus then = set.status();
        Writer writer = new Writer(set.port(), "roll");
        awaitWrites(writer);
        writer.pace().slowDown();

        set.save(RunningSet.spec(3, "durability: Quorum", "config: {tcp-backlog: \"600\"}"));

        set.awaitPrinted("spec.config[tcp-backlog]: takes effect only at startup");
        set.awaitPrinted("RollingUpdateCompleted");
        set.awaitHealthy(3);
        awaitWrites(writer);
        assertThat(writer.lost()).isEmpty();
        assertThat(set.nodePids()).hasSize(3).doesNotContainAnyElementsOf(before);
        assertThat(set.status().revision()).isNotEqualTo(then.revision());
        assertThat(set.status().updatedReplicas()).isEqualTo(3);
        for (String node : List.of("cache-0", "cache-1", "cache-2")) {
            assertThat(TestNodeClient.ask(set.nodePort(node), "CONFIG", "GET", "tcp-backlog"))
                    .isEqualTo("tcp-backlog 600");
        }
        assertThat(set.warnings()).isEmpty();
    }

    /// Waits until more writes have been acknowledged, and leaves the writer at full speed.
    private static void awaitWrites(Writer writer) {
        writer.pace().speedUp();
        int before = writer.accepted();
        set.awaitThat("writes that are accepted", () -> writer.accepted() > before + SOME_WRITES);
    }
}
