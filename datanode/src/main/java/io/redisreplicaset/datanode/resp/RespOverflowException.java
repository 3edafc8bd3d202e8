package io.redisreplicaset.datanode.resp;

/// Thrown if a reply is too large to send. The caller must discard the partial reply with [RespBuffer#truncate].
public final class RespOverflowException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final long wantedBytes;

    RespOverflowException(long wantedBytes, int maxBytes) {
        super("the reply needs " + wantedBytes + " bytes, but the limit is " + maxBytes, null, false, false);
        this.wantedBytes = wantedBytes;
    }

    /// The minimum size that the output buffer would have needed for this reply and the earlier ones in it.
    public long wantedBytes() {
        return wantedBytes;
    }
}
