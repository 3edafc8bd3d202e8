package io.redisreplicaset.datanode.transport;

/// Decides whether the event loop may pause briefly so that requests accumulate, like a network card's interrupt
/// coalescing. When many clients each send one request at a time, the loop would otherwise busy-poll or be woken for
/// almost every request.
///
/// A pause adds latency, which slows a client that sends its next request as soon as it has a reply. So the loop pauses
/// only while no connection is *frequent*: read again after only a few others.
public final class ReadCoalescing {
    /// A connection is frequent if it is read twice within this many reads. When this many clients take turns,
    /// each waits several times longer for the others than for a pause.
    static final int FREQUENT_WITHIN_READS = 24;

    /// Pauses resume after this many reads without a frequent connection.
    static final int RESUME_AFTER_READS = 4;

    /// An iteration that has run this many commands is efficient enough.
    static final int FULL_BATCH_COMMANDS = 16;

    private long reads;
    private long lastFrequentRead;
    private long readsBeforeIteration;
    private long commandsBeforeIteration;

    /// Counts a read from a client connection. A new connection counts as frequent, because its client may open one for
    /// each request.
    ///
    /// @param previous the result for the connection's previous read, or 0
    /// @return the number of this read
    public long recordRead(long previous) {
        reads++;
        if (previous == 0 || reads - previous < FREQUENT_WITHIN_READS) {
            lastFrequentRead = reads;
        }
        return reads;
    }

    /// Begins an event-loop iteration, and returns whether it may start with a pause.
    ///
    /// @param commands the number of commands that the data node has processed so far
    boolean beginIteration(long commands) {
        boolean mayPause = reads > readsBeforeIteration
                && commands - commandsBeforeIteration < FULL_BATCH_COMMANDS
                && reads - lastFrequentRead >= RESUME_AFTER_READS;
        readsBeforeIteration = reads;
        commandsBeforeIteration = commands;
        return mayPause;
    }
}
