package io.redisreplicaset.datanode.resp;

/// Bounds on what a peer may send, with Redis's defaults.
public final class RespLimits {
    /// The maximum length of an unterminated inline request or length header.
    public static final int MAX_LINE_BYTES = 64 * 1024;

    /// The maximum number of arguments in a request.
    public static final int MAX_ARGUMENTS = Integer.MAX_VALUE;

    /// The most arguments that a client may send in one command before it authenticates. This is enough for HELLO
    /// and AUTH.
    public static final int MAX_UNAUTHENTICATED_ARGUMENTS = 10;

    public static final int MAX_UNAUTHENTICATED_BULK_BYTES = 16 * 1024;

    /// The maximum nesting depth of a reply from a peer.
    public static final int MAX_REPLY_DEPTH = 16;

    /// The maximum number of elements in a reply from a peer.
    public static final int MAX_REPLY_ELEMENTS = 1024 * 1024;

    /// The largest reply that this server sends. It is slightly below 2 GiB, so that small replies still fit after it.
    public static final int MAX_OUTPUT_BYTES = Integer.MAX_VALUE - (64 << 20);

    private RespLimits() {}
}
