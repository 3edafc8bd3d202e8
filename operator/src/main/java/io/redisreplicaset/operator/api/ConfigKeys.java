package io.redisreplicaset.operator.api;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Defines which redis.conf directives and values a user may set.
///
/// The operator owns the directives for listen addresses, replication, authentication and file paths, because user
/// values would conflict with its own.
public final class ConfigKeys {
    /// Directive names must be lower case: Redis ignores case, but the lookup in `OWNED` does not.
    private static final String KEY_REGEX = "^[a-z][a-z0-9-]{0," + (Bounds.CONFIG_KEY_CHARS - 1) + "}$";

    /// Directives reserved for the operator. The CRD has one rule for each, so that the error names the key.
    static final Set<String> OWNED = new TreeSet<>(List.of(
            "port",
            "bind",
            "bind-source-addr",
            "unixsocket",
            "unixsocketperm",
            "unixsocketgroup",
            "protected-mode",
            "admin-port",
            "admin-bind",
            "dir",
            "dbfilename",
            "appendfilename",
            "appenddirname",
            "logfile",
            "pidfile",
            "syslog-enabled",
            "syslog-ident",
            "syslog-facility",
            "daemonize",
            "supervised",
            "exit-when-stdin-closes",
            "include",
            "loadmodule",
            "rename-command",
            "enable-protected-configs",
            "replicaof",
            "slaveof",
            "replica-announce-ip",
            "slave-announce-ip",
            "replica-announce-port",
            "slave-announce-port",
            "replica-read-only",
            "slave-read-only",
            "requirepass",
            "masterauth",
            "masteruser",
            "primaryauth",
            "primaryuser",
            "user",
            "aclfile",
            "sentinel"));

    /// The CEL expression that reads `spec.config`. It needs `dyn`, because the type checker cannot see a map with
    /// mixed value types. The API server cannot estimate the map's size either, so rules may look up keys but not
    /// loop over them.
    static final String MAP_CEL = "dyn(self).?config";

    /// A valid `spec.config` value. It has no control character, which could start a new line in redis.conf, and no
    /// leading `--`, which a command line would read as the next directive.
    static final String VALUE_REGEX = "^-?([^-\\x00-\\x1f\\x7f][^\\x00-\\x1f\\x7f]*)?$";

    static final List<String> PREFIXES = List.of("replicaset-", "cluster-", "tls-");
    private static final Pattern KEY = Pattern.compile(KEY_REGEX);
    private static final Pattern VALUE = Pattern.compile(VALUE_REGEX);

    static final String LINEARIZABLE_READS = "linearizable-reads";

    /// Directives that a managed data node reads only at startup. A test compares them with the data node's table.
    private static final Set<String> READ_AT_START = Set.of(
            "always-show-logo",
            "appendonly",
            "databases",
            "enable-debug-command",
            "io-threads",
            LINEARIZABLE_READS,
            "rdbchecksum",
            "tcp-backlog",
            "transport");

    private ConfigKeys() {}

    /// Returns the config entries that need a restart to change.
    public static Map<String, String> readAtStart(Map<String, String> config) {
        Map<String, String> part = new TreeMap<>(config);
        part.keySet().retainAll(READ_AT_START);
        return part;
    }

    /// Returns the config entries that can be applied to a running data node.
    public static Map<String, String> live(Map<String, String> config) {
        Map<String, String> part = new TreeMap<>(config);
        part.keySet().removeAll(READ_AT_START);
        return part;
    }

    /// Whether the operator sets this directive itself.
    public static boolean isOwned(String key) {
        return OWNED.contains(key) || PREFIXES.stream().anyMatch(key::startsWith);
    }

    static boolean isDirective(String key) {
        return KEY.matcher(key).matches();
    }

    static boolean isGoodValue(String value) {
        return VALUE.matcher(value).matches();
    }
}
