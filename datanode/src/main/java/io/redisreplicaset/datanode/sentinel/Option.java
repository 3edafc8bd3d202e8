package io.redisreplicaset.datanode.sentinel;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The options that can be set in the config file, or with SENTINEL SET or SENTINEL CONFIG SET.
enum Option {
    RESOLVE_HOSTNAMES(Scope.SENTINEL, Kind.SWITCH, "no"),
    ANNOUNCE_HOSTNAMES(Scope.SENTINEL, Kind.SWITCH, "no"),
    ANNOUNCE_IP(Scope.SENTINEL, Kind.HOST, ""),
    ANNOUNCE_PORT(Scope.SENTINEL, Kind.PORT, "0"),
    SENTINEL_USER(Scope.SENTINEL, Kind.LOGIN, ""),
    SENTINEL_PASS(Scope.SENTINEL, Kind.LOGIN, ""),
    DENY_SCRIPTS_RECONFIG(Scope.FILE, Kind.SWITCH, "yes"),
    QUORUM(Scope.MASTER, Kind.POSITIVE, "1"),
    DOWN_AFTER_MILLISECONDS(Scope.MASTER, Kind.POSITIVE, Long.toString(SentinelTimer.DEFAULT_DOWN_AFTER.defaultMillis)),
    FAILOVER_TIMEOUT(Scope.MASTER, Kind.POSITIVE, Long.toString(SentinelTimer.DEFAULT_FAILOVER_TIMEOUT.defaultMillis)),
    PARALLEL_SYNCS(Scope.MASTER, Kind.POSITIVE, "1"),
    MASTER_REBOOT_DOWN_AFTER_PERIOD(Scope.MASTER, Kind.NATURAL, "0"),
    NOTIFICATION_SCRIPT(Scope.MASTER, Kind.SCRIPT, ""),
    CLIENT_RECONFIG_SCRIPT(Scope.MASTER, Kind.SCRIPT, ""),
    AUTH_USER(Scope.MASTER, Kind.LOGIN, ""),
    AUTH_PASS(Scope.MASTER, Kind.LOGIN, "");

    enum Scope {
        SENTINEL,
        /// A global option that can be set only in the config file.
        FILE,
        MASTER
    }

    enum Kind {
        SWITCH,
        HOST,
        PORT,
        POSITIVE,
        NATURAL,
        SCRIPT,
        LOGIN
    }

    final Scope scope;
    final Kind kind;
    final String defaultValue;

    Option(Scope scope, Kind kind, String defaultValue) {
        this.scope = scope;
        this.kind = kind;
        this.defaultValue = defaultValue;
    }

    static Optional<Option> named(String word) {
        return Stream.of(values())
                .filter(option -> option.word().equalsIgnoreCase(word))
                .findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean accepts(String value, SentinelDisk disk) {
        long number = Fields.natural(value);
        return switch (kind) {
            case SWITCH -> value.equalsIgnoreCase("yes") || value.equalsIgnoreCase("no");
            case HOST -> value.isEmpty() || Address.isHost(value);
            case PORT -> number >= 0 && number <= Address.LAST_PORT;
            case POSITIVE -> number > 0 && number <= SentinelTimer.LONGEST_MILLIS;
            case NATURAL -> number >= 0 && number <= SentinelTimer.LONGEST_MILLIS;
            case SCRIPT -> value.isEmpty() || disk.isExecutable(value);
            case LOGIN -> true;
        };
    }

    /// Describes the valid values, for error messages.
    String wanted() {
        return switch (kind) {
            case SWITCH -> "yes or no";
            case HOST -> "a host";
            case PORT -> "a port";
            case POSITIVE -> "a positive integer";
            case NATURAL -> "a non-negative integer";
            case SCRIPT -> "an executable file";
            case LOGIN -> "a word";
        };
    }
}
