package io.redisreplicaset.datanode.script;

/// A script error that becomes an error reply: the script failed to compile or run, or one of its commands was
/// rejected. This is an expected outcome, so the exception has no stack trace.
public final class ScriptFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isCounted;

    public ScriptFailure(String text) {
        this(text, false);
    }

    /// Creates the failure for a rejected command. The error statistics have already counted it, so it must not be
    /// counted again.
    public static ScriptFailure ofCountedRefusal(String text) {
        return new ScriptFailure(text, true);
    }

    /// @param isCounted whether the error statistics already include this error
    ScriptFailure(String text, boolean isCounted) {
        super(text, null, false, false);
        this.isCounted = isCounted;
    }

    public String text() {
        return String.valueOf(getMessage());
    }

    public boolean isCounted() {
        return isCounted;
    }
}
