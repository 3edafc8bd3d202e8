package io.redisreplicaset.datanode.transport;

/// Decides whether the event loop pauses briefly when it runs out of requests, like a network card's interrupt
/// coalescing. When many clients each send one request at a time, the loop would otherwise busy-poll or be woken for
/// almost every request. After a pause it serves several at once.
///
/// A pause adds latency, which limits a client that sends its next request as soon as it has a reply. So the loop
/// pauses only after serving connections that have each waited for many others.
public final class ReadCoalescing {
    /// The kernel's timer slack adds about 50 microseconds.
    static final long PAUSE_NANOS = 20_000;

    /// The minimum number of socket reads between two reads from the same connection.
    static final int MIN_READ_DISTANCE = 24;

    /// An iteration that has run this many commands is efficient enough.
    static final int FULL_BATCH_COMMANDS = 16;

    private long reads;
    private long readsBeforeIteration;
    private long commandsBeforeIteration;
    private boolean servedFrequentClient;

    /// Counts a read from a client connection.
    ///
    /// @param previous the result for the connection's previous read, or 0
    /// @return the number of this read
    public long recordRead(long previous) {
        servedFrequentClient |= ++reads - previous < MIN_READ_DISTANCE;
        return reads;
    }

    /// Ends an event-loop iteration, and returns whether to pause before the next one.
    ///
    /// @param commands the number of commands that the data node has processed so far
    boolean endIteration(long commands) {
        boolean pauses = reads > readsBeforeIteration
                && commands - commandsBeforeIteration < FULL_BATCH_COMMANDS
                && !servedFrequentClient;
        readsBeforeIteration = reads;
        commandsBeforeIteration = commands;
        servedFrequentClient = false;
        return pauses;
    }
}
