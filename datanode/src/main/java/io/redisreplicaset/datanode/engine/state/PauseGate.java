package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import java.util.EnumSet;
import java.util.Set;

/// Tracks the pauses from CLIENT PAUSE, FAILOVER, backups and shutdown, and decides which requests must wait.
public final class PauseGate {
    private long endMillis;
    private boolean onlyWrites;
    private boolean isSet;

    private final Set<WritePauseReason> holds = EnumSet.noneOf(WritePauseReason.class);

    /// Starts or extends a CLIENT PAUSE. The later deadline wins, and ALL wins over WRITE.
    public void pause(long untilMillis, boolean writesAlone, long nowMillis) {
        boolean isRunning = isPausedByClient(nowMillis);
        onlyWrites = isRunning ? onlyWrites && writesAlone : writesAlone;
        endMillis = isRunning ? Math.max(endMillis, untilMillis) : untilMillis;
        isSet = true;
    }

    public void end() {
        isSet = false;
    }

    public void holdWrites(WritePauseReason why, boolean enabled) {
        if (enabled) {
            holds.add(why);
        } else {
            holds.remove(why);
        }
    }

    public boolean isPaused(long nowMillis) {
        return !holds.isEmpty() || isPausedByClient(nowMillis);
    }

    /// CLIENT PAUSE is in force.
    public boolean isPausedByClient(long nowMillis) {
        return isSet && nowMillis < endMillis;
    }

    public void endIfOver(long nowMillis) {
        isSet = isPausedByClient(nowMillis);
    }

    public boolean holdsAll(long nowMillis) {
        return isPausedByClient(nowMillis) && !onlyWrites;
    }

    public boolean holds(EffectiveFlags request, long nowMillis) {
        boolean writes = request.has(CommandFlag.WRITE) || request.has(CommandFlag.MAY_REPLICATE);
        return writes ? isPaused(nowMillis) : holdsAll(nowMillis);
    }

    /// Adds Valkey's `paused_*` fields of INFO. The timeout is that of CLIENT PAUSE.
    public void describe(InfoLines lines, long nowMillis) {
        boolean isByClient = isPausedByClient(nowMillis);
        String actions = holdsAll(nowMillis) ? "all" : "write";
        lines.add("paused_reason", isByClient ? "client_pause" : holdReason())
                .add("paused_actions", isPaused(nowMillis) ? actions : "none")
                .add("paused_timeout_milliseconds", isByClient ? endMillis - nowMillis : 0);
    }

    private String holdReason() {
        if (holds.isEmpty()) {
            return "none";
        }
        return switch (holds.iterator().next()) {
            case SHUTDOWN -> "shutdown_in_progress";
            case FAILOVER -> "failover_in_progress";
            case BACKUP -> "backup_in_progress";
        };
    }
}
