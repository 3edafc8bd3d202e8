package io.redisreplicaset.operator.node;

/// Recognizes routine pushes by their bytes. May run on a thread that all connections share, so it must not block.
public interface PushFilter {
    /// Handles the bytes from `from` to `to` if they are exactly one routine push.
    ///
    /// @return false to leave them unread
    boolean consume(byte[] input, int from, int to);
}
