package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.master.ReplicaPeer;
import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.replication.BacklogRange;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.ReplicationHistory;
import io.redisreplicaset.datanode.replication.backlog.Backlog;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import io.redisreplicaset.datanode.replication.replica.SnapshotReader;
import io.redisreplicaset.datanode.replication.replica.UpstreamLink;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Produces INFO replication and ROLE, in Redis's field order, because Sentinels and tools parse them.
final class ReplicationInfo {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final Settings settings;
    private final Clock clock;
    private final ReplicationLineage lineage;
    private final ReplicaRegistry roster;
    private final UpstreamFollower follower;
    private final Failover failover;
    private final BooleanSupplier isMaster;
    private Optional<UpstreamFollower> sourceLink = Optional.empty();

    /// @param isMaster whether to report `role:master`. In a replica set only the elected master does, so that
    ///     clients do not mistake a node that replicates from no one for the master
    ReplicationInfo(
            Settings settings,
            Clock clock,
            ReplicationLineage lineage,
            ReplicaRegistry roster,
            UpstreamFollower follower,
            Failover failover,
            BooleanSupplier isMaster) {
        this.settings = settings;
        this.clock = clock;
        this.lineage = lineage;
        this.roster = roster;
        this.follower = follower;
        this.failover = failover;
        this.isMaster = isMaster;
    }

    /// Sets the link to an external source, which an importing master reports as its upstream.
    void showSource(Optional<UpstreamFollower> link) {
        sourceLink = link;
    }

    private UpstreamFollower shown() {
        return sourceLink.orElse(follower);
    }

    void describe(InfoLines lines) {
        long now = clock.nanos();
        boolean isMaster = this.isMaster.getAsBoolean();
        lines.add("role", isMaster ? "master" : "slave");
        if (!isMaster) {
            upstream(lines, now);
        }
        lines.add("connected_slaves", roster.replicas().size());
        if (settings.getLong(Directives.MIN_REPLICAS_TO_WRITE) > 0
                && settings.getLong(Directives.MIN_REPLICAS_MAX_LAG_SECONDS) > 0) {
            lines.add("min_slaves_good_slaves", roster.good());
        }
        replicas(lines, now);
        history(lines);
    }

    BacklogReport backlogReport() {
        long now = clock.nanos();
        Backlog backlog = roster.backlog();
        return new BacklogReport(
                backlog.reachSeconds(now),
                backlog.diskBytes(),
                backlog.diskLimitBytes(),
                backlog.diskError(),
                roster.backPressure().throttledBy(now),
                roster.backPressure().throttledMillis());
    }

    /// Adds the fields that Redis lacks. They go to INFO stats, so that INFO replication stays as in Redis.
    void describeBacklog(InfoLines lines) {
        BacklogReport report = backlogReport();
        String working = report.diskLimitBytes() > 0 ? "ok" : "off";
        lines.add("repl_backlog_seconds", report.reachSeconds())
                .add("repl_backlog_disk_bytes", report.diskBytes())
                .add("repl_backlog_disk_limit", report.diskLimitBytes())
                .add("repl_backlog_disk_status", report.diskError().isEmpty() ? working : "err")
                .add("repl_throttled", !report.throttledBy().isEmpty())
                .add("repl_throttled_ms", report.throttledMillis());
    }

    private void upstream(InfoLines lines, long nowNanos) {
        UpstreamLink link = shown().link();
        lines.add("master_host", link.host())
                .add("master_port", link.port())
                .add("master_link_status", link.isConnected() ? "up" : "down")
                .add("master_last_io_seconds_ago", link.isConnected() ? secondsAgo(link, nowNanos) : -1)
                .add("master_sync_in_progress", link.state().isTransfer())
                .add("slave_read_repl_offset", lineage.offset() + shown().pendingBytes())
                .add("slave_repl_offset", lineage.offset());
        if (link.state().isTransfer()) {
            transfer(lines, secondsAgo(link, nowNanos));
        }
        if (!link.isConnected()) {
            long down = link.downNanos(nowNanos);
            lines.add("master_link_down_since_seconds", down < 0 ? -1 : down / NANOS_PER_SECOND);
        }
        lines.add("slave_priority", settings.getLong(Directives.REPLICA_PRIORITY))
                .add("slave_read_only", settings.isOn(Directives.REPLICA_READ_ONLY))
                .add("replica_announced", settings.isOn(Directives.REPLICA_ANNOUNCED));
    }

    private static long secondsAgo(UpstreamLink link, long nowNanos) {
        return (nowNanos - link.lastReceivedNanos()) / NANOS_PER_SECOND;
    }

    private void transfer(InfoLines lines, long lastIoSecondsAgo) {
        SnapshotReader snapshot = shown().snapshot();
        long total = snapshot == null ? 0 : snapshot.bytesExpected();
        long read = snapshot == null ? 0 : snapshot.bytesRead();
        lines.add("master_sync_total_bytes", total)
                .add("master_sync_read_bytes", read)
                .add("master_sync_left_bytes", Math.max(0, total - read))
                .add("master_sync_perc", String.format(Locale.ROOT, "%.2f", total == 0 ? 0 : read * 100.0 / total))
                .add("master_sync_last_io_seconds_ago", lastIoSecondsAgo);
    }

    private void replicas(InfoLines lines, long nowNanos) {
        int number = 0;
        for (ReplicaPeer peer : roster.replicas()) {
            ReplicaSession session = peer.attachedSession();
            lines.add(
                    "slave" + number++,
                    "ip=" + peer.host() + ",port=" + peer.listeningPort + ",state=" + session.infoState() + ",offset="
                            + session.ackedOffset() + ",lag="
                            + (session.hasSnapshot() ? session.lagSeconds(nowNanos) : 0));
        }
    }

    private void history(InfoLines lines) {
        ReplicationHistory history = lineage.history();
        Optional<BacklogRange> kept = roster.backlog().range();
        lines.add("master_failover_state", failover.stateWord())
                .add("master_replid", history.id().hex())
                .add("master_replid2", lineage.secondId())
                .add("master_repl_offset", lineage.offset())
                .add("second_repl_offset", history.secondOffset())
                .add("repl_backlog_active", kept.isPresent())
                .add("repl_backlog_size", lineage.stream().capacityBytes())
                .add(
                        "repl_backlog_first_byte_offset",
                        kept.map(BacklogRange::firstOffset).orElse(0L))
                .add(
                        "repl_backlog_histlen",
                        kept.map(range -> range.endOffset() - range.firstOffset() + 1)
                                .orElse(0L));
    }

    void role(RespWriter reply) {
        if (!isMaster.getAsBoolean()) {
            UpstreamLink link = shown().link();
            reply.array(5);
            reply.bulk("slave");
            reply.bulk(link.host());
            reply.integer(link.port());
            reply.bulk(link.state().roleState());
            reply.integer(link.isConnected() ? lineage.offset() : -1);
            return;
        }
        List<ReplicaPeer> online = roster.replicas().stream()
                .filter(peer -> peer.attachedSession().hasSnapshot())
                .toList();
        reply.array(3);
        reply.bulk("master");
        reply.integer(lineage.offset());
        reply.array(online.size());
        for (ReplicaPeer peer : online) {
            reply.array(3);
            reply.bulk(peer.host());
            reply.bulk(peer.listeningPort);
            reply.bulk(peer.attachedSession().ackedOffset());
        }
    }
}
