package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// DEBUG LOADAOF: drops the data set and reloads it from the AOF while the calling client waits.
final class AofReload implements BlockReason.DeferredReply {
    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final AofBuffer aofBuffer;
    private final MemoryLimits memoryLimits;
    private final AppendOnlyFile file;
    private @Nullable AofReplay replay;
    private boolean isOver;
    private String failure = "";

    AofReload(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            AofBuffer aofBuffer,
            MemoryLimits memoryLimits,
            AppendOnlyFile file) {
        this.env = env;
        this.stats = stats;
        this.dataset = dataset;
        this.aofBuffer = aofBuffer;
        this.memoryLimits = memoryLimits;
        this.file = file;
    }

    void runSlice() {
        if (isOver || (replay == null && file.rewrites.isInProgress())) {
            return;
        }
        try {
            if (replay == null) {
                replay = begin();
            }
            if (replay.runSlice()) {
                if (file.writer.stage() == AofWriter.Stage.LISTED) {
                    file.ports.worker().await(file.writer.directory()::resume);
                    file.writer.resume();
                }
                env.log().warning("Append Only File loaded by DEBUG LOADAOF");
                end("");
            }
        } catch (IOException | AofReplay.Failure failed) {
            end(String.valueOf(failed.getMessage()));
            if (replay != null) {
                // Memory holds only part of the AOF, so the AOF must be neither appended to nor rewritten.
                env.settings().set(Directives.APPEND_ONLY, false);
                file.writer.turnOff();
                env.log().warning("DEBUG LOADAOF failed, and appendonly is turned off: " + failure);
            }
        }
    }

    private AofReplay begin() throws IOException {
        if (!file.writer.flush()) {
            throw new IOException("pending writes could not be flushed to disk");
        }
        return new AofReplay(
                env, stats, dataset, aofBuffer, memoryLimits, file, AofReplay.listParts(file), new MemoryPeak());
    }

    long nanosUntilNextRun(long nowNanos) {
        return replay == null ? Long.MAX_VALUE : replay.nanosUntilNextRun(nowNanos);
    }

    void cancel() {
        if (!isOver) {
            end("a full sync is replacing the data");
        }
    }

    private void end(String why) {
        isOver = true;
        failure = why;
        if (replay != null) {
            replay.close();
            dataset.state().endLoading();
        }
    }

    @Override
    public boolean isKnown() {
        return isOver;
    }

    @Override
    public void write(RespWriter reply) {
        if (failure.isEmpty()) {
            reply.ok();
        } else {
            reply.error("ERR Error trying to load the append-only file: " + failure);
        }
    }
}
