package io.redisreplicaset.datanode.command.client;

/// Detects a write that waited while other clients wrote, and whose client has stopped sending meanwhile.
///
/// That client may have timed out and written a newer value on another connection, which the old write must not
/// replace. It may also have closed only its sending side, which TCP does not distinguish. So the write runs if nothing
/// has overtaken it, and gets an error otherwise.
public final class OvertakenWrite {
    public static final String ERROR = "ERR this write and later commands did not run: the client stopped sending while"
            + " the write had to wait, and other clients wrote meanwhile. Keep the connection open until all replies"
            + " have arrived";

    private static final long NOT_WAITING = -1;

    /// The data node's count of writes when the wait began, plus this client's own writes since.
    private long expectedWrites = NOT_WAITING;

    /// @param writes the number of write requests that the data node has run
    public void beginsToWait(long writes) {
        if (expectedWrites == NOT_WAITING) {
            expectedWrites = writes;
        }
    }

    /// Whether other clients have written since the wait began.
    public boolean isOvertaken(long writes) {
        return expectedWrites != NOT_WAITING && expectedWrites != writes;
    }

    /// Whether the client's write, which is about to run, must be refused.
    public boolean isAbandoned(Connection connection, long writes) {
        endWaitIfSending(connection);
        return expectedWrites != NOT_WAITING && expectedWrites++ != writes && connection.hasInputEnded();
    }

    /// Must be called when a request has been answered, or the client has become idle. The wait is remembered if the
    /// client has closed or may have, because the rest of its pipeline has waited too.
    public void endWaitIfSending(Connection connection) {
        if (expectedWrites != NOT_WAITING
                && !connection.isBackedUp()
                && !connection.mayHideClose()
                && !connection.hasInputEnded()) {
            expectedWrites = NOT_WAITING;
        }
    }
}
