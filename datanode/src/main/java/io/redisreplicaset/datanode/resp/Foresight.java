package io.redisreplicaset.datanode.resp;

/// Whoever gains from seeing requests shortly before they run. Nothing but speed depends on it.
public interface Foresight {
    /// Looks at the first requests in `buffer[from, to)`.
    ///
    /// @return where the ones begin that were not looked at
    int look(byte[] buffer, int from, int to);
}
