package io.redisreplicaset.datanode.config;

import io.redisreplicaset.datanode.config.Directive.Change;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The table of all directives. Names and defaults match Redis 7.4, except for `replicaset-*`, `admin-*` and
/// `transport`.
public final class Directives {
    private static final Map<String, Directive<?>> BY_NAME = new LinkedHashMap<>();
    private static final long INT_MAX = Integer.MAX_VALUE;
    private static final long KB = 1024;
    private static final long MB = 1024 * KB;
    private static final long GB = 1024 * MB;

    // Network
    public static final Directive<List<String>> BIND =
            add("bind", null, new ValueType.Words(), List.of("*", "-::*"), Change.LIVE);
    public static final Directive<Long> PORT = integer("port", 6379, 0, 65535, Change.LIVE);
    /// The local IP address from which a replica connects to the server that it replicates; empty lets the OS choose.
    public static final Directive<String> BIND_SOURCE_ADDRESS = text("bind-source-addr", "", Change.LIVE);
    public static final Directive<Long> TCP_BACKLOG = integer("tcp-backlog", 511, 0, INT_MAX, Change.START);
    public static final Directive<String> UNIX_SOCKET = text("unixsocket", "", Change.START);
    public static final Directive<Long> UNIX_SOCKET_PERMISSIONS = integer("unixsocketperm", 0, 0, 777, Change.START);
    public static final Directive<String> UNIX_SOCKET_GROUP = text("unixsocketgroup", "", Change.START);
    public static final Directive<Long> TIMEOUT_SECONDS = integer("timeout", 0, 0, INT_MAX, Change.LIVE);
    public static final Directive<Long> TCP_KEEPALIVE_SECONDS = integer("tcp-keepalive", 300, 0, INT_MAX, Change.LIVE);
    public static final Directive<Boolean> PROTECTED_MODE = yesNo("protected-mode", true, Change.LIVE);
    public static final Directive<Long> MAX_CLIENTS = integer("maxclients", 10000, 1, 1_000_000, Change.LIVE);
    public static final Directive<Long> PROTO_MAX_BULK_BYTES =
            memory("proto-max-bulk-len", 512 * MB, MB, 2 * GB - 1024, Change.LIVE);
    public static final Directive<Long> CLIENT_QUERY_BUFFER_BYTES =
            memory("client-query-buffer-limit", GB, MB, 2 * GB - 1024, Change.LIVE);
    public static final Directive<OutputLimits> OUTPUT_LIMITS =
            add("client-output-buffer-limit", null, new OutputLimits.Type(), OutputLimits.DEFAULT, Change.LIVE);
    public static final Directive<Long> IO_THREADS = integer("io-threads", 1, 1, 128, Change.START);
    public static final Directive<String> TRANSPORT =
            choice("transport", "auto", Change.START, "auto", "epoll", "io_uring", "nio");

    // General server settings
    public static final Directive<Boolean> DAEMONIZE = yesNo("daemonize", false, Change.START);
    public static final Directive<String> SUPERVISED =
            choice("supervised", "no", Change.START, "no", "auto", "systemd");
    public static final Directive<String> PID_FILE = text("pidfile", "", Change.START);
    public static final Directive<String> LOG_LEVEL =
            choice("loglevel", "notice", Change.LIVE, "debug", "verbose", "notice", "warning", "nothing");
    public static final Directive<String> LOG_FILE = text("logfile", "", Change.START);
    public static final Directive<Boolean> HIDE_USER_DATA = yesNo("hide-user-data-from-log", false, Change.LIVE);
    public static final Directive<String> AVAILABILITY_ZONE =
            add("availability-zone", null, new ValueType.Binary(), "", Change.LIVE);
    public static final Directive<Long> DATABASES = integer("databases", 16, 1, 1024, Change.START);
    public static final Directive<Long> HZ = integer("hz", 10, 1, 500, Change.LIVE);
    public static final Directive<String> NOTIFY_EVENTS =
            add("notify-keyspace-events", null, new EventClasses(), "", Change.LIVE);
    public static final Directive<Long> SHUTDOWN_TIMEOUT_SECONDS =
            integer("shutdown-timeout", 10, 0, INT_MAX, Change.LIVE);
    public static final Directive<SignalOptions> SHUTDOWN_ON_SIGINT =
            add("shutdown-on-sigint", null, new SignalOptions.Type(), SignalOptions.DEFAULT, Change.LIVE);
    public static final Directive<SignalOptions> SHUTDOWN_ON_SIGTERM =
            add("shutdown-on-sigterm", null, new SignalOptions.Type(), SignalOptions.DEFAULT, Change.LIVE);
    public static final Directive<String> OOM_SCORE_ADJ =
            choice("oom-score-adj", "no", Change.LIVE, "no", "yes", "relative", "absolute");
    public static final Directive<OomScores> OOM_SCORE_ADJ_VALUES =
            add("oom-score-adj-values", null, new OomScores.Type(), OomScores.DEFAULT, Change.LIVE);

