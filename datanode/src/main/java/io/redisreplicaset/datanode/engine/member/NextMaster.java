package io.redisreplicaset.datanode.engine.member;

/// Prepares for a switchover in advance, to shorten the write pause.
public interface NextMaster {
    /// Prepares connections to a node that may soon become master. This only makes the switchover faster.
    ///
    /// @param clients how many of this node's clients would be moved to the new master
    void expect(String host, int port, int clients);
}
