package io.redisreplicaset.datanode.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.MembershipUnderTest;
import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.ReplicaSink;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.engine.replica.UpstreamLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.persistence.disk.ManualDiskWorker;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.backlog.Backlogs;
import io.redisreplicaset.datanode.replication.replica.LinkEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests replication under the control of the replica set's failover protocol.
final class SetReplicationTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ReplicationLineage lineage = new ReplicationLineage(
            node.core.env(),
            node.core.writePath().stream(),
            node.core.writePath().propagation());
    private final MembershipUnderTest membership = new MembershipUnderTest();
    private final ReplicaRegistry registry = new ReplicaRegistry(
            node.core.env(),
            node.core.diagnostics().stats(),
            node.core.dataset().keyspace(),
            node.core.writePath(),
            node.core.memoryLimits(),
            Backlogs.inMemory(node.core.writePath().stream()),
            connection -> {
                throw new IllegalStateException("nobody follows this node");
            },
            () -> true);
    private final UpstreamFollower follower = new UpstreamFollower(
            node.core.env(),
            node.core.diagnostics().stats(),
            node.core.dataset().keyspace(),
            node.core.memoryLimits().reservations(),
            node.core.clientState().clients(),
            node.applier,
            membership,
            (host, port, listener) -> {
                throw new IllegalStateException("no network here");
            },
            new ReplicaSink(
                    node.core.writePath().stream(),
                    node.core.writePath().aofBuffer(),
                    lineage,
                    membership,
                    new UpstreamLoads(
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
                            new SnapshotDisk(new ManualDiskWorker(), Runnable::run, 1)),
                    node.commands(),
                    () -> {}));
    private final SetReplication replication = new SetReplication(
            node.core.env().clock(),
            node.core.writePath().stream(),
            lineage,
            registry,
            follower,
            () -> {},
            () -> BacklogReport.NONE,
            List::of);

    private void fails(String what) {
        follower.link().next(new LinkEvent.Follow("10.0.0.1", 6379), node.clock.nanos());
        follower.link().next(new LinkEvent.ApplyFailed(what), node.clock.nanos());
    }

    @Test
    void the_error_of_a_failed_replicated_command_is_still_reported_after_the_link_closes() {
        fails("could not apply 'hset' of its master");

        replication.closeUpstream();

        assertThat(replication.link().failure()).isEqualTo("could not apply 'hset' of its master");
    }

    /// A master receives no replication stream that could clear the apply error, and a rolling update waits for it
    /// to clear.
    @Test
    void promotion_clears_the_replication_apply_error() {
        fails("could not apply 'hset' of its master");

        replication.closeUpstream();
        replication.shiftReplicationId();

        assertThat(replication.link().failure()).isEmpty();
    }
}
