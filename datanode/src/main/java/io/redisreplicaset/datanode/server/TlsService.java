package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.engine.port.Certificates;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.state.NodeIdentity;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.server.files.TimedFileTask;
import io.redisreplicaset.datanode.server.process.SystemMemory;
import io.redisreplicaset.datanode.tls.TlsContext;
import io.redisreplicaset.datanode.tls.TlsOptions;
import io.redisreplicaset.datanode.tls.TlsReloader;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.listener.Listeners;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Loads the TLS certificate and key files: at startup, on CONFIG SET, and twice a second on a background thread.
final class TlsService implements InfoSource {
    private static final long POLL_MILLIS = 500;

    private final Settings nodeSettings;
    private final NodeLog log;
    private final NodeIdentity identity;
    private final MainEventLoop loop;
    private final TimedFileTask disk = new TimedFileTask();

    /// Null until TLS is first enabled.
    private @Nullable TlsReloader renewal;

    private volatile boolean isWanted;

    /// @throws ConfigException the directives or their files can't be used
    TlsService(Settings nodeSettings, NodeLog log, NodeIdentity identity, MainEventLoop loop) throws ConfigException {
        this.nodeSettings = nodeSettings;
        this.log = log;
        this.identity = identity;
        this.loop = loop;
        load();
    }

    /// Reloads TLS on CONFIG SET. As in Redis, setting a file directive rereads the file even if the path is unchanged.
    void watchConfig(ConfigChanges config, Listeners listeners) {
        for (Directive<?> directive : Directives.TLS_DIRECTIVES) {
            config.onEverySet(directive, this::reload);
        }
        config.onChange(Directives.TLS_PORT, () -> {
            reload();
            listeners.rebind(nodeSettings, "Unable to listen on this port. Check server logs.");
            SystemMemory.fitClients(nodeSettings, log);
        });
    }

    private void reload() throws ConfigException {
        try {
            load();
        } catch (ConfigException refused) {
            log.warning("Failed to configure TLS: " + refused.getMessage());
            throw new ConfigException("Unable to update TLS configuration. Check server logs.");
        }
    }

    private void load() throws ConfigException {
        Settings settings = nodeSettings;
        requireOneSwitch(settings);
        if (TlsPolicy.isWanted(settings)) {
            TlsContext next = read(new TlsOptions(settings));
            if (renewal == null) {
                begin(new TlsReloader(next));
            } else {
                renewal.replace(next);
            }
        }
        isWanted = TlsPolicy.isWanted(settings);
        publish();
    }

    private static void requireOneSwitch(Settings settings) throws ConfigException {
        boolean isMember = !settings.get(Directives.REPLICASET_ID).isEmpty();
        if (isMember && settings.isOn(Directives.TLS_REPLICATION)) {
            throw new ConfigException("tls-replication: expected no in a set, where replicaset-tls decides, got yes");
        }
        if (!isMember && ReplicaSetTlsMode.of(settings) != ReplicaSetTlsMode.NO) {
            throw new ConfigException("replicaset-tls: expected no on a node without replicaset-id, got "
                    + settings.get(Directives.REPLICASET_TLS));
        }
    }

    private TlsContext read(TlsOptions options) throws ConfigException {
        TlsContext present = renewal == null ? null : renewal.active();
        try {
            return disk.run(() -> {
                try {
                    return TlsReloader.load(options, present);
                } catch (ConfigException refused) {
                    throw new IOException(refused.getMessage(), refused);
                }
            });
        } catch (IOException failed) {
            throw new ConfigException(PlainReason.of(failed));
        }
    }

    @SuppressWarnings("resource") // the executor is never closed, since it runs until the process exits
    private void begin(TlsReloader first) {
        renewal = first;
        loop.encryption().begin(first::active);
        Future<?> _ = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("tls-files").factory())
                .scheduleWithFixedDelay(() -> pollFiles(first), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Checks the TLS files and rethrows any exception on the main thread. The executor would swallow it and stop
    /// polling.
    private void pollFiles(TlsReloader files) {
        try {
            renew(files);
        } catch (RuntimeException fault) {
            loop.tasks().execute(() -> {
                throw fault;
            });
        }
    }

    private void renew(TlsReloader files) {
        switch (isWanted ? files.poll() : new TlsReloader.PollResult.Nothing()) {
            case TlsReloader.PollResult.Nothing _ -> {}
            case TlsReloader.PollResult.Renewed _ -> loop.tasks().execute(this::publish);
            case TlsReloader.PollResult.Unusable(String why) ->
                log.warning("The changed TLS files can't be used, so the previous ones stay active: " + why);
        }
    }

    private void publish() {
        if (renewal == null || !isWanted) {
            identity.certificates(Certificates.NONE);
            return;
        }
        TlsContext context = renewal.active();
        Certificates now = new Certificates(
                context.fingerprint(),
                context.authorityFingerprints(),
                context.expiry().getEpochSecond());
        if (!now.equals(identity.certificates())) {
            identity.certificates(now);
            log.notice("TLS certificate " + now.own() + " is active, valid until " + context.expiry()
                    + "; trusted authorities: " + now.authorities().size());
        }
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("server") && isWanted) {
            lines.add("tls_certificate_sha256", identity.certificates().own())
                    .add("tls_certificate_expiry", identity.certificates().expiryUnixSeconds());
        }
    }
}
