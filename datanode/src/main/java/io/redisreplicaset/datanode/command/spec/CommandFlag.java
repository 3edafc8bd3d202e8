package io.redisreplicaset.datanode.command.spec;

import java.util.Locale;

/// Command flags, which drive the engine's checks. The names match those in `COMMAND INFO`.
public enum CommandFlag {
    WRITE,
    READONLY,
    DENYOOM,
    ADMIN,
    PUBSUB,
    NOSCRIPT,
    BLOCKING,
    LOADING,
    STALE,
    SKIP_MONITOR,
    SKIP_SLOWLOG,
    /// Only reported. Slots migrate atomically here, so there are no ASK redirects.
    ASKING,
    FAST,
    NO_AUTH,
    MAY_REPLICATE,
    NO_ASYNC_LOADING,
    NO_MULTI,
    ALLOW_BUSY,
    /// The command may delete expired keys that it does not name, as SCAN and RANDOMKEY do. These deletions are
    /// replicated one by one, without MULTI/EXEC.
    TOUCHES_ARBITRARY_KEYS,
    /// The command's key arguments are optional.
    NO_MANDATORY_KEYS,
    /// The key positions depend on the arguments.
    MOVABLEKEYS,

    // The flags below exist only in this server, not in Redis.

    /// A connection or server control command, which runs even while clients are paused.
    RUNS_WHILE_PAUSED,
    /// A transaction control command: inside MULTI it runs immediately instead of being queued.
    TRANSACTION,
    /// Marks EXEC, which runs the queued commands. It takes on their flags, so it counts as a write if any of them
    /// does.
    EXECUTES,
    /// The command needs no memory, or frees more than it allocates.
    FREES_MEMORY,
    /// The command changes no data, but a master may still send it to its replicas. Examples are SELECT, PING and
    /// MULTI.
    STREAM_FRAMING,
    /// The command is allowed for a RESP2 client in Pub/Sub subscribed mode.
    SUBSCRIBED,
    /// The command can switch this node between master and replica, as REPLICAOF does. Writes before and after it
    /// may therefore belong to different replication streams.
    CHANGES_ROLE,
    /// Marks PING, which health checks use. It returns an error while the server cannot save to disk, so that
    /// health checks detect the problem.
    HEALTH_CHECK,
    /// Runs a script, which may read, write and take long.
    RUNS_SCRIPT,
    /// The command may store a value of an extended type, such as JSON: it is a write of such a type, or RESTORE.
    WRITES_EXTENDED_TYPE,
    /// Tests can let scripts call this [#NOSCRIPT] command, by sending `DEBUG SET-DISABLE-DENY-SCRIPTS 1`.
    FOR_TEST_SCRIPTS;

    static {
        if (values().length > Integer.SIZE) {
            throw new IllegalStateException("there are more flags than an int has bits");
        }
    }

    private final String wireName = name().toLowerCase(Locale.ROOT);

    /// Whether `COMMAND INFO` reports this flag. As in Redis, some flags are hidden.
    public boolean isReported() {
        return switch (this) {
            case MAY_REPLICATE,
                    TOUCHES_ARBITRARY_KEYS,
                    RUNS_WHILE_PAUSED,
                    TRANSACTION,
                    EXECUTES,
                    FREES_MEMORY,
                    STREAM_FRAMING,
                    SUBSCRIBED,
                    CHANGES_ROLE,
                    HEALTH_CHECK,
                    RUNS_SCRIPT,
                    WRITES_EXTENDED_TYPE,
                    FOR_TEST_SCRIPTS -> false;
            default -> true;
        };
    }

    public String wireName() {
        return wireName;
    }

    /// This flag's bit in a flag mask, which is never persisted. Unlike a field, the ordinal is a constant to
    /// the JIT.
    @SuppressWarnings("EnumOrdinal")
    public int bit() {
        return 1 << ordinal();
    }
}
