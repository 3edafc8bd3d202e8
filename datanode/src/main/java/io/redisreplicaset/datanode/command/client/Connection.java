package io.redisreplicaset.datanode.command.client;

import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// A client's socket, as used by commands and the engine. Main thread only.
public interface Connection {
    /// The number of bytes that a blocked client may pipeline before the server stops reading its socket.
    int MAX_BYTES_AHEAD = 1024 * 1024;

    /// The most unexecuted input that a client may have while its connection is handed off to a new master.
    int MAX_HANDOFF_BYTES = 32 * 1024 * 1024;

    /// The size limit of a client's serialized session (including subscriptions and an open MULTI), which is sent
    /// to the new master when the connection is handed off in a switchover.
    int MAX_STATE_BYTES = 1024 * 1024;

    /// Output that is prepared but may not be sent yet. Call either [#send] or [#discard], exactly once.
    interface Outgoing {
        void send();

        /// Returns the prepared output. Valid only before it is sent or discarded.
        byte[] bytes();

        default void discard() {}
    }

    /// The reason why reading from a socket is paused (back-pressure).
    enum StopReason {
        /// Too many replies of the client wait for a quorum.
        HELD_REPLIES,
        /// The client's script is long-running, and other clients are served meanwhile.
        LONG_SCRIPT,
        /// The client has pipelined too much input behind a blocked request.
        SENT_AHEAD,
        /// The upstream has sent data that this replica cannot process yet.
        FULL_INBOX
    }

    /// `ip:port` of the other side, or the path of a Unix socket and `:0`.
    String remoteAddress();

    /// `ip:port` of our side.
    String localAddress();

    /// Whether the client is connected from this machine.
    boolean isLoopback();

    /// A number that identifies the connection, shown as `fd` in CLIENT LIST.
    int descriptor();

    /// Appends a copy of the bytes to the output, which is flushed at the end of the event-loop iteration.
    void send(byte[] bytes, int offset, int length);

    /// Copies bytes that are to be sent later.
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

    /// Prepares replies that reference large values for sending later. A real socket does not copy those values.
    default Outgoing prepare(RespWriter replies) {
        byte[] copy = new byte[Math.toIntExact(replies.totalBytes())];
        replies.writeTo(ByteBuffer.wrap(copy)::put);
        return prepare(copy, 0, copy.length);
    }

    /// Frees the input of a closed connection now, instead of when the event loop reports the close.
    default void discardInput() {}

    /// Bytes queued and not yet taken by the kernel.
    long pendingBytes();

    /// The bytes of unsent output that are references to large off-heap values, and so use no output buffer memory.
    default long sharedOutputBytes() {
        return 0;
    }

    /// The size of the query buffer: input that belongs to incomplete or waiting requests.
    default int inputBytes() {
        return 0;
    }

    /// The query buffer bytes that belong to complete arguments of an incomplete request.
    default int parsedInputBytes() {
        return 0;
    }

    /// The unused capacity of the query buffer, in bytes.
    default int freeInputBytes() {
        return 0;
    }

    /// Resumes reading and executing requests after the client was blocked.
    void resume();

    /// Closes the connection if its output buffer has exceeded the limit for too long.
    default void enforceOutputLimit() {}

    /// Adds or removes a reason to pause reading from the socket. Reading resumes when no reason remains.
    void readMore(boolean wanted, StopReason why);

    /// Marks this connection as coming from another data node that proxies a client. If that node half-closes the
    /// socket, the requests received so far still get replies, so that its client learns the outcome of every
    /// write.
    default void markProxied() {}

    /// Restores the serialized session of a client that another, trusted data node proxies to this one. Takes
    /// effect after the replies to the current batch of requests. In a switchover, the client is handed back to
    /// that node.
    default void acceptHandoff(byte[] state) {}

    /// Whether the client used an endpoint that always leads to the current master, rather than this data node's own.
    default boolean asksForMaster() {
        return false;
    }

    /// Hands the connection off to the next master, if the client connected to the master and not to this specific
    /// node.
    ///
    /// @param waitingRequest is forwarded first, followed by all later input
    /// @return whether the handoff has started, in which case this node no longer has the client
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
