package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.config.ConfigException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The context in force, which follows its files. Connections keep the context that they began with.
public final class Renewal {
    /// What a look at the files has found.
    public sealed interface Finding {
        record Nothing() implements Finding {}

        record Renewed() implements Finding {}

        /// Told once for each reason; the old context stays.
        record Unusable(String why) implements Finding {}
    }

    private final AtomicReference<TlsContext> inForce;

    /// Why the last looks failed, and how many in a row; these belong to the thread that looks.
    private String failure = "";

    private int failures;

    public Renewal(TlsContext first) {
        inForce = new AtomicReference<>(first);
    }

    /// Reads and checks the files, and waits for the disk for that.
    ///
    /// @param present is returned where nothing differs from it
    public static TlsContext load(TlsOptions options, @Nullable TlsContext present) throws ConfigException {
        TlsFiles files = TlsFiles.read(options);
        return present != null && present.files().equals(files) ? present : new TlsContext(files);
    }

    public TlsContext inForce() {
        return Objects.requireNonNull(inForce.get());
    }

    /// Other options were given. A look that is under way does not undo this.
    public void replace(TlsContext next) {
        inForce.set(next);
    }

    /// Takes the files if they have changed and can be used. Waits for the disk; for one thread.
    @SuppressWarnings("ReferenceEquality")
    public Finding look() {
        TlsContext present = inForce();
        try {
            TlsContext next = load(present.files().options(), present);
            failure = "";
            return next != present && inForce.compareAndSet(present, next)
                    ? new Finding.Renewed()
                    : new Finding.Nothing();
        } catch (ConfigException unusable) {
            String why = String.valueOf(unusable.getMessage());
            failures = why.equals(failure) ? Math.min(failures + 1, 3) : 1;
            failure = why;
            // The first look may have fallen between the new certificate and its key.
            return failures == 2 ? new Finding.Unusable(why) : new Finding.Nothing();
        }
    }
}
