package io.redisreplicaset.datanode.command;

import java.util.Locale;

/// Facts about a command that the engine's checks rest on. Names are those that `COMMAND INFO` answers.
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
    /// Between the nodes of a cluster, which are none here.
    ASKING,
    FAST,
    NO_AUTH,
    MAY_REPLICATE,
    NO_MULTI,
    ALLOW_BUSY,
    NO_ASYNC_LOADING,
    /// Deletes keys that nobody named: what it propagates is not wrapped in a transaction.
    TOUCHES_ARBITRARY_KEYS,
    /// It may have no keys though it could.
    NO_MANDATORY_KEYS,
    /// Its keys are not at fixed places.
    MOVABLEKEYS,

    // What only this server has to know.

    /// Steers the connection or the node: it gets through a pause of the clients.
    STEERS,
    /// Has to do with the transaction itself: it runs at once inside of one.
    TRANSACTION,
    /// Runs what was queued: it is whatever its commands are.
    EXECUTES,
    /// Needs no memory, or gives more back.
    FREES_MEMORY,
    /// Stands between the changes of a history, and is none.
    FRAMES_HISTORY,
    /// A RESP2 client may send it while it is subscribed.
    SUBSCRIBED,
    /// What came before belongs to another history.
    CHANGES_ROLE,
    /// Is refused while saving fails, so that whoever looks after the node takes it for ill.
    TELLS_HEALTH,
    /// Runs a script, which may read, write and take long.
    RUNS_SCRIPT,
    /// A script may call it in spite of [#NOSCRIPT] after `DEBUG SET-DISABLE-DENY-SCRIPTS 1`.
    FOR_TEST_SCRIPTS;

    static {
        if (values().length > Integer.SIZE) {
            throw new IllegalStateException("there are more flags than an int has bits");
        }
    }

    private final String wireName = name().toLowerCase(Locale.ROOT);
    /// It lives no longer than the process, so it may follow the order above.
    @SuppressWarnings("EnumOrdinal")
    private final int bit = 1 << ordinal();

    /// Whether `COMMAND INFO` tells of it; Redis keeps some to itself.
    public boolean isTold() {
        return switch (this) {
            case MAY_REPLICATE,
                    TOUCHES_ARBITRARY_KEYS,
                    STEERS,
                    TRANSACTION,
                    EXECUTES,
                    FREES_MEMORY,
                    FRAMES_HISTORY,
                    SUBSCRIBED,
                    CHANGES_ROLE,
                    TELLS_HEALTH,
                    RUNS_SCRIPT,
                    FOR_TEST_SCRIPTS -> false;
            default -> true;
        };
    }

    public String wireName() {
        return wireName;
    }

    int bit() {
        return bit;
    }
}
