package io.redisreplicaset.datanode.engine.member;

/// What is done ahead of a planned switchover, so that it need not be done while writes wait.
public interface NextMaster {
    /// That node may be master in a moment. A hint: nothing depends on it but time.
    ///
    /// @param clients of this node, which would have to be carried there
    void expect(String host, int port, int clients);
}
