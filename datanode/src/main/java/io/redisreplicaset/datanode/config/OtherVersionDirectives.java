package io.redisreplicaset.datanode.config;

import java.util.List;
import java.util.stream.Stream;

/// The directives that Redis 7.4 lacks, but Redis 6.2 to 8.8 or Valkey 7.2 to 9.1 has. They are accepted without
/// effect, so that the files of those servers load.
///
/// Where ignoring a value would weaken security or durability, or break clients, only the default is accepted.
final class OtherVersionDirectives {
    private static final long MB = 1024 * 1024;
    private static final String NO_DEPRECATED_LUA = "scripts have no getfenv, setfenv or newproxy here";

    private static final List<Directive<?>> DEFAULT_ONLY = List.of(
            only("tls-auth-clients-user", "off", "a certificate does not log a client in here, use AUTH"),
            only("lua-enable-deprecated-api", "no", NO_DEPRECATED_LUA),
            only("lua-enable-insecure-api", "no", NO_DEPRECATED_LUA),
            only("rdma-port", "0", "this node has no RDMA"),
            only("gopher-enabled", "no", "this node has no Gopher server"));

    private static final List<Directive<?>> LOGGING = List.of(
            choice("log-format", "legacy", "logfmt", "json"),
            choice("log-timestamp-format", "legacy", "iso8601", "milliseconds"),
            whole("slowlog-entry-max-argc", 32),
            memory("slowlog-entry-max-string-len", 128),
            yesNo("key-memory-histograms", false),
            yesNo("enable-debug-assert", false),
            text("debug-context", ""),
            yesNo("extended-redis-compatibility", false));

    private static final List<Directive<?>> DATA = List.of(
            text("hash-seed", ""),
            whole("list-max-ziplist-entries", 512),
            whole("list-max-ziplist-value", 64),
            whole("array-slice-size", 4096),
            whole("array-sparse-kmax", 10),
            whole("array-sparse-kmin", 5),
            yesNo("vset-force-single-threaded-execution", false),
            yesNo("lazyexpire-nested-arbitrary-keys", true),
            whole("active-defrag-cycle-us", 500));

    private static final List<Directive<?>> PERSISTENCE_AND_REPLICATION = List.of(
            whole("aof-load-corrupt-tail-max-size", 0),
            yesNo("aof-load-broken", false),
            whole("aof-load-broken-max-size", 4096),
            yesNo("lua-replicate-commands", true),
            yesNo("dual-channel-replication-enabled", false),
            yesNo("repl-rdb-channel", true),
            memory("replica-full-sync-buffer-limit", 0),
            yesNo("repl-mptcp", false));

    private static final List<Directive<?>> NETWORK = List.of(
            // Certificates are always reloaded when their files change.
            whole("tls-auto-reload-interval", 0),
            whole("lookahead", 16),
            whole("prefetch-batch-max-size", 16),
            whole("events-per-io-thread", 2),
            yesNo("io-threads-always-active", false),
            whole("min-io-threads-avoid-copy-reply", 7),
            whole("min-string-size-avoid-copy-reply", 16384),
            whole("min-string-size-avoid-copy-reply-threaded", 65536),
            yesNo("mptcp", false),
            words("rdma-bind"),
            whole("rdma-completion-vector", -1),
            whole("rdma-rx-size", MB));

    private static final List<Directive<?>> CLUSTER = List.of(
            text("cluster-announce-client-ipv4", ""),
            text("cluster-announce-client-ipv6", ""),
            whole("cluster-announce-client-port", 0),
            whole("cluster-announce-client-tls-port", 0),
            whole("cluster-blacklist-ttl", 60),
            whole("cluster-compatibility-sample-ratio", 0),
            text("cluster-config-save-behavior", "sync"),
            whole("cluster-databases", 1),
            whole("cluster-manual-failover-timeout", 5000),
            whole("cluster-message-gossip-perc", 10),
            whole("cluster-ping-interval", 0),
            whole("cluster-slot-migration-max-archived-tasks", 32),
            whole("cluster-slot-migration-sync-buffer-drain-timeout", 60000),
            memory("cluster-slot-migration-handoff-max-lag-bytes", MB),
            whole("cluster-slot-migration-log-max-len", 1000),
            whole("cluster-slot-migration-write-pause-timeout", 10_000),
            text("slot-migration-max-failover-repl-bytes", "0"));

    static final List<Directive<?>> ALL = Stream.of(
                    DEFAULT_ONLY, LOGGING, DATA, PERSISTENCE_AND_REPLICATION, NETWORK, CLUSTER)
            .flatMap(List::stream)
            .toList();

    private OtherVersionDirectives() {}

    private static Directive<?> only(String name, String value, String why) {
        return ignored(name, new ValueType.Only(value, why), value);
    }

    private static Directive<?> yesNo(String name, boolean value) {
        return ignored(name, new ValueType.YesNo(), value);
    }

    /// The bounds are wide, because they differ between versions and the value is unused.
    private static Directive<?> whole(String name, long value) {
        return ignored(name, new ValueType.IntegerRange(-1, Long.MAX_VALUE), value);
    }

    private static Directive<?> memory(String name, long value) {
        return ignored(name, new ValueType.Memory(0, Long.MAX_VALUE), value);
    }

    private static Directive<?> text(String name, String value) {
        return ignored(name, new ValueType.Binary(), value);
    }

    private static Directive<?> words(String name, String... value) {
        return ignored(name, new ValueType.Words(), List.of(value));
    }

    /// The first word is the default.
    private static Directive<?> choice(String name, String... words) {
        return ignored(name, new ValueType.Choice(List.of(words)), words[0]);
    }

    private static <T> Directive<T> ignored(String name, ValueType<T> type, T value) {
        return new Directive<>(name, null, type, value, Directive.Change.LIVE, false, false);
    }
}
