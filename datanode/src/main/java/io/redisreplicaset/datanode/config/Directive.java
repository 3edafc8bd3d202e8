package io.redisreplicaset.datanode.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// A configuration directive: its name, type and default.
///
/// @param <T> the type of its value
public final class Directive<T> {
    /// Whether a directive can be changed with CONFIG SET, or only at startup.
    public enum Change {
        /// Settable at startup and by `CONFIG SET`.
        LIVE,
        /// Settable only at startup.
        START,
        /// Settable at startup, and by `CONFIG SET` if `enable-protected-configs` allows it.
        PROTECTED
    }

    private static int made;

    private final int number = nextNumber();
    private final String name;
    private final @Nullable String alias;
    private final ValueType<T> type;
    private final T defaultValue;
    private final Change change;
    private final boolean isSecret;
    private final boolean hasEffect;

    Directive(
            String name,
            @Nullable String alias,
            ValueType<T> type,
            T defaultValue,
            Change change,
            boolean isSecret,
            boolean hasEffect) {
        this.name = name;
        this.alias = alias;
        this.type = type;
        this.defaultValue = defaultValue;
        this.change = change;
        this.isSecret = isSecret;
        this.hasEffect = hasEffect;
    }

    private static synchronized int nextNumber() {
        return made++;
    }

    /// The unique, zero-based index of this directive's value in [Settings].
    int number() {
        return number;
    }

    public String name() {
        return name;
    }

    /// An alternative name, such as `slave-…` for `replica-…`.
    public @Nullable String alias() {
        return alias;
    }

    public T defaultValue() {
        return defaultValue;
    }

    public Change change() {
        return change;
    }

    /// Whether the value must never be logged.
    public boolean isSecret() {
        return isSecret;
    }

    /// Whether the directive does anything. Some are accepted only so that a `redis.conf` written for Redis loads.
    /// `CONFIG GET` still returns those, and the server warns if one has a non-default value.
    public boolean hasEffect() {
        return hasEffect;
    }

    public boolean accepts(String word) {
        try {
            type.parse(List.of(word));
            return true;
        } catch (ConfigException invalid) {
            return false;
        }
    }

    public boolean takesManyWords() {
        return type.takesManyWords();
    }

    T parse(List<String> words) throws ConfigException {
        if (words.isEmpty() && !type.takesManyWords()) {
            throw new ConfigException("wrong number of arguments");
        }
        if (words.size() > 1 && !type.takesManyWords()) {
            throw new ConfigException("wrong number of arguments");
        }
        return type.parse(words);
    }

    String render(T value) {
        return type.render(value);
    }

    @Override
    public String toString() {
        return name;
    }
}