    // Persistence
    public static final Directive<String> DIR = text("dir", ".", Change.PROTECTED);
    public static final Directive<String> DB_FILENAME = text("dbfilename", "dump.rdb", Change.PROTECTED);
    public static final Directive<List<SavePoint>> SAVE =
            add("save", null, new SavePoint.ListType(), SavePoint.DEFAULT, Change.LIVE);
    public static final Directive<Boolean> STOP_WRITES_ON_BGSAVE_ERROR =
            yesNo("stop-writes-on-bgsave-error", true, Change.LIVE);
    public static final Directive<Boolean> RDB_COMPRESSION = yesNo("rdbcompression", true, Change.LIVE);
    public static final Directive<Boolean> RDB_CHECKSUM = yesNo("rdbchecksum", true, Change.START);
    public static final Directive<Long> KEY_LOAD_DELAY_MICROS =
            integer("key-load-delay", 0, Integer.MIN_VALUE, INT_MAX, Change.LIVE);
    public static final Directive<Long> RDB_KEY_SAVE_DELAY_MICROS =
            integer("rdb-key-save-delay", 0, Integer.MIN_VALUE, INT_MAX, Change.LIVE);
    public static final Directive<Long> LOADING_EVENTS_INTERVAL_BYTES =
            memory("loading-process-events-interval-bytes", 2 * MB, KB, INT_MAX, Change.LIVE);

