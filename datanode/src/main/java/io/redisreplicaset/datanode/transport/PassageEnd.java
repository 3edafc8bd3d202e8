package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;

/// Decides when a connection that is passed on to the master ends.
sealed interface PassageEnd permits PassageClock, CarriedClock {
    enum Stage {
        PASSES,
        /// The master answers what it has, and closes.
        STOPS,
        ENDS
    }

    /// Whether it stops here, so that the master never gets these bytes.
    default boolean stopsBefore(ByteBuf request) {
        return false;
    }

    /// The client has sent something, perhaps a part of a request.
    void asked();

    /// The master has sent something.
    void answered();

    /// Whether the client is still read.
    boolean listens();

    /// @param nodeEnds the process waits for this connection to end
    /// @param anotherIsMaster than the one that it leads to
    Stage at(long nowNanos, boolean nodeEnds, boolean anotherIsMaster);
}
