package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import io.redisreplicaset.datanode.resp.RespWriter;

/// The interface through which commands control replication.
public interface ReplicationControl {
    /// Whether this node replicates from another node, or is configured to.
    boolean isReplica();

    /// Whether HELLO and the CLUSTER subcommands present this node as a master.
    default boolean claimsMaster() {
        return !isReplica();
    }

    /// Whether this node generates its own replication stream, as a master does. Only such a node deletes expired keys.
    boolean producesStream();

    /// Records a keepalive (an empty line) from a replica.
    void recordKeepalive(Client replica);

    /// REPLICAOF host port: starts replicating from the given server.
    ///
    /// @return true if this node was already a replica of that server
    boolean follow(String host, int port);

    /// Becomes a master: REPLICAOF NO ONE.
    void promote();

    /// FAILOVER: starts or aborts a role swap with a replica.
    void failover(Invocation invocation);

    boolean isFailingOver();

    /// PSYNC and SYNC: turns the connection into a replica link, or replies with an error.
    void sync(Invocation invocation);

    void replconf(Invocation invocation);

    void role(RespWriter reply);

    /// The current replication offset.
    long offset();

    /// The number of replicas that have acknowledged the replication stream up to `offset`.
    int replicasAt(long offset);

    /// The number of replicas that have fsynced their AOF up to this replication offset.
    int replicasSyncedTo(long offset);

    /// Runs `REPLICASET VERIFY`, whose permission, arity and set ID have been checked.
    void verify(Invocation in);

    /// Asks all replicas to ack soon.
    void requestAcks();

    /// Sends new and deferred writes to the replicas for which they are due on this occasion.
    ///
    /// @return whether any writes were waiting
    boolean offerStream(Occasion occasion, long nowNanos);

    /// Sends all deferred writes to all replicas.
    void flushStream();

    /// DEBUG REPLICATE: sends a command to the replicas without running it on this node.
    void replicate(byte[]... arguments);

    /// Takes a new replication id, so that no replica can resume: DEBUG CHANGE-REPL-ID.
    void changeId();

    /// Forces a full sync of all replicas, after the data changed in a way that the replication stream does not record.
    void forceFullSync();

    /// The bytes that the slowest replica has not been sent.
    long maxLagBytes();
}
