package io.redisreplicaset.datanode.engine.port;

/// When this node's role changes, disconnects its clients or moves them to the new master.
public interface ClientService {
    /// Disconnects all application clients. Internal connections, such as the operator's, stay open.
    ///
    /// A client whose command has not run yet gets `error`. A reply that still waits for acknowledgements is
    /// dropped, because it is unknown whether its write will survive.
    void dropClients(String error);

    /// Sends `error` to the clients that are blocked in a command such as BLPOP, and disconnects them.
    void dropBlockedClients(String error);

    /// Moves client connections to the new master where possible, so that the clients need not reconnect. Does
    /// nothing while a script is running.
    void handOffToNextMaster();
}
