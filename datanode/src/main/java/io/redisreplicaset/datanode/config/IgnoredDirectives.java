package io.redisreplicaset.datanode.config;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Directives that are accepted but ignored, so that a `redis.conf` written for Redis 7.4 loads. They tune features
/// that are either absent (the cluster bus) or always on.
///
/// A value that the server cannot honor, such as `cluster-enabled yes`, is rejected.
final class IgnoredDirectives {
    private static final long INT_MAX = Integer.MAX_VALUE;
    private static final long MB = 1024 * 1024;
    private final List<Directive<?>> all = new ArrayList<>();

    private IgnoredDirectives() {
        process();
        alwaysOnFeatures();
        defragmentation();
        cluster();
        encryption();
        encodings();
    }

    static List<Directive<?>> all() {
        return List.copyOf(new IgnoredDirectives().all);
    }

    private void process() {
        yesNo("set-proc-title", true);
        text("proc-title-template", "{title} {listen-addr} {server-mode}");
        yesNo("disable-thp", true);
        yesNo("crash-log-enabled", true);
        yesNo("crash-memcheck-enabled", true);
        yesNo("use-exit-on-panic", false);
        yesNo("dynamic-hz", true);
        alwaysOn("io-threads-do-reads", null, false);
        add("cluster-enabled", null, new ValueType.Only("no", "use a RedisShardedSet for cluster mode"), "no");
        choice("enable-module-command", "no", "yes", "no", "local");
        all.add(new Directive<>(
                "always-show-logo", null, new ValueType.YesNo(), false, Directive.Change.START, false, false));
        add("syslog-enabled", null, new ValueType.Only("no", "this node has no syslog, use logfile"), "no");
        text("syslog-ident", "redis");
        text("syslog-facility", "local0");
        cpuList("server_cpulist");
        cpuList("bio_cpulist");
        cpuList("aof_rewrite_cpulist");
        cpuList("bgsave_cpulist");
        text("ignore-warnings", "");
        integer("socket-mark-id", 0, 0, 0);
        text("locale-collate", "");
        integer("max-new-connections-per-cycle", 10, -1, Long.MAX_VALUE);
        integer("max-new-tls-connections-per-cycle", 1, -1, Long.MAX_VALUE);
    }

    /// Registers the directives for features that this server always has on, such as incremental rehashing,
    /// defragmentation and lazy free. Their values are ignored without a warning.
    private void alwaysOnFeatures() {
        alwaysOn("activerehashing", null, true);
        alwaysOn("activedefrag", null, false);
        alwaysOn("jemalloc-bg-thread", null, true);
        alwaysOn("rdb-save-incremental-fsync", null, true);
        alwaysOn("lazyfree-lazy-user-flush", null, false);
        alwaysOn("replica-lazy-flush", "slave-lazy-flush", false);
        // `sanitize-dump-payload` is ignored, because RESTORE payloads and RDB files are always fully validated.
        ValueType<String> checks = new ValueType.Choice(List.of("no", "yes", "clients"));
        all.add(new Directive<>("sanitize-dump-payload", null, checks, "no", Directive.Change.LIVE, false, true));
    }

    private void defragmentation() {
        integer("active-defrag-cycle-min", 1, 1, 99);
        integer("active-defrag-cycle-max", 25, 1, 99);
        integer("active-defrag-threshold-lower", 10, 0, 1000);
        integer("active-defrag-threshold-upper", 100, 0, 1000);
        integer("active-defrag-max-scan-fields", 1000, 1, Long.MAX_VALUE);
        add("active-defrag-ignore-bytes", null, new ValueType.Memory(1, Long.MAX_VALUE), 100 * MB);
    }

    private void cluster() {
        yesNo("cluster-require-full-coverage", true);
        add("cluster-replica-no-failover", "cluster-slave-no-failover", new ValueType.YesNo(), false);
        yesNo("cluster-allow-reads-when-down", false);
        yesNo("cluster-allow-pubsubshard-when-down", true);
        yesNo("cluster-allow-replica-migration", true);
        text("cluster-announce-ip", "");
        text("cluster-announce-hostname", "");
        text("cluster-announce-human-nodename", "");
        text("cluster-config-file", "nodes.conf");
        choice("cluster-preferred-endpoint-type", "ip", "ip", "hostname", "unknown-endpoint");
        add(
                "cluster-replica-validity-factor",
                "cluster-slave-validity-factor",
                new ValueType.IntegerRange(0, INT_MAX),
                10L);
        integer("cluster-migration-barrier", 1, 0, INT_MAX);
        integer("cluster-port", 0, 0, 65535);
        integer("cluster-announce-port", 0, 0, 65535);
        integer("cluster-announce-bus-port", 0, 0, 65535);
        integer("cluster-announce-tls-port", 0, 0, 65535);
        integer("cluster-node-timeout", 15000, 0, Long.MAX_VALUE);
        add("cluster-link-sendbuf-limit", null, new ValueType.Memory(0, Long.MAX_VALUE), 0L);
    }

    private void encryption() {
        // Ignored, because the JDK uses its built-in Diffie-Hellman parameters.
        text("tls-dh-params-file", "");
    }

    private void encodings() {
        integer("list-compress-depth", 0, 0, INT_MAX);
    }

    private void alwaysOn(String name, @Nullable String alias, boolean value) {
        all.add(new Directive<>(name, alias, new ValueType.YesNo(), value, Directive.Change.LIVE, false, true));
    }

    private void yesNo(String name, boolean value) {
        add(name, null, new ValueType.YesNo(), value);
    }

    private void integer(String name, long value, long min, long max) {
        add(name, null, new ValueType.IntegerRange(min, max), value);
    }

    private void text(String name, String value) {
        add(name, null, new ValueType.Binary(), value);
    }

    private void cpuList(String name) {
        add(name, name.replace('_', '-'), new ValueType.Binary(), "");
    }

    private void choice(String name, String value, String... words) {
        add(name, null, new ValueType.Choice(List.of(words)), value);
    }

    private <T> void add(String name, @Nullable String alias, ValueType<T> type, T value) {
        all.add(new Directive<>(name, alias, type, value, Directive.Change.LIVE, false, false));
    }
}
