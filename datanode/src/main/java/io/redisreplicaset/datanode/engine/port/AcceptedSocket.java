package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.command.client.Client;
import java.util.Optional;

/// The TCP socket of a client. The engine may know no such client: it may be forwarded to the master, or be closing.
public interface AcceptedSocket {
    /// The client that this data node serves on the socket, if any.
    Optional<Client> client();

    String remoteAddress();

    /// The kernel memory that [#reset] would free. Makes a system call.
    long kernelBytes();

    /// How much flushed output the kernel could take at once, as soon as the socket has space.
    long refillBytes();

    /// Whether output waits in the kernel because the client is not reading it. Makes a system call.
    boolean isSlowReader();

    /// Closes the socket, and discards what the kernel holds for it.
    void reset();
}
