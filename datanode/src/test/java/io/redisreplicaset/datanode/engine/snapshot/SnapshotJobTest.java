package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture.RecordingTarget;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotJob.End;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotJob.Stage;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.disk.ManualSnapshotExecutor;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.testing.TestSeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SnapshotJobTest {
    private static final int RANDOM_RUNS = 60;
    private static final long BUDGET = 1L << 30;

    private final SnapshotFixture node = new SnapshotFixture();

    private static SnapshotJob begin(SnapshotFixture node, RecordingTarget target) {
        KeyspaceReader instant =
                new KeyspaceReader(node.core.dataset().keyspace().memory().beginSnapshot(BUDGET));
        return node.newJob(RdbMetadataSource.NONE, instant, target);
    }

    @Test
    void writes_all_databases_with_values_and_expiry_times() {
        for (int i = 0; i < 5000; i++) {
            node.set(i % 3, "key" + i, "value".repeat(i % 50) + i);
        }
        Database database = node.core.dataset().keyspace().database(1);
        database.expireAt(entry(database, "key1"), 4102444800123L);

        SnapshotFixture other = new SnapshotFixture();
        SnapshotLoad load = other.load(node.snapshot(RdbMetadataSource.NONE), true);

        assertThat(load.state()).isEqualTo(SnapshotLoad.State.LOADED);
        assertThat(other.digest()).isEqualTo(node.digest());
        assertThat(entry(other.core.dataset().keyspace().database(1), "key1").expireAtMillis())
                .isEqualTo(4102444800123L);
    }

    private void hash(String key, int fields) {
        HashValue hash = HashValue.create(node.core.dataset().keyspace().values());
        for (int i = 0; i < fields; i++) {
            byte[] field = SnapshotFixture.bytes("field" + i);
            hash.put(field, SnapshotFixture.bytes("value" + i));
            if (i % 3 > 0) {
                hash.expire(field, 0, field.length, 4102444800000L + i * 1000L);
            }
        }
        node.core
                .dataset()
                .keyspace()
                .database(1)
                .put(SnapshotFixture.bytes(key), 0, key.length(), hash, StoredKey.NO_EXPIRY);
        node.core.dataset().keyspace().endCommand();
    }

    private static Map<String, Long> times(SnapshotFixture node, String key) {
        Map<String, Long> times = new TreeMap<>();
        ElementIterator fields =
                entry(node.core.dataset().keyspace().database(1), key).elements();
        while (fields.next()) {
            times.put(new String(fields.element(), StandardCharsets.US_ASCII), fields.time());
        }
        return times;
    }

    @Test
    void preserves_hash_field_ttls() {
        hash("small", 5);
        hash("large", 5_000);

        SnapshotFixture other = new SnapshotFixture();
        SnapshotLoad load = other.load(node.snapshot(RdbMetadataSource.NONE), true);

        assertThat(load.state()).isEqualTo(SnapshotLoad.State.LOADED);
        assertThat(other.digest()).isEqualTo(node.digest());
        assertThat(times(other, "small")).isEqualTo(times(node, "small")).containsEntry("field1", 4102444801000L);
        assertThat(times(other, "large")).isEqualTo(times(node, "large")).hasSize(5_000);
        assertThat(other.core.dataset().keyspace().hasFieldTtls()).isTrue();
    }

    @Test
    void uses_rdb_version_12_only_if_field_ttls_exist() {
        node.set(0, "a", "1");
        assertThat(new String(node.snapshot(RdbMetadataSource.NONE), 0, 9, StandardCharsets.US_ASCII))
                .isEqualTo("REDIS0010");
        hash("small", 2);
        assertThat(new String(node.snapshot(RdbMetadataSource.NONE), 0, 9, StandardCharsets.US_ASCII))
                .isEqualTo("REDIS0012");

        Database database = node.core.dataset().keyspace().database(1);
        database.remove(entry(database, "small"));

        assertThat(new String(node.snapshot(RdbMetadataSource.NONE), 0, 9, StandardCharsets.US_ASCII))
                .isEqualTo("REDIS0010");
    }

    @Test
    void records_the_replication_id_and_offset() {
        ReplicationPosition position = new ReplicationPosition(new ReplicationId("ab".repeat(20)), 12345, 7);
        byte[] snapshot = node.snapshot(facts(Optional.of(position), Optional.of("set-1 4 aa,bb 2 1")));

        RdbMetadata facts = new SnapshotFixture().load(snapshot, true).metadata();

        assertThat(facts.position()).contains(position);
        assertThat(facts.marker()).contains("set-1 4 aa,bb 2 1");
        assertThat(facts.version()).isEqualTo("7.4.7");
        assertThat(facts.createdSeconds()).isEqualTo(1_700_000_001L);
    }

    @Test
    void records_no_offset_without_a_replication_stream() {
        RdbMetadata facts = new SnapshotFixture()
                .load(node.snapshot(RdbMetadataSource.NONE), true)
                .metadata();
        assertThat(facts.position()).isEmpty();
        assertThat(facts.marker()).isEmpty();
    }

    @Test
    void a_snapshot_is_point_in_time_despite_concurrent_writes() {
        for (int run = 0; run < RANDOM_RUNS; run++) {
            long seed = TestSeed.next();
            Random random = new Random(seed);
            SnapshotFixture busy = new SnapshotFixture(random, new Settings());
            for (int i = 1000 + random.nextInt(3000); i > 0; i--) {
                busy.change(random);
            }
            String expected = busy.digest();
            RecordingTarget target = new RecordingTarget();
            SnapshotJob snapshotJob = begin(busy, target);
            while (snapshotJob.stage() != Stage.OVER) {
                for (int i = random.nextInt(500); i > 0; i--) {
                    busy.change(random);
                }
                snapshotJob.step();
            }
            busy.core.dataset().keyspace().memory().endSnapshot();

            SnapshotFixture other = new SnapshotFixture();
            other.load(target.bytes(), false);
            assertThat(other.digest()).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private void fill() {
        for (int i = 0; i < 20_000; i++) {
            node.set(0, "key" + i, Long.toHexString(new Random(i).nextLong()).repeat(2));
        }
    }

    @Test
    void each_step_of_a_snapshot_job_writes_a_bounded_amount_of_data() {
        fill();
        RecordingTarget target = new RecordingTarget();
        SnapshotJob snapshotJob = begin(node, target);
        ManualSnapshotExecutor.write(snapshotJob, 2);
        assertThat(snapshotJob.stage()).isEqualTo(Stage.READING);
        assertThat(snapshotJob.keysWritten()).isBetween(2000L, 19_000L);
        assertThat(target.bytes().length).isBetween(500_000, 600_000);

        ManualSnapshotExecutor.finish(snapshotJob);

        assertThat(snapshotJob.stage()).isEqualTo(Stage.OVER);
        assertThat(snapshotJob.end()).isEqualTo(new End.Complete());
        assertThat(snapshotJob.keysWritten()).isEqualTo(20_000);
        assertThat(target.calls).containsExactly("begin", "end");
    }

    @Test
    void a_large_value_is_written_over_several_steps() {
        node.set(0, "long", "x".repeat(3_000_000));
        SnapshotJob snapshotJob = begin(node, new RecordingTarget());
        ManualSnapshotExecutor.write(snapshotJob, 1);
        assertThat(snapshotJob.stage()).isEqualTo(Stage.READING);
        assertThat(snapshotJob.progress()).isEqualTo(1);
        ManualSnapshotExecutor.finish(snapshotJob);
        assertThat(snapshotJob.progress()).isGreaterThan(10);
    }

    @Test
    void an_aborted_snapshot_discards_its_partial_output() {
        fill();
        RecordingTarget target = new RecordingTarget();
        SnapshotJob snapshotJob = begin(node, target);
        ManualSnapshotExecutor.write(snapshotJob, 1);
        node.core.dataset().keyspace().memory().endSnapshot();
        ManualSnapshotExecutor.finish(snapshotJob);
        assertThat(snapshotJob.end()).isEqualTo(new End.Aborted());
        assertThat(target.calls).containsExactly("begin", "discard");
    }

    @Test
    void writes_nothing_once_it_is_cancelled() {
        RecordingTarget target = new RecordingTarget();
        SnapshotJob snapshotJob = begin(node, target);
        snapshotJob.cancel();
        ManualSnapshotExecutor.finish(snapshotJob);
        assertThat(snapshotJob.stage()).isEqualTo(Stage.OVER);
        assertThat(snapshotJob.end()).isEqualTo(new End.Aborted());
        assertThat(target.bytes()).isEmpty();
        assertThat(target.calls).containsExactly("discard");
    }

    @Test
    void reports_a_write_error() {
        IOException full = new IOException("No space left on device");
        SnapshotJob snapshotJob = begin(node, new RecordingTarget() {
            @Override
            public void write(byte[] bytes, int length) throws IOException {
                throw full;
            }
        });
        ManualSnapshotExecutor.finish(snapshotJob);
        assertThat(snapshotJob.end()).isEqualTo(new End.IoFailure(full));
    }

    @Test
    void pauses_between_keys_for_the_configured_delay() {
        node.set(0, "a", "1");
        node.set(0, "b", "2");
        SnapshotJob snapshotJob = begin(node, new RecordingTarget());
        snapshotJob.keyDelay(3_000_000_000L);
        long before = node.clock.nanos();
        ManualSnapshotExecutor.finish(snapshotJob);
        assertThat(node.clock.nanos() - before).isBetween(6_000_000_000L, 6_100_000_000L);
        // The job sleeps in short intervals, so that it notices when the delay is removed or the job is cancelled.
        assertThat(node.snapshotRunner.longestPauseNanos).isEqualTo(10_000_000);
        assertThat(snapshotJob.progress()).isGreaterThan(600);
    }

    private static StoredKey entry(Database database, String key) {
        StoredKey entry = database.find(SnapshotFixture.bytes(key));
        if (entry == null) {
            throw new AssertionError("no key " + key);
        }
        return entry;
    }

    private static RdbMetadataSource facts(Optional<ReplicationPosition> position, Optional<String> marker) {
        return new RdbMetadataSource() {
            @Override
            public Optional<ReplicationPosition> position() {
                return position;
            }

            @Override
            public Optional<String> marker() {
                return marker;
            }
        };
    }
}
