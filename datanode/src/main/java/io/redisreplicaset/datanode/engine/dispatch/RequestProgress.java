package io.redisreplicaset.datanode.engine.dispatch;

/// Decides the outcome of a request whose master is demoted while it runs. That can happen only when a long script
/// yields to other connections, including the coordinator's.
///
/// ```
///                     writes
///      untouched ───────────────► changed ──────► is propagated and answered
///          │                         │
///          │ demoted                 │ demoted
///          ▼                         ▼
///   its first write gets      finishes its writes, since half a script must not be replicated;
///   -READONLY                 the next master may lack them, so its client is closed without a reply
/// ```
final class RequestProgress {
    private boolean hasChanged;
    private boolean isDeposed;
    private boolean hasScript;
    private long firstScriptNanos;

    void begin() {
        hasChanged = false;
        isDeposed = false;
        hasScript = false;
    }

    /// @return when the first script of this request began
    long scriptBegins(long nowNanos) {
        if (!hasScript) {
            hasScript = true;
            firstScriptNanos = nowNanos;
        }
        return firstScriptNanos;
    }

    void changed() {
        hasChanged = true;
    }

    /// Called when the request resumes after yielding to other clients.
    ///
    /// @param wasMaster whether the node was master before the yield
    /// @param isMaster whether it is master now
    void resumed(boolean wasMaster, boolean isMaster) {
        isDeposed = (isDeposed || wasMaster) && !isMaster;
    }

    boolean hasChanged() {
        return hasChanged;
    }

    boolean mayChange() {
        return hasChanged || !isDeposed;
    }

    /// Whether the request wrote and the master was then demoted, so the writes must not be acknowledged.
    boolean isOrphaned() {
        return hasChanged && isDeposed;
    }
}
