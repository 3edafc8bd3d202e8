package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.sharding.ShardRecord;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Speaks `REPLICASET CUT` with one shard. See `docs/development/shard-protocol.md`.
final class CutConnections implements CutShard {
    /// Shorter than a master's longest pause, and than the time before a data node's first keepalive newline.
    private static final Duration SNAPSHOT_START_TIMEOUT = Duration.ofMillis(900);

    /// Short, because writes are paused while the data node catches up.
    private static final Duration PAUSED_POLL_INTERVAL = Duration.ofMillis(2);

    private final BackupSource source;
    private final CutMaster master;
    private final NodeConnection node;
    private HistoryPosition masterPosition = new HistoryPosition(0, 0);

    CutConnections(BackupSource source) throws IOException {
        this.source = source;
        this.master = new CutMaster(source.master(), source.connect(source.master()));
        try {
            this.node = source.connect(source.node());
        } catch (IOException failed) {
            master.close();
            throw failed;
        }
    }

    @Override
    public Optional<String> prepare() throws IOException, InterruptedException {
        try {
            masterPosition = master.check().position();
            // Catch up before the pause, so that little remains to wait for during it.
            source.awaitPosition(node, masterPosition, BackupSource.POLL_INTERVAL);
            CutMaster.call(node, source.node(), "RESERVE", BackupSource.REPLY);
            return Optional.empty();
        } catch (TryAgain notYet) {
            return Optional.of(PlainReason.of(notYet));
        }
    }

    @Override
    public ShardRecord hold() throws IOException {
        CutMaster.State held = master.hold(BackupSource.REPLY);
        masterPosition = held.position();
        return held.record();
    }

    @Override
    public void beginSnapshot() throws IOException, InterruptedException {
        String host = source.node().host();
        HistoryPosition reached = source.awaitPosition(node, masterPosition, PAUSED_POLL_INTERVAL);
        if (reached.historyEpoch() != masterPosition.historyEpoch()) {
            throw new IOException(
                    host + " has a later master than " + source.master().host());
        }
        node.send(List.of("SYNC"));
        RespReply reply = node.poll(SNAPSHOT_START_TIMEOUT, BackupSource.REPLY)
                .orElseThrow(() -> new TryAgain(host + " did not begin its snapshot in time"));
        if (reply instanceof RespReply.Failure(String why)) {
            throw new IOException(host + " refused to send a snapshot: " + why);
        }
    }

    @Override
    public void release() throws IOException {
        master.release();
    }

    @Override
    public Optional<String> confirm() throws IOException {
        return master.confirm();
    }

    @Override
    public TransferResult saveTo(BackupFiles backups, String path) throws IOException {
        return source.receive(node, backups, path);
    }

    @Override
    public void close() {
        master.close();
        node.close();
    }
}