    // Append-only file (AOF) settings
    public static final Directive<Boolean> APPEND_ONLY = yesNo("appendonly", false, Change.LIVE);
    public static final Directive<String> APPEND_FILENAME =
            add("appendfilename", null, new ValueType.FileName(), "appendonly.aof", Change.START);
    public static final Directive<String> APPEND_DIRNAME =
            add("appenddirname", null, new ValueType.FileName(), "appendonlydir", Change.START);
    public static final Directive<String> APPEND_FSYNC =
            choice("appendfsync", "everysec", Change.LIVE, "everysec", "always", "no");
    public static final Directive<Boolean> NO_FSYNC_ON_REWRITE = yesNo("no-appendfsync-on-rewrite", false, Change.LIVE);
    public static final Directive<Long> AOF_REWRITE_PERCENT =
            integer("auto-aof-rewrite-percentage", 100, 0, INT_MAX, Change.LIVE);
    public static final Directive<Long> AOF_REWRITE_MIN_BYTES =
            memory("auto-aof-rewrite-min-size", 64 * MB, 0, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<Boolean> AOF_LOAD_TRUNCATED = yesNo("aof-load-truncated", true, Change.LIVE);
    public static final Directive<Boolean> AOF_USE_RDB_PREAMBLE = yesNo("aof-use-rdb-preamble", true, Change.LIVE);
    public static final Directive<Boolean> AOF_TIMESTAMPS = yesNo("aof-timestamp-enabled", false, Change.LIVE);
    public static final Directive<Boolean> AOF_INCREMENTAL_FSYNC =
            yesNo("aof-rewrite-incremental-fsync", true, Change.LIVE);
    public static final Directive<Boolean> AOF_KEEPS_REPLACED = yesNo("aof-disable-auto-gc", false, Change.LIVE);

    // Replication settings
    public static final Directive<UpstreamAddress> REPLICA_OF =
            add("replicaof", "slaveof", new UpstreamAddress.Type(), UpstreamAddress.NONE, Change.START);
    public static final Directive<String> MASTER_USER =
            add("masteruser", "primaryuser", new ValueType.Binary(), "", Change.LIVE);
    public static final Directive<String> MASTER_AUTH = secret("masterauth", "primaryauth");
    public static final Directive<Boolean> REPLICA_SERVE_STALE_DATA =
            replica("serve-stale-data", new ValueType.YesNo(), true);
    public static final Directive<Boolean> REPLICA_READ_ONLY = replica("read-only", new ValueType.YesNo(), true);
    public static final Directive<Long> REPLICA_PRIORITY =
            replica("priority", new ValueType.IntegerRange(0, INT_MAX), 100L);
    public static final Directive<Boolean> REPLICA_ANNOUNCED =
            add("replica-announced", null, new ValueType.YesNo(), true, Change.LIVE);
    public static final Directive<String> REPLICA_ANNOUNCE_IP = replica("announce-ip", new ValueType.Text(), "");
    public static final Directive<Long> REPLICA_ANNOUNCE_PORT =
            replica("announce-port", new ValueType.IntegerRange(0, 65535), 0L);
    public static final Directive<Boolean> REPL_DISKLESS_SYNC = yesNo("repl-diskless-sync", true, Change.LIVE);
    public static final Directive<Long> REPL_DISKLESS_SYNC_DELAY_SECONDS =
            integer("repl-diskless-sync-delay", 5, 0, INT_MAX, Change.LIVE);
    public static final Directive<Long> REPL_DISKLESS_SYNC_MAX_REPLICAS =
            integer("repl-diskless-sync-max-replicas", 0, 0, INT_MAX, Change.LIVE);
    /// `flushdb` and `flush-before-load` act as `disabled`.
    public static final Directive<String> REPL_DISKLESS_LOAD = add(
            "repl-diskless-load",
            null,
            new ValueType.Choice(List.of("disabled", "on-empty-db", "swapdb"), List.of("flushdb", "flush-before-load")),
            "disabled",
            Change.LIVE);
    public static final Directive<Boolean> REPL_DISABLE_TCP_NODELAY =
            yesNo("repl-disable-tcp-nodelay", false, Change.LIVE);
    public static final Directive<Long> REPL_PING_PERIOD_SECONDS = add(
            "repl-ping-replica-period",
            "repl-ping-slave-period",
            new ValueType.IntegerRange(1, INT_MAX),
            10L,
            Change.LIVE);
    public static final Directive<Long> REPL_TIMEOUT_SECONDS = integer("repl-timeout", 60, 1, INT_MAX, Change.LIVE);
    public static final Directive<Long> REPL_BACKLOG_BYTES = memory("repl-backlog-size", MB, 1, 1024 * GB, Change.LIVE);
    public static final Directive<Long> REPL_BACKLOG_TTL_SECONDS =
            integer("repl-backlog-ttl", 3600, 0, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<OptionalLong> REPL_BACKLOG_DISK_BYTES = add(
            "repl-backlog-disk-size", null, new ValueType.MemoryOrAuto(1024 * GB), OptionalLong.empty(), Change.LIVE);
    public static final Directive<String> REPL_THROTTLE =
            choice("repl-throttle", "auto", Change.LIVE, "auto", "all", "members", "none");
    /// The extended types, by capability, that every Redis server which replicates from this node has as modules.
    public static final Directive<List<String>> REPL_OUTSIDE_TYPES =
            add("repl-outside-types", null, new ValueType.Words(), List.of(), Change.LIVE);

    public static final Directive<Long> DIR_MAX_BYTES = memory("dir-max-size", 0, 0, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<Long> MIN_REPLICAS_TO_WRITE = add(
            "min-replicas-to-write", "min-slaves-to-write", new ValueType.IntegerRange(0, INT_MAX), 0L, Change.LIVE);
    public static final Directive<Long> MIN_REPLICAS_MAX_LAG_SECONDS =
            add("min-replicas-max-lag", "min-slaves-max-lag", new ValueType.IntegerRange(0, INT_MAX), 10L, Change.LIVE);
    public static final Directive<Boolean> REPLICA_IGNORE_MAX_MEMORY =
            replica("ignore-maxmemory", new ValueType.YesNo(), true);
    public static final Directive<Boolean> REPLICA_IGNORE_DISK_ERRORS =
            yesNo("replica-ignore-disk-write-errors", false, Change.LIVE);
    public static final Directive<String> PROPAGATION_ERROR_BEHAVIOR =
            choice("propagation-error-behavior", "ignore", Change.LIVE, "ignore", "panic", "panic-on-replicas");
    public static final Directive<Boolean> RDB_DELETE_SYNC_FILES = yesNo("rdb-del-sync-files", false, Change.LIVE);

    // Authentication and access control settings
    public static final Directive<String> REQUIRE_PASS = secret("requirepass", null);
    /// The path of the ACL file; empty if users are defined in the config file.
    public static final Directive<String> ACL_FILE = text("aclfile", "", Change.START);
    /// Whether a new user may use all channels or none.
    public static final Directive<String> ACL_PUBSUB_DEFAULT =
            choice("acl-pubsub-default", "resetchannels", Change.LIVE, "allchannels", "resetchannels");
    public static final Directive<Long> ACL_LOG_MAX_LENGTH = integer("acllog-max-len", 128, 0, 1_000_000, Change.LIVE);
    public static final Directive<String> ENABLE_DEBUG_COMMAND =
            choice("enable-debug-command", "no", Change.START, "yes", "no", "local");
    public static final Directive<String> ENABLE_PROTECTED_CONFIGS =
            choice("enable-protected-configs", "no", Change.START, "yes", "no", "local");

    // TLS
    public static final Directive<Long> TLS_PORT = integer("tls-port", 0, 0, 65535, Change.LIVE);
    public static final Directive<Boolean> TLS_REPLICATION = yesNo("tls-replication", false, Change.LIVE);

    /// Enables TLS for MIGRATE connections, as in Redis. It has no other effect, because this server has no cluster
    /// mode.
    public static final Directive<Boolean> TLS_CLUSTER = yesNo("tls-cluster", false, Change.LIVE);

    public static final Directive<String> TLS_AUTH_CLIENTS =
            choice("tls-auth-clients", "yes", Change.LIVE, "yes", "no", "optional");
    public static final Directive<String> TLS_CERT_FILE = text("tls-cert-file", "", Change.LIVE);
    public static final Directive<String> TLS_KEY_FILE = text("tls-key-file", "", Change.LIVE);
    public static final Directive<String> TLS_KEY_FILE_PASS = secret("tls-key-file-pass", null);
    public static final Directive<String> TLS_CLIENT_CERT_FILE = text("tls-client-cert-file", "", Change.LIVE);
    public static final Directive<String> TLS_CLIENT_KEY_FILE = text("tls-client-key-file", "", Change.LIVE);
    public static final Directive<String> TLS_CLIENT_KEY_FILE_PASS = secret("tls-client-key-file-pass", null);
    public static final Directive<String> TLS_CA_CERT_FILE = text("tls-ca-cert-file", "", Change.LIVE);
    public static final Directive<String> TLS_CA_CERT_DIR = text("tls-ca-cert-dir", "", Change.LIVE);
    public static final Directive<String> TLS_PROTOCOLS = text("tls-protocols", "", Change.LIVE);
    public static final Directive<String> TLS_CIPHERS = text("tls-ciphers", "", Change.LIVE);
    public static final Directive<String> TLS_CIPHERSUITES = text("tls-ciphersuites", "", Change.LIVE);
    public static final Directive<Boolean> TLS_PREFER_SERVER_CIPHERS =
            yesNo("tls-prefer-server-ciphers", false, Change.LIVE);
    public static final Directive<Boolean> TLS_SESSION_CACHING = yesNo("tls-session-caching", true, Change.LIVE);
    public static final Directive<Long> TLS_SESSION_CACHE_SIZE =
            integer("tls-session-cache-size", 20480, 0, INT_MAX, Change.LIVE);
    public static final Directive<Long> TLS_SESSION_CACHE_SECONDS =
            integer("tls-session-cache-timeout", 300, 0, INT_MAX, Change.LIVE);

    /// All `tls-*` directives above except `tls-port`.
    public static final List<Directive<?>> TLS_DIRECTIVES = BY_NAME.values().stream()
            .filter(directive -> directive.name().startsWith("tls-") && !directive.equals(TLS_PORT))
            .toList();

    // Memory limit and eviction settings
    /// The memory limit in bytes. Unlike in Redis, 0 derives a limit from the memory available to the process.
    public static final Directive<Long> MAX_MEMORY = memory("maxmemory", 0, 0, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<BytesOrPercent> MAX_MEMORY_CLIENTS =
            add("maxmemory-clients", null, new BytesOrPercent.Type(), BytesOrPercent.NONE, Change.LIVE);
    public static final Directive<String> MAX_MEMORY_POLICY = choice(
            "maxmemory-policy",
            "noeviction",
            Change.LIVE,
            "volatile-lru",
            "allkeys-lru",
            "volatile-lfu",
            "allkeys-lfu",
            "volatile-random",
            "allkeys-random",
            "volatile-ttl",
            "noeviction");
    public static final Directive<Long> MAX_MEMORY_SAMPLES = integer("maxmemory-samples", 5, 1, INT_MAX, Change.LIVE);
    public static final Directive<Long> EVICTION_TENACITY =
            integer("maxmemory-eviction-tenacity", 10, 0, 100, Change.LIVE);
    public static final Directive<Long> LFU_LOG_FACTOR = integer("lfu-log-factor", 10, 0, INT_MAX, Change.LIVE);
    public static final Directive<Long> LFU_DECAY_MINUTES = integer("lfu-decay-time", 1, 0, INT_MAX, Change.LIVE);

    // Each `lazyfree-*` setting below only decides whether a deletion is replicated as UNLINK or as DEL. This server
    // frees large values incrementally either way.
    public static final Directive<Boolean> LAZY_EXPIRE = yesNo("lazyfree-lazy-expire", false, Change.LIVE);
    public static final Directive<Boolean> LAZY_EVICTION = yesNo("lazyfree-lazy-eviction", false, Change.LIVE);
    public static final Directive<Boolean> LAZY_USER_DELETE = yesNo("lazyfree-lazy-user-del", false, Change.LIVE);
    public static final Directive<Boolean> LAZY_SERVER_DELETE = yesNo("lazyfree-lazy-server-del", false, Change.LIVE);

    /// Suspends expiry and eviction while a migration tool replays another server's writes.
    public static final Directive<Boolean> IMPORT_MODE = yesNo("import-mode", false, Change.LIVE);

    /// With `relaxed`, RESTORE tries to read a payload of an unknown RDB version.
    public static final Directive<String> RDB_VERSION_CHECK =
            add("rdb-version-check", null, new ValueType.Choice(List.of("strict", "relaxed")), "strict", Change.LIVE);

    // The settings below limit the size of the compact encodings: listpacks, intsets and stream nodes.
    public static final Directive<Long> HASH_MAX_LISTPACK_ENTRIES = listpackLimit("hash", "entries", 512);
    public static final Directive<Long> HASH_MAX_LISTPACK_VALUE = listpackLimit("hash", "value", 64);
    public static final Directive<Long> ZSET_MAX_LISTPACK_ENTRIES = listpackLimit("zset", "entries", 128);
    public static final Directive<Long> ZSET_MAX_LISTPACK_VALUE = listpackLimit("zset", "value", 64);
    public static final Directive<Long> SET_MAX_INTSET_ENTRIES =
            integer("set-max-intset-entries", 512, 0, INT_MAX, Change.LIVE);
    public static final Directive<Long> SET_MAX_LISTPACK_ENTRIES =
            integer("set-max-listpack-entries", 128, 0, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<Long> SET_MAX_LISTPACK_VALUE =
            integer("set-max-listpack-value", 64, 0, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<Long> LIST_MAX_LISTPACK_SIZE = add(
            "list-max-listpack-size",
            "list-max-ziplist-size",
            new ValueType.IntegerRange(Integer.MIN_VALUE, INT_MAX),
            -2L,
            Change.LIVE);
    public static final Directive<Long> STREAM_NODE_MAX_BYTES =
            memory("stream-node-max-bytes", 4096, 0, INT_MAX, Change.LIVE);
    public static final Directive<Long> STREAM_NODE_MAX_ENTRIES =
            integer("stream-node-max-entries", 100, 0, INT_MAX, Change.LIVE);

    public static final int MAX_IDMP_SECONDS = 86_400;
    public static final int MAX_IDMP_SIZE = 10_000;
    public static final Directive<Long> STREAM_IDMP_DURATION =
            integer("stream-idmp-duration", 100, 1, MAX_IDMP_SECONDS, Change.LIVE);
    public static final Directive<Long> STREAM_IDMP_MAX_SIZE =
            integer("stream-idmp-maxsize", 100, 1, MAX_IDMP_SIZE, Change.LIVE);

    /// Once a script has run this long, other clients get -BUSY replies; 0 disables this.
    public static final Directive<Long> BUSY_REPLY_MILLIS =
            add("busy-reply-threshold", "lua-time-limit", new ValueType.IntegerRange(0, INT_MAX), 5000L, Change.LIVE);

    /// The size at which a HyperLogLog converts from the sparse to the dense encoding.
    public static final Directive<Long> HLL_SPARSE_BYTES =
            memory("hll-sparse-max-bytes", 3000, 0, Long.MAX_VALUE, Change.LIVE);

    // The parameters of a Bloom filter whose creator names none
    public static final double MAX_BLOOM_ERROR_RATE = 0.25;
    public static final long MAX_BLOOM_CAPACITY = 1L << 30;
    public static final long MAX_BLOOM_EXPANSION = 32_768;
    public static final Directive<Double> BLOOM_ERROR_RATE =
            add("bf-error-rate", null, new ValueType.Probability(MAX_BLOOM_ERROR_RATE), 0.01, Change.LIVE);
    public static final Directive<Long> BLOOM_CAPACITY =
            integer("bf-initial-size", 100, 1, MAX_BLOOM_CAPACITY, Change.LIVE);
    public static final Directive<Long> BLOOM_EXPANSION =
            integer("bf-expansion-factor", 2, 0, MAX_BLOOM_EXPANSION, Change.LIVE);

    // Latency tracking and slow log
    public static final Directive<Boolean> LATENCY_TRACKING = yesNo("latency-tracking", true, Change.LIVE);
    public static final Directive<List<Double>> LATENCY_PERCENTILES =
            add("latency-tracking-info-percentiles", null, new Percentiles(), Percentiles.DEFAULT, Change.LIVE);
    public static final Directive<List<String>> SLOT_STATS =
            add("cluster-slot-stats-enabled", null, new ValueType.Words(), List.of("no"), Change.LIVE);
    public static final Directive<Long> SLOWLOG_SLOWER_THAN_MICROS = add(
            "slowlog-log-slower-than",
            "commandlog-execution-slower-than",
            new ValueType.IntegerRange(-1, Long.MAX_VALUE),
            10000L,
            Change.LIVE);
    public static final Directive<Long> SLOWLOG_MAX_LENGTH = add(
            "slowlog-max-len",
            "commandlog-slow-execution-max-len",
            new ValueType.IntegerRange(0, 1_000_000),
            128L,
            Change.LIVE);
    public static final Directive<Long> LARGE_REQUEST_BYTES =
            integer("commandlog-request-larger-than", MB, -1, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<Long> LARGE_REPLY_BYTES =
            integer("commandlog-reply-larger-than", MB, -1, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<Long> LARGE_REQUEST_LOG_LENGTH =
            integer("commandlog-large-request-max-len", 128, -1, Long.MAX_VALUE, Change.LIVE);
    public static final Directive<Long> LARGE_REPLY_LOG_LENGTH =
            integer("commandlog-large-reply-max-len", 128, -1, Long.MAX_VALUE, Change.LIVE);

    /// The latency monitor records events that take at least this long; 0 disables it.
    public static final Directive<Long> LATENCY_THRESHOLD_MILLIS =
            integer("latency-monitor-threshold", 0, 0, Long.MAX_VALUE, Change.LIVE);

    /// Log the main thread's stack if an event-loop iteration takes this long; 0 disables the watchdog.
    public static final Directive<Long> WATCHDOG_MILLIS = integer("watchdog-period", 0, 0, INT_MAX, Change.LIVE);

    /// The maximum number of keys tracked for client-side caching; 0 for no limit.
    public static final Directive<Long> TRACKED_KEYS =
            integer("tracking-table-max-keys", 1_000_000, 0, Long.MAX_VALUE, Change.LIVE);

    /// A higher value lets the server spend more time deleting expired keys in the background.
    public static final Directive<Long> EXPIRY_EFFORT = integer("active-expire-effort", 1, 1, 10, Change.LIVE);

    /// Whether to shut down gracefully when standard input closes. This makes the server exit with the process that
    /// started it.
    public static final Directive<Boolean> EXIT_WHEN_STDIN_CLOSES =
            yesNo("exit-when-stdin-closes", false, Change.START);

    /// When to run a master's code on scratch data, so that the JVM compiles it before clients need it.
    public static final Directive<String> JIT_WARM_UP = choice("jit-warm-up", "auto", Change.LIVE, "auto", "yes", "no");

    /// Whether background work pauses before it uses up the cgroup's CPU quota.
    public static final Directive<Boolean> CPU_BUDGET = yesNo("cpu-budget", true, Change.LIVE);

    /// Whether the CPU budget also pauses the JIT compilers, which it does with a signal.
    public static final Directive<Boolean> JIT_PACING = yesNo("jit-pacing", true, Change.LIVE);

    // The settings below configure this node's membership in a replica set, and its admin port for health probes.
    public static final Directive<String> REPLICASET_ID = text("replicaset-id", "", Change.START);
    public static final Directive<String> REPLICASET_NAME = text("replicaset-name", "", Change.START);
    /// The file that holds the replica set's internal password. Using a file keeps the password out of `CONFIG
    /// GET`, `ps` and the config file.
    public static final Directive<String> REPLICASET_PASSWORD_FILE = text("replicaset-password-file", "", Change.START);

    /// The file with the settings, ACL users and passwords that the operator provides ([Profile]); empty if there
    /// is none.
    public static final Directive<String> REPLICASET_PROFILE_FILE = text("replicaset-profile-file", "", Change.START);

    /// The file in which this node saves the latest configuration that the operator sent it; empty to save none.
    /// The copy is needed because Kubernetes updates the mounted configuration file only after a delay.
    public static final Directive<String> REPLICASET_PROFILE_COPY = text("replicaset-profile-copy", "", Change.START);

    /// The index of this node's shard in a sharded set, which turns on cluster mode; -1 for none.
    public static final Directive<Long> REPLICASET_SHARD = integer("replicaset-shard", -1, -1, 63, Change.START);

    public static final Directive<String> REPLICASET_DURABILITY =
            choice("replicaset-durability", "async", Change.START, "async", "quorum", "quorum-fsync");
    public static final Directive<Long> REPLICASET_DETECTION_MILLIS =
            integer("replicaset-detection-timeout", 2000, 50, 600_000, Change.START);
    public static final Directive<String> REPLICASET_ISOLATION =
            choice("replicaset-isolation", "close-writes", Change.START, "close-writes", "keep-writing");
    public static final Directive<Long> REPLICASET_ISOLATION_MILLIS =
            integer("replicaset-isolation-timeout", 2000, 50, 600_000, Change.START);
    public static final Directive<Long> REPLICASET_BUSY_MILLIS =
            integer("replicaset-busy-timeout", 30_000, 50, 3_600_000, Change.START);
    public static final Directive<Long> REPLICASET_QUORUM_MILLIS =
            integer("replicaset-quorum-timeout", 5000, 50, 600_000, Change.LIVE);
    /// Whether a master confirms with a quorum that it is still the master before it sends a reply that reveals data.
    /// Like the durability that it depends on, it is fixed at startup, so a pod always gets both changes together.
    public static final Directive<Boolean> LINEARIZABLE_READS = yesNo("linearizable-reads", false, Change.START);
    /// A port that always leads to the current master; 0 disables it. Every data node listens on it, and replicas
    /// forward its traffic to the master.
    public static final Directive<Long> REPLICASET_MASTER_PORT =
            integer("replicaset-master-port", 0, 0, 65535, Change.START);
    /// A second master port, whose clients are given the shards' external addresses; 0 disables it.
    public static final Directive<Long> REPLICASET_EXTERNAL_PORT =
            integer("replicaset-external-port", 0, 0, 65535, Change.START);
    /// Whether a client connection that this node forwards to the master may stay open indefinitely. If not, it has
    /// a maximum age.
    public static final Directive<Boolean> REPLICASET_PROXY_PERSISTENT =
            yesNo("replicaset-proxy-persistent", false, Change.LIVE);
    /// The port for master discovery by Sentinel clients; 0 disables it.
    public static final Directive<Long> REPLICASET_SENTINEL_PORT =
            integer("replicaset-sentinel-port", 0, 0, 65535, Change.START);
    /// Whether Sentinel clients are told to connect to `replicaset-master-port`. Connections to that port stay open
    /// during a planned change of master.
    public static final Directive<Boolean> REPLICASET_SENTINEL_ANNOUNCE_MASTER_PORT =
            yesNo("replicaset-sentinel-announce-master-port", false, Change.LIVE);
    /// Whether the replica set's data nodes accept, use or require TLS; see [ReplicaSetTlsMode].
    public static final Directive<String> REPLICASET_TLS =
            choice("replicaset-tls", "no", Change.START, "no", "allowed", "preferred", "required");

    public static final Directive<Long> ADMIN_PORT = integer("admin-port", 0, 0, 65535, Change.START);
    public static final Directive<String> ADMIN_BIND = text("admin-bind", "*", Change.START);

    static {
        IgnoredDirectives.all().forEach(Directives::register);
        OtherVersionDirectives.ALL.forEach(Directives::register);
    }

    /// Directives for tests and debugging. A pattern such as `CONFIG GET *` omits them, so they must be requested
    /// by name.
    private static final Set<String> HIDDEN = Set.of(
            "key-load-delay",
            "loading-process-events-interval-bytes",
            "rdb-key-save-delay",
            "use-exit-on-panic",
            "watchdog-period");

    /// The directives and aliases above that Redis 7.4 lacks, except those of the modules in `MODULE LIST`.
    private static final Set<String> LATER_NAMES = Set.of(
            "primaryauth",
            "primaryuser",
            "availability-zone",
            "cluster-slot-stats-enabled",
            "import-mode",
            "rdb-version-check",
            "stream-idmp-duration",
            "stream-idmp-maxsize",
            "unixsocketgroup",
            "commandlog-execution-slower-than",
            "commandlog-slow-execution-max-len",
            "commandlog-request-larger-than",
            "commandlog-reply-larger-than",
            "commandlog-large-request-max-len",
            "commandlog-large-reply-max-len");

    private Directives() {}

    /// Whether CONFIG GET returns this name only if asked for it exactly.
    public static boolean isHidden(String name) {
        return HIDDEN.contains(name)
                || LATER_NAMES.contains(name)
                || OtherVersionDirectives.ALL.stream()
                        .anyMatch(other -> other.name().equals(name));
    }

    /// Looks up a directive by name or alias, ignoring case; null if unknown.
    public static @Nullable Directive<?> find(String name) {
        return BY_NAME.get(Ascii.lowerCase(name));
    }

    /// All names and aliases with their directives.
    public static Map<String, Directive<?>> all() {
        return Collections.unmodifiableMap(BY_NAME);
    }

    private static <T> Directive<T> add(
            String name, @Nullable String alias, ValueType<T> type, T value, Change change) {
        return register(new Directive<>(name, alias, type, value, change, false, true));
    }

    private static <T> Directive<T> register(Directive<T> directive) {
        BY_NAME.put(directive.name(), directive);
        if (directive.alias() != null) {
            BY_NAME.put(directive.alias(), directive);
        }
        return directive;
    }

    private static Directive<Boolean> yesNo(String name, boolean value, Change change) {
        return add(name, null, new ValueType.YesNo(), value, change);
    }

    private static Directive<Long> integer(String name, long value, long min, long max, Change change) {
        return add(name, null, new ValueType.IntegerRange(min, max), value, change);
    }

    private static Directive<Long> memory(String name, long value, long min, long max, Change change) {
        return add(name, null, new ValueType.Memory(min, max), value, change);
    }

    private static Directive<String> text(String name, String value, Change change) {
        return add(name, null, new ValueType.Text(), value, change);
    }

    private static Directive<String> choice(String name, String value, Change change, String... words) {
        return add(name, null, new ValueType.Choice(List.of(words)), value, change);
    }

    private static Directive<String> secret(String name, @Nullable String alias) {
        return register(new Directive<>(name, alias, new ValueType.Binary(), "", Change.LIVE, true, true));
    }

    /// Registers a directive such as `hash-max-listpack-entries`, along with its old name, `hash-max-ziplist-entries`.
    private static Directive<Long> listpackLimit(String type, String suffix, long value) {
        return add(
                type + "-max-listpack-" + suffix,
                type + "-max-ziplist-" + suffix,
                suffix.equals("value") ? new ValueType.Memory(0, INT_MAX) : new ValueType.IntegerRange(0, INT_MAX),
                value,
                Change.LIVE);
    }

    /// Registers `replica-<suffix>` with its legacy alias `slave-<suffix>`.
    private static <T> Directive<T> replica(String suffix, ValueType<T> type, T value) {
        return add("replica-" + suffix, "slave-" + suffix, type, value, Change.LIVE);
    }
}
