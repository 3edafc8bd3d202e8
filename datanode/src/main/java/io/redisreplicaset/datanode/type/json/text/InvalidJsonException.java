package io.redisreplicaset.datanode.type.json.text;

/// A value is malformed, or beyond a limit. The message is fit for an error reply.
public final class InvalidJsonException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    static final String TOO_DEEP = "recursion limit exceeded";

    public InvalidJsonException(String message) {
        super(message, null, false, false);
    }

    public static InvalidJsonException tooDeep() {
        return new InvalidJsonException(TOO_DEEP);
    }
}
