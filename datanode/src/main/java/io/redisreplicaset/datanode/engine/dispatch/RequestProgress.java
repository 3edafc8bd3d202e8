package io.redisreplicaset.datanode.engine.dispatch;

/// Decides what happens to a running request when this master is demoted. That is possible only during a long script,
/// which pauses now and then to serve other connections, including the operator's.
///
/// ```
///   not demoted                      the request is replicated and answered as usual
///   demoted before its first write   that write gets -READONLY
///   demoted after its first write    it finishes, because half a script must not be replicated
/// ```
/// In the last case the new master may lack the writes, so the client is disconnected without a reply.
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

    /// Records that a script begins, and returns when the first script of this request began.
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
