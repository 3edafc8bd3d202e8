package io.redisreplicaset.datanode.resp;

/// A hook for prefetching data for requests shortly before they run. It affects only performance.
public interface PrefetchHook {
    /// Loads the keys of the first few requests in `buffer[from, to)` into the CPU cache.
    ///
    /// @return the buffer position of the first request that was not examined
    int prefetchRequests(byte[] buffer, int from, int to);
}
