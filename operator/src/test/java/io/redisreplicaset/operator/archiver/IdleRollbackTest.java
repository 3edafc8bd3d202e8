package io.redisreplicaset.operator.archiver;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.archive.StreamPosition;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which of the archived bytes that a restart or failover drops are a loss.
final class IdleRollbackTest {
    @TempDir
    private Path spool;

    private ModelCluster afterWrite(int shards) throws Exception {
        ModelCluster cluster = new ModelCluster(shards, spool);
        cluster.start();
        cluster.run(ofSeconds(30));
        cluster.write(0);
        return cluster;
    }

    private static void idleAndRestartAt(ModelCluster cluster, StreamPosition snapshot) throws Exception {
        cluster.run(ofMinutes(1));
        cluster.shard(0).restartAt(snapshot, cluster.nowMillis());
        cluster.run(ofMinutes(1));
    }

    private static void assertLosses(ModelCluster cluster, int count) throws Exception {
        assertThat(cluster.archive().losses()).hasSize(count);
        assertThat(cluster.listedLosses()).hasSize(count);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void dropped_pings_messages_and_records_without_state_are_no_loss(int shards) throws Exception {
        ModelCluster cluster = afterWrite(shards);
        StreamPosition snapshot = cluster.shard(0).position();
        SimulatedSet set = cluster.shard(0);
        set.send("SELECT", "0");
        set.send("MULTI");
        set.send("PUBLISH", "news", "x");
        set.send("EXEC");
        set.send("PUBLISH", "__replicaset__:epoch", "2");
        set.send("REPLCONF", "GETACK", "*", "replicaset-time", cluster.nowMillis() + 1 + " " + SimulatedSet.ID);
        set.send("REPLCONF", "GETACK", "*", "replicaset-verify", "1");
        set.send("REPLCONF", "GETACK", "*", "replicaset-digest", "1 0");

        idleAndRestartAt(cluster, snapshot);
        assertLosses(cluster, 0);

        cluster.start();
        cluster.run(ofMinutes(1), 0);
        assertLosses(cluster, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL a", "FLUSHDB", "FLUSHALL", "REPLCONF GETACK * replicaset-script-load x"})
    void a_dropped_write_among_pings_is_a_loss(String command) throws Exception {
        ModelCluster cluster = afterWrite(0);
        StreamPosition snapshot = cluster.shard(0).position();
        cluster.run(ofMinutes(1));
        cluster.shard(0).send(command.split(" "));

        idleAndRestartAt(cluster, snapshot);

        assertLosses(cluster, 1);
    }

    @Test
    void a_dropped_write_that_an_earlier_archiver_stored_is_a_loss() throws Exception {
        ModelCluster cluster = afterWrite(0);
        StreamPosition snapshot = cluster.shard(0).position();
        cluster.run(ofSeconds(20), 0);
        cluster.stop();
        cluster.start();

        idleAndRestartAt(cluster, snapshot);

        assertLosses(cluster, 1);
    }

    @Test
    void a_write_that_one_restart_dropped_does_not_count_against_the_next() throws Exception {
        ModelCluster cluster = afterWrite(0);
        StreamPosition snapshot = cluster.shard(0).position();
        cluster.run(ofMinutes(1), 0);
        idleAndRestartAt(cluster, snapshot);

        idleAndRestartAt(cluster, cluster.shard(0).position());

        assertLosses(cluster, 1);
    }
}
