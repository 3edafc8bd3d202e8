package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.config.ConfigException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Holds the active TLS context and reloads it when its files change. Existing connections keep their original context.
public final class TlsReloader {
    /// The result of polling the TLS files for changes.
    public sealed interface PollResult {
        record Nothing() implements PollResult {}

        record Renewed() implements PollResult {}

        /// The changed files are invalid, so the old context stays active. Reported once per reason.
        record Unusable(String why) implements PollResult {}
    }

    private final AtomicReference<TlsContext> active;

    /// The last reload error and its consecutive count. Used only by the polling thread.
    private String failure = "";

    private int failures;

    public TlsReloader(TlsContext first) {
        active = new AtomicReference<>(first);
    }

    /// Reads and validates the TLS files. Blocks on disk I/O.
    ///
    /// @param present the current context, which is returned if nothing has changed
    public static TlsContext load(TlsOptions options, @Nullable TlsContext present) throws ConfigException {
        TlsFiles files = TlsFiles.read(options);
        return present != null && present.files().equals(files) ? present : new TlsContext(files);
    }

    public TlsContext active() {
        return Objects.requireNonNull(active.get());
    }

    /// Installs the context for changed TLS settings. A concurrent poll cannot overwrite it.
    public void replace(TlsContext next) {
        active.set(next);
    }

    /// Reloads the TLS files if they have changed and are valid. Blocks on disk I/O; only one thread may call it.
    @SuppressWarnings("ReferenceEquality")
    public PollResult poll() {
        TlsContext present = active();
        try {
            TlsContext next = load(present.files().options(), present);
            failure = "";
            return next != present && active.compareAndSet(present, next)
                    ? new PollResult.Renewed()
                    : new PollResult.Nothing();
        } catch (ConfigException unusable) {
            String why = String.valueOf(unusable.getMessage());
            failures = why.equals(failure) ? Math.min(failures + 1, 3) : 1;
            failure = why;
            // Report an error only when it occurs twice in a row. During a rotation, a single poll may see the new
            // certificate with the old key.
            return failures == 2 ? new PollResult.Unusable(why) : new PollResult.Nothing();
        }
    }
}
