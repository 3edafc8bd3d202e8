package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.MembershipUnderTest;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.UpstreamStream.ApplyError;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests how a replica handles a replicated command that fails to apply.
final class UpstreamStreamTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final List<Long> applied = new ArrayList<>();
    private boolean isMember = true;
    private boolean takesMarkers = true;

    private final SetMembership membership = new MembershipUnderTest() {
        @Override
        public boolean isMember() {
            return isMember;
        }

        @Override
        public void applied(long endOffset) {
            applied.add(endOffset);
        }

        @Override
        public boolean mayContinueWith(String markerText) {
            return takesMarkers;
        }
    };

    private final ReplicationLineage lineage = new ReplicationLineage(
            node.core.env(),
            node.core.writePath().stream(),
            node.core.writePath().propagation());
    private UpstreamStream stream = stream();

    private UpstreamStream stream() {
        node.dependencies.isReplica = true;
        Client upstream = new Client(99, new FakeConnection("10.9.9.9:6379"), node.clock.unixMillis());
        upstream.kind(Client.Kind.UPSTREAM);
        SnapshotDisk disk = new SnapshotDisk(new ManualDiskWorker(), Runnable::run, 1);
        var loads = new UpstreamLoads(
                node.core.env(),
                node.core.dataset(),
                node.core.memoryLimits().use(),
                lineage,
                () -> {},
                membership,
                new SnapshotLoads(
                        node.core.env(),
                        node.core.dataset(),
                        node.core.memoryLimits().use(),
                        node.core.clientState()),
                disk);
        ReplicationSink intake = new ReplicaSink(
                node.core.writePath().stream(),
                node.core.writePath().aofBuffer(),
                lineage,
                membership,
                loads,
                node.commands(),
                () -> {});
        return new UpstreamStream(
                node.core.env(),
                node.core.diagnostics().stats(),
                node.core.dataset().keyspace(),
                node.core.memoryLimits().reservations(),
                node.applier,
                upstream,
                intake,
                membership);
    }

    private void take(String... lines) {
        RespWriter bytes = new RespWriter();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            bytes.array(words.length);
            for (String word : words) {
                bytes.bulk(word);
            }
        }
        stream.take(bytes.buffer(), 0, bytes.length());
    }

    @Test
    void a_managed_replica_stops_replicating_at_a_failed_command_without_advancing_its_offset() {
        take("SET key 1", "INCRBYFLOAT key nonsense", "SET other 2");

        assertThat(stream.applyError())
                .isEqualTo(new ApplyError(
                        "could not apply 'incrbyfloat' of its master: value is not a valid float",
                        ApplyError.Kind.REFUSED));
        assertThat(node.takePropagated()).containsExactly("SET key 1");
        assertThat(applied).containsExactly(node.core.writePath().stream().offset());
        assertThat(node.stored(0)).isEqualTo(1);
    }

    @Test
    void a_partially_applied_transaction_does_not_advance_the_offset() {
        take("MULTI", "SET key 1", "INCR key", "SELECT 99", "EXEC", "SET other 2");

        assertThat(stream.applyError())
                .isEqualTo(new ApplyError(
                        "could not apply 'select' of its master: DB index is out of range",
                        ApplyError.Kind.HALF_APPLIED));
        assertThat(node.takePropagated()).isEmpty();
        assertThat(applied).isEmpty();
    }

    @Test
    void an_apply_error_contains_no_keys_or_values() {
        take("HNEXT secret-key field secret-value");

        assertThat(stream.applyError())
                .isEqualTo(new ApplyError(
                        "could not apply 'hnext' of its master: unknown command 'HNEXT'", ApplyError.Kind.REFUSED));
    }

    @Test
    void a_failed_spublish_does_not_stop_replication() {
        take("SPUBLISH channel", "SET key 1");

        assertThat(stream.applyError()).isNull();
        assertThat(node.takePropagated()).containsExactly("SPUBLISH channel", "SET key 1");
        assertThat(node.core.diagnostics().stats().unexpectedErrorReplies).isEqualTo(1);
    }

    @Test
    void a_replica_stops_replicating_at_an_invalid_epoch_marker() {
        takesMarkers = false;
        take("SET key 1", "PUBLISH " + HistoryMarker.CHANNEL + " nonsense", "SET other 2");

        assertThat(stream.applyError())
                .isEqualTo(new ApplyError(
                        "rejected an epoch marker from its master that does not continue its replication " + "stream",
                        ApplyError.Kind.FOREIGN_MARKER));
        assertThat(node.takePropagated()).containsExactly("SET key 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void a_standalone_replica_stops_replicating_at_an_unknown_command(String readOnly) {
        isMember = false;
        node.client().send("CONFIG SET replica-read-only " + readOnly);
        take("SET key 1", "ARSET array 0 value", "SET other 2");

        assertThat(stream.applyError()).isNotNull();
        assertThat(node.takePropagated()).containsExactly("SET key 1");
    }

    @Test
    void a_writable_replica_logs_a_failed_command_and_continues() {
        isMember = false;
        node.client().send("CONFIG SET replica-read-only no");
        take("SET key text", "INCR key", "SET key 1");

        assertThat(stream.applyError()).isNull();
        assertThat(node.takePropagated()).containsExactly("SET key text", "INCR key", "SET key 1");
        assertThat(node.core.diagnostics().stats().unexpectedErrorReplies).isEqualTo(1);
        assertThat(node.logged).anyMatch(line -> line.startsWith("== CRITICAL == This replica is sending an error"));
    }

    @Test
    void resuming_in_an_out_of_range_database_fails_without_applying_writes() {
        lineage.upstreamDatabase(99);
        stream = stream();
        take("PING", "SET key 1");

        assertThat(stream.applyError())
                .isEqualTo(new ApplyError(
                        "could not apply 'select' of its master: DB index is out of range", ApplyError.Kind.REFUSED));
        assertThat(node.stored(0)).isZero();
        assertThat(lineage.upstreamDatabase()).isEqualTo(99);
    }

    @Test
    void resuming_in_an_out_of_range_database_succeeds_if_select_comes_first() {
        lineage.upstreamDatabase(99);
        stream = stream();
        take("PING", "SELECT 1", "SET key 1");

        assertThat(stream.applyError()).isNull();
        assertThat(node.stored(1)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"panic", "panic-on-replicas"})
    void propagation_error_behavior_panic_stops_only_a_read_only_standalone_replica(String behavior) {
        isMember = false;
        node.client().send("CONFIG SET replica-read-only no propagation-error-behavior " + behavior);
        take("SET key text", "INCR key");
        node.client().send("CONFIG SET replica-read-only yes");

        assertThatThrownBy(() -> take("HNEXT hash")).hasMessageContaining("could not apply 'hnext'");
    }

    @Test
    void a_managed_replica_ignores_propagation_error_behavior_panic() {
        node.client().send("CONFIG SET propagation-error-behavior panic");

        take("HNEXT hash");

        assertThat(stream.applyError()).isNotNull();
    }
}
