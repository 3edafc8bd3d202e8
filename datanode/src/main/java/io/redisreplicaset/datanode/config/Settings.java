package io.redisreplicaset.datanode.config;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The current configuration values. Main thread only.
public final class Settings {
    /// Each setting's value, indexed by [Directive#number]; null means the default. It is an array for speed,
    /// because every command reads several settings.
    private @Nullable Object[] values = new Object[0];

    /// A validated setting, which can be applied without failing.
    public static final class Change {
        private final Directive<?> directive;
        private final Object value;

        private Change(Directive<?> directive, Object value) {
            this.directive = directive;
            this.value = value;
        }

        public Directive<?> directive() {
            return directive;
        }

        /// Whether both changes set the same value.
        public boolean hasValueOf(Change other) {
            return value.equals(other.value);
        }
    }

    @SuppressWarnings("unchecked")
    public <T> T get(Directive<T> directive) {
        Object value = explicitValue(directive);
        return value == null ? directive.defaultValue() : (T) value;
    }

    private @Nullable Object explicitValue(Directive<?> directive) {
        return directive.number() < values.length ? values[directive.number()] : null;
    }

    private void store(Directive<?> directive, Object value) {
        if (directive.number() >= values.length) {
            values = Arrays.copyOf(values, directive.number() + 1);
        }
        values[directive.number()] = value;
    }

    /// Whether the directive was set, even if to its default.
    public boolean isExplicit(Directive<?> directive) {
        return explicitValue(directive) != null;
    }

    /// Makes a directive that has its default value count as never set.
    public void unsetIfDefault(Directive<?> directive) {
        if (isExplicit(directive) && isDefault(directive)) {
            values[directive.number()] = null;
        }
    }

    public Settings copy() {
        Settings copy = new Settings();
        copy.values = values.clone();
        return copy;
    }

    public boolean isOn(Directive<Boolean> directive) {
        return get(directive);
    }

    public long getLong(Directive<Long> directive) {
        return get(directive);
    }

    /// The port that replicas and Sentinels should connect to. Normally this is `port`. With `tls-replication` on,
    /// it is `tls-port` if one is set.
    public int portForPeers() {
        long tlsPort = getLong(Directives.TLS_PORT);
        return (int) (isOn(Directives.TLS_REPLICATION) && tlsPort != 0 ? tlsPort : getLong(Directives.PORT));
    }

    /// The port number that this node reports for itself: `port`, or `tls-port` if `port` is 0.
    public long reportedPort() {
        return getLong(Directives.PORT) != 0 ? getLong(Directives.PORT) : getLong(Directives.TLS_PORT);
    }

    /// Whether `replicaset-durability` makes replies wait for a quorum, with or without fsync.
    public boolean needsQuorum() {
        return !get(Directives.REPLICASET_DURABILITY).equals("async");
    }

    public boolean needsQuorumFsync() {
        return get(Directives.REPLICASET_DURABILITY).equals("quorum-fsync");
    }

    public <T> void set(Directive<T> directive, T value) {
        store(directive, Objects.requireNonNull(value));
    }

    /// Parses and validates a directive's arguments without applying them.
    ///
    /// @throws ConfigException the value is invalid
    public Change check(Directive<?> directive, List<String> words) throws ConfigException {
        return new Change(directive, Objects.requireNonNull((Object) directive.parse(words)));
    }

    /// Stores a setting's new, already validated value.
    ///
    /// @return a change that restores the previous value
    public Change apply(Change change) {
        Object before = explicitValue(change.directive);
        store(change.directive, change.value);
        return new Change(change.directive, before == null ? defaultOf(change.directive) : before);
    }

    private static Object defaultOf(Directive<?> directive) {
        return Objects.requireNonNull((Object) directive.defaultValue());
    }

    /// The value as `CONFIG GET` shows it.
    public String render(Directive<?> directive) {
        return renderTyped(directive);
    }

    /// The default as `CONFIG GET` would show it.
    public static String renderDefault(Directive<?> directive) {
        return renderDefaultTyped(directive);
    }

    public boolean isDefault(Directive<?> directive) {
        return render(directive).equals(renderDefault(directive));
    }

    private <T> String renderTyped(Directive<T> directive) {
        return directive.render(get(directive));
    }

    private static <T> String renderDefaultTyped(Directive<T> directive) {
        return directive.render(directive.defaultValue());
    }
}
