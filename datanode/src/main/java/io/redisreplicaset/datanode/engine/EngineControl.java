package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.NodeControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.engine.clients.BlockedClients;
import io.redisreplicaset.datanode.engine.dispatch.Dispatcher;
import io.redisreplicaset.datanode.engine.expiry.Expiry;
import io.redisreplicaset.datanode.engine.info.InfoReport;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.ProcessControl;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import java.util.List;

/// Implements server-wide operations such as CLIENT PAUSE, DEBUG and SHUTDOWN, by calling the component responsible for
/// each.
record EngineControl(
        Environment env,
        Dataset dataset,
        AofBuffer aofBuffer,
        MemoryUse memoryUse,
        ProcessControl process,
        Dispatcher dispatcher,
        PauseGate pause,
        BlockedClients blocked,
        Expiry expiry,
        InfoReport info,
        Cron cron)
        implements NodeControl {
    @Override
    public boolean runTransaction(Invocation exec, Transaction transaction) {
        return dispatcher.runTransaction(exec, transaction);
    }

    @Override
    public void pauseClients(long endMillis, boolean onlyWrites) {
        pause.pause(endMillis, onlyWrites, env.clock().unixMillis());
    }

    @Override
    public boolean unblock(Client client, boolean isError) {
        return blocked.unblock(client, isError);
    }

    @Override
    public long unixMicros() {
        return env.clock().unixMicros();
    }

    @Override
    public void resumeClients() {
        pause.end();
    }

    @Override
    public void activeExpiry(boolean enabled) {
        expiry.activeExpiryEnabled(enabled);
    }

    @Override
    public void pauseTicks(boolean enabled) {
        cron.pause(enabled);
    }

    @Override
    public void skipChecksums(boolean enabled) {
        dataset.state().skipChecksums(enabled);
    }

    @Override
    public boolean skipsChecksums() {
        return dataset.state().skipsChecksums();
    }

    @Override
    public String info(List<String> sections) {
        return info.render(sections);
    }

    @Override
    public MemoryUsage memory() {
        return memoryUse.usage(dataset.keyspace(), aofBuffer);
    }

    @Override
    public void purgeMemory() {
        memoryUse.purge();
        dataset.keyspace().beginCompaction(false);
    }

    @Override
    public void shutdown(SaveOnExit save, boolean withoutWaiting, boolean force) {
        process.shutdown(save, withoutWaiting, force);
    }

    @Override
    public boolean abortShutdown() {
        return process.abortShutdown();
    }

    @Override
    public void crash() {
        process.crash();
    }

    @Override
    public void reload(boolean save, boolean flush, boolean merge) {
        process.reload(save, flush, merge);
    }

    @Override
    public void log(String line) {
        env.log().warning(line);
    }

    @Override
    public void logVerbose(String line) {
        env.log().verbose(line);
    }
}
