package io.redisreplicaset.datanode.engine.cut;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import org.jspecify.annotations.Nullable;

/// `REPLICASET CUT`, with which a backup Job takes the snapshots of all shards at one instant.
public final class CutCommand implements EventLoopTask {
    private static final long MAX_RESERVATION_NANOS = 300_000_000_000L;

    private final Clock clock;
    private final Replication replication;
    private final CutPause pause;

    /// Postpones automatic saves, for at most half of the time. A data node writes one snapshot at a time, and many
    /// shards would otherwise rarely be idle together.
    private final RationedLease reservation;

    private @Nullable Client reservedFor;

    public CutCommand(Environment env, ShardMaster master, Replication replication, SnapshotScheduler scheduler) {
        this.clock = env.clock();
        this.replication = replication;
        this.pause = new CutPause(master, env.latency(), clock.nanos());
        this.reservation = new RationedLease(MAX_RESERVATION_NANOS, 1, clock.nanos());
        scheduler.reserveWhile(() -> reservedFor != null);
    }

    public void run(Invocation in) {
        if (in.node().scripts().isBusy()) {
            throw new ErrorReply("TRYAGAIN A script is running");
        }
        long clientId = in.client().id();
        switch (Ascii.lowerCase(in.text(2))) {
            case "reserve" -> reserve(in);
            case "check" -> write(in.reply(), pause.check(clock.nanos()));
            case "hold" -> write(in.reply(), pause.hold(clientId, clock.nanos()));
            case "release" -> {
                pause.release(clientId, clock.nanos());
                in.reply().ok();
            }
            case "confirm" -> {
                pause.confirm(clientId);
                in.reply().ok();
            }
            default -> throw ErrorReply.unknownSubcommand(in.text(2), "REPLICASET");
        }
    }

    private void reserve(Invocation in) {
        if (reservation.isAvailable(clock.nanos())) {
            reservation.acquire(in.client().id(), clock.nanos());
            reservedFor = in.client();
        }
        if (!replication.prepareCut(in.client(), clock.nanos())) {
            throw new ErrorReply("TRYAGAIN Another snapshot is being written or sent");
        }
        in.reply().ok();
    }

    private void write(RespWriter reply, CutPause.State state) {
        MapWriter fields = new MapWriter(reply);
        fields.integer("epoch", state.epoch());
        fields.integer("offset", replication.offset());
        fields.text("replid", replication.replicationId());
        fields.field("record").bulk(state.record().toString());
        fields.end();
    }

    @Override
    public void endOfIteration(long nowNanos) {
        pause.endIfVoid(nowNanos);
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return pause.remainingNanos(nowNanos);
    }

    @Override
    public void tick(long nowNanos) {
        // The Job's connection becomes a replica's when it sends SYNC.
        if (reservedFor != null && (reservedFor.isReplica() || reservation.remainingNanos(nowNanos) == 0)) {
            endReservation();
        }
    }

    @Override
    public void onClientDisconnected(Client client) {
        pause.disconnected(client.id(), clock.nanos());
        if (reservation.isHeldBy(client.id())) {
            endReservation();
        }
    }

    private void endReservation() {
        reservedFor = null;
        reservation.release(clock.nanos());
    }
}
