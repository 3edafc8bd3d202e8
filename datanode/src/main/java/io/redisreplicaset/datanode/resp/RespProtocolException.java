package io.redisreplicaset.datanode.resp;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The peer broke the protocol; the connection cannot be used any more.
public final class RespProtocolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String limitViolation;

    /// @param message the error sent to the peer, without the prefix `ERR Protocol error: `
    public RespProtocolException(String message) {
        this(message, null);
    }

    RespProtocolException(String message, @Nullable String limitViolation) {
        super(message, null, false, false);
        this.limitViolation = limitViolation;
    }

    /// Describes the limit that a well-formed request has exceeded. The message is Redis's, and does not name it.
    public Optional<String> limitViolation() {
        return Optional.ofNullable(limitViolation);
    }
}
