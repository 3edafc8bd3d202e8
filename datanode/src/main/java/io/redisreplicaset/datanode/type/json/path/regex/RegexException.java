package io.redisreplicaset.datanode.type.json.path.regex;

/// A pattern that cannot be compiled.
public final class RegexException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isInvalid;

    private RegexException(String reason, boolean isInvalid) {
        super(reason, null, false, false);
        this.isInvalid = isInvalid;
    }

    static RegexException invalid() {
        return new RegexException("is invalid", true);
    }

    /// @param reason completes "the regular expression ..."
    static RegexException unsupported(String reason) {
        return new RegexException(reason, false);
    }

    /// Whether Redis cannot compile the pattern either. If not, it is beyond a limit of this implementation.
    boolean isInvalid() {
        return isInvalid;
    }
}
