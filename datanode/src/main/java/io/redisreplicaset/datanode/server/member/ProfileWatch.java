package io.redisreplicaset.datanode.server.member;

import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Profile;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Rereads the mounted profile, so that a member that has missed the operator's update still drops removed users and
/// retired passwords. The file is read on a background thread, because a hung mount must not stall the main thread.
public final class ProfileWatch implements EventLoopTask {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ProfileFiles files;
    private final ProfileCommand command;
    private final Supplier<ServerContext> node;
    private final Executor reader;
    private final NodeLog log;

    private @Nullable FutureTask<Profile> reading;
    private long startedNanos;
    private String lastWarning = "";

    /// @param reader runs one read at a time
    public ProfileWatch(
            ProfileFiles files, ProfileCommand command, Supplier<ServerContext> node, Executor reader, NodeLog log) {
        this.files = files;
        this.command = command;
        this.node = node;
        this.reader = reader;
        this.log = log;
    }

    @Override
    public void tick(long nowNanos) {
        FutureTask<Profile> last = reading;
        if (last != null) {
            if (!last.isDone()
                    || nowNanos - startedNanos < INTERVAL_NANOS
                    || node.get().scripts().isBusy()) {
                return;
            }
            apply(last);
        }
        startedNanos = nowNanos;
        reading = new FutureTask<>(files::readMounted);
        reader.execute(reading);
    }

    /// A refused profile is tried again with each read, because some settings are refused only while data is loading.
    private void apply(FutureTask<Profile> read) {
        if (read.state() == Future.State.FAILED) {
            warnOnce(read.exceptionNow());
            return;
        }
        try {
            command.applyMounted(node.get(), read.resultNow());
            lastWarning = "";
        } catch (ConfigException refused) {
            warnOnce(refused);
        }
    }

    private void warnOnce(Throwable failure) {
        String warning = "The profile file can't be applied, so the previous settings, users and passwords stay: "
                + failure.getMessage();
        if (!warning.equals(lastWarning)) {
            log.warning(warning);
            lastWarning = warning;
        }
    }
}
