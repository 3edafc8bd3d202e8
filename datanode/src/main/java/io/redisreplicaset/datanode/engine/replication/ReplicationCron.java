package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.master.ReplicaSnapshots;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;

/// Periodic replication work: appends the master's PING and GETACK to the stream, and frees an unused backlog. Main
/// thread only.
final class ReplicationCron {
    private static final byte[] PING = Ascii.bytes("*1\r\n$4\r\nPING\r\n");
    private static final byte[] GETACK = Ascii.bytes("*3\r\n$8\r\nREPLCONF\r\n$6\r\nGETACK\r\n$1\r\n*\r\n");
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final Environment env;
    private final ReplicationStream stream;
    private final ReplicationControl replication;
    private final SetMembership membership;
    private final ReplicationLineage lineage;
    private final ReplicaRegistry roster;
    private final ReplicaSnapshots snapshots;
    private final RespWriter scratch = new RespWriter(256);
    private boolean acksAreWanted;
    private long lastPingNanos;

    ReplicationCron(
            Environment env,
            ReplicationStream stream,
            ReplicationControl replication,
            SetMembership membership,
            ReplicationLineage lineage,
            ReplicaRegistry roster,
            ReplicaSnapshots snapshots) {
        this.env = env;
        this.stream = stream;
        this.replication = replication;
        this.membership = membership;
        this.lineage = lineage;
        this.roster = roster;
        this.snapshots = snapshots;
        this.lastPingNanos = env.clock().nanos();
    }

    /// Appends a server-generated command to the replication stream, if this node is the master.
    void append(byte[]... arguments) {
        if (stream.hasBacklog() && replication.producesStream()) {
            scratch.clear();
            scratch.request(arguments);
            stream.append(scratch.buffer(), 0, scratch.length());
        }
    }

    void wantAcks() {
        // Send no GETACK during FAILOVER, because it would advance the offset that the target replica must catch up to.
        // Replicas ack every second anyway.
        acksAreWanted |= !replication.isFailingOver();
    }

    /// Sends one GETACK for all acks requested in this event-loop iteration.
    void askForAcks() {
        if (acksAreWanted && !membership.isPausedForSwitchover()) {
            acksAreWanted = false;
            if (replication.producesStream() && stream.hasBacklog()) {
                stream.append(GETACK, 0, GETACK.length);
            }
        }
    }

    /// On the top-level master, appends a periodic PING, so that all direct and chained replicas know it is alive.
    void ping(long nowNanos) {
        long period = env.settings().getLong(Directives.REPL_PING_PERIOD_SECONDS) * NANOS_PER_SECOND;
        if (nowNanos - lastPingNanos < period || membership.isPausedForSwitchover()) {
            return;
        }
        lastPingNanos = nowNanos;
        if (replication.producesStream()
                && stream.hasBacklog()
                && !roster.attached().isEmpty()
                && !replication.isFailingOver()) {
            stream.append(PING, 0, PING.length);
        }
    }

    void endUnusedBacklog(long nowNanos) {
        long ttlNanos = Math.multiplyExact(
                Math.min(env.settings().getLong(Directives.REPL_BACKLOG_TTL_SECONDS), Integer.MAX_VALUE),
                NANOS_PER_SECOND);
        boolean isUnused = ttlNanos > 0
                && replication.producesStream()
                && !membership.isMember()
                && stream.hasBacklog()
                && roster.attached().isEmpty()
                && snapshots.isIdle()
                && !replication.isFailingOver()
                && nowNanos - roster.emptySinceNanos() > ttlNanos;
        if (isUnused) {
            lineage.forget();
            env.log()
                    .notice("Replication backlog freed after " + ttlNanos / NANOS_PER_SECOND
                            + " seconds without connected replicas.");
        }
    }
}
