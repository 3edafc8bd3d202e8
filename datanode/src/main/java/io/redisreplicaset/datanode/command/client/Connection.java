package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// A client's socket, as used by commands and the engine. Main thread only.
public interface Connection {
    /// The number of bytes that a blocked client may pipeline before the server stops reading its socket.
    int MAX_BYTES_AHEAD = 1024 * 1024;

    /// The limit on buffered requests from a client while its connection is being moved to a new master, in bytes.
    int MAX_HANDOFF_BYTES = 32 * 1024 * 1024;

    /// The size limit of a client's serialized session, such as its subscriptions and open MULTI. In a planned
    /// change of master, the session is sent to the new master so that the client can stay connected.
    int MAX_STATE_BYTES = 1024 * 1024;

    /// Output for a client that is held back for sending later. Call either [#send] or [#discard], exactly once.
    interface Outgoing {
        void send();

        /// Returns the bytes that are waiting to be sent. Do not call this after sending or discarding them.
        byte[] bytes();

        default void discard() {}
    }

    /// The reason why reading from a socket is paused (back-pressure).
    enum StopReason {
        /// Reading is paused because too many of the client's replies are waiting for replica acknowledgements.
        HELD_REPLIES,
        /// Reading is paused because this client's script is still running while the server answers other clients.
        LONG_SCRIPT,
        /// Reading is paused because the client is blocked and has pipelined too many further requests.
        SENT_AHEAD,
        /// Reading is paused because input has backed up behind a request that flow control delays.
        BACKED_UP,
        /// Parsing is paused until there is memory for a request. Ending this pause runs the buffered requests.
        NO_MEMORY,
        /// Reading is paused because this replica cannot yet process the replication data that it has received.
        FULL_INBOX
    }

    /// `ip:port` of the other side, or the path of a Unix socket and `:0`.
    String remoteAddress();

    /// [#remoteAddress] without the port, and without the brackets of an IPv6 address.
    default String remoteHost() {
        String remote = remoteAddress();
        int colon = remote.lastIndexOf(':');
        String host = colon < 0 ? remote : remote.substring(0, colon);
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /// `ip:port` of our side.
    String localAddress();

    /// Whether the client is connected from this machine.
    boolean isLoopback();

    /// A number that identifies the connection, shown as `fd` in CLIENT LIST.
    int descriptor();

    /// Appends a copy of the bytes to the output, which is flushed at the end of the event-loop iteration.
    void send(byte[] bytes, int offset, int length);

    default void send(RespWriter output) {
        if (output.isContiguous()) {
            send(output.buffer(), 0, output.length());
        } else {
            prepare(output).send();
        }
    }

    /// Sends an error at once, ahead of any replies that the engine still holds.
    ///
    /// @return the size of the reply in bytes
    default int sendError(String text) {
        RespWriter error = new RespWriter(256);
        error.error(text);
        send(error);
        return error.length();
    }

    /// Copies output without sending it yet. The caller sends or discards it later through the returned object.
    default Outgoing prepare(byte[] bytes, int offset, int length) {
        byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
        return new Outgoing() {
            @Override
            public void send() {
                Connection.this.send(copy, 0, length);
            }

            @Override
            public byte[] bytes() {
                return copy;
            }
        };
    }

    /// Saves replies for sending later. This default implementation copies them in full. The implementation for
    /// real sockets keeps references to large values instead.
    default Outgoing prepare(RespWriter replies) {
        byte[] copy = replies.toBytes();
        return prepare(copy, 0, copy.length);
    }

    /// Frees a closed connection's query buffer at once, without waiting for the event loop to report the close.
    default void discardInput() {}

    /// Whether the client has closed its sending side, or the whole connection. May make a system call.
    default boolean hasInputEnded() {
        return false;
    }

    /// Whether input that was read ahead during a wait has yet to run.
    default boolean isBackedUp() {
        return false;
    }

    /// Whether the client may have closed during a recent wait, behind input that has not been read yet.
    default boolean mayHideClose() {
        return false;
    }

    /// Bytes queued and not yet taken by the kernel.
    long pendingBytes();

    /// Lifts the limits on kernel memory, for replication or a slot migration. Large queues keep those streams flowing
    /// while the main thread is busy, and a replica should receive all that was sent before a close.
    default void liftSocketLimits() {}

    /// How many bytes of the unsent output belong to large off-heap values. These values are not copied into the
    /// output buffer, so they use none of its memory.
    default long sharedOutputBytes() {
        return 0;
    }

    /// How many bytes of the unsent output are on disk.
    default long spilledOutputBytes() {
        return 0;
    }

    /// All output so far, including [#pendingBytes].
    default long totalOutputBytes() {
        return 0;
    }

    /// The size of the query buffer: input that belongs to incomplete or waiting requests.
    default int inputBytes() {
        return 0;
    }

    /// For a request that has only partly arrived, the size in bytes of the arguments parsed so far.
    default int parsedInputBytes() {
        return 0;
    }

    /// The unused capacity of the query buffer, in bytes.
    default int freeInputBytes() {
        return 0;
    }

    /// Resumes reading and executing requests, as far as the client's changed [BlockReason] allows.
    void resume();

    /// Closes the connection if its output buffer has exceeded the limit for too long.
    default void enforceOutputLimit() {}

    /// Adds or removes a reason to pause reading from the socket. Reading resumes when no reason remains.
    void readMore(boolean enabled, StopReason why);

    /// Marks this connection as one on which another data node forwards a client's requests.
    ///
    /// If that node half-closes the socket, this node still answers the requests that it has received. That way the
    /// client learns the outcome of every write.
    default void markProxied() {}

    /// Takes over a client whose requests another, trusted data node forwards to this one. `state` is the client's
    /// serialized session. It is restored after the current batch of requests has been answered.
    ///
    /// In a later planned change of master, this node returns the session to the forwarding node.
    default void acceptHandoff(byte[] state) {}

    /// Whether the client connected to an address that always leads to the current master. False if it connected to
    /// this specific data node's address.
    default boolean asksForMaster() {
        return false;
    }

    /// Moves this client to the new master without disconnecting it. `state` is its serialized session. A client
    /// that connected to this node's own address, instead of the master address, is not moved.
    ///
    /// @param waitingRequest the client's pending request, which is forwarded before any later input
    /// @return true if the move has started, so that this node no longer runs the client's commands
    default boolean handOff(byte[] state, ByteBuffer waitingRequest) {
        return false;
    }

    /// Called when the client blocks on keys.
    default void waitsForKeys() {}

    /// Closes once everything queued has been written.
    void closeAfterFlush();

    /// Closes now; what is queued is lost.
    void close();
}
