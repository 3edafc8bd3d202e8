package io.redisreplicaset.datanode.transport.link;

import io.redisreplicaset.datanode.command.MigrationControl;
import io.redisreplicaset.datanode.command.client.KeyMigration;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The pool of connections to MIGRATE targets. They stay open for a while, because migrations typically move many keys
/// in small batches.
public final class MigrateConnectionPool implements MigrationControl, EventLoopTask, InfoSource {
    /// The idle timeout of a MIGRATE connection, as in Redis.
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// Limits idle connections. Active ones are bounded by the number of clients.
    private static final int MAX_IDLE = 64;

    private final MainEventLoop mainLoop;
    private final List<MigrateConnection> links = new ArrayList<>();

    public MigrateConnectionPool(MainEventLoop mainLoop) {
        this.mainLoop = mainLoop;
    }

    @Override
    public void send(KeyMigration transfer) {
        MigrateConnection.PoolKey poolKey = MigrateConnection.PoolKey.of(transfer.target());
        for (MigrateConnection link : links) {
            if (link.isIdle() && link.poolKey().equals(poolKey)) {
                link.begin(transfer);
                return;
            }
        }
        open(poolKey, transfer);
    }

    private void open(MigrateConnection.PoolKey poolKey, KeyMigration transfer) {
        MigrateConnection link = new MigrateConnection(mainLoop, poolKey, this::closed);
        links.add(link);
        link.begin(transfer);
    }

    private void closed(MigrateConnection link, @Nullable KeyMigration unserved) {
        links.remove(link);
        if (unserved != null) {
            open(link.poolKey(), unserved);
        }
    }

    @Override
    public void tick(long nowNanos) {
        if (links.isEmpty()) {
            return;
        }
        long idle = links.stream().filter(MigrateConnection::isIdle).count();
        for (MigrateConnection link : List.copyOf(links)) {
            boolean isTooMuch = idle > MAX_IDLE && link.isIdle();
            link.closeIfTimedOut(nowNanos, isTooMuch ? 0 : IDLE_NANOS);
            idle -= isTooMuch ? 1 : 0;
        }
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("stats")) {
            lines.add("migrate_cached_sockets", links.size());
        }
    }
}
