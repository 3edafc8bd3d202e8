package io.redisreplicaset.datanode.resp;

/// A hook for prefetching data for requests shortly before they run. It affects only performance.
public interface PrefetchHook {
    PrefetchHook NONE = (batch, _) -> batch.size();

    /// Loads the keys of some requests, from index `first` on, into the CPU cache. The batch's buffer stays unchanged
    /// until [#endBatch].
    ///
    /// @return the index of the first request that was not examined; above `first`
    int prefetch(RequestBatch batch, int first);

    default void endBatch() {}
}
