package io.redisreplicaset.datanode.command;

/// The heap that one command may take for elements that it gathers, and for what it tells the replicas. The heap is far
/// smaller than the data, and a node that runs out of it ends: so a short request for millions of elements is refused,
/// or does a part of its work where its reply can say so.
///
/// What comes from upstream has no bound here: it has passed that of the master.
public final class HeapBudget {
    /// What a replica needs for a command that waits for its EXEC, beside the bytes.
    private static final int COMMAND_BYTES = 256;

    /// A replica holds a transaction as it came, and as commands.
    private static final int COPIES_OF_CHANGES = 2;

    /// An element is in a list, in a reply that is copied as it grows, and perhaps in the history.
    private static final int COPIES_OF_ELEMENTS = 4;

    /// The objects around an element, and its frames.
    private static final int ELEMENT_BYTES = 128;

    private long leftBytes;

    /// What is left beside all that the request has changed so far.
    public HeapBudget(Invocation in) {
        leftBytes = in.client().isUpstream()
                ? Long.MAX_VALUE
                : in.node().heapRoomBytes() - in.changes().heapBytes();
    }

    /// The heap that so many commands of the history take, of so many bytes in all.
    public static long ofChanges(long commands, long bytes) {
        return commands * COMMAND_BYTES + bytes * COPIES_OF_CHANGES;
    }

    public static ErrorReply tooManyChanges() {
        return new ErrorReply(
                "OOM one script or transaction changes more than this node can tell its replicas at once");
    }

    /// How many more commands of this length the replicas can be told.
    public long commandsOf(long bytes) {
        return Math.max(0, leftBytes) / ofChanges(1, bytes);
    }

    /// Counts commands of the history, of so many bytes in all.
    ///
    /// @throws ErrorReply there is no room for them
    public void takeChanges(long commands, long bytes) {
        leftBytes -= ofChanges(commands, bytes);
        if (leftBytes < 0) {
            throw tooManyChanges();
        }
    }

    /// Counts an element that is gathered.
    ///
    /// @throws ErrorReply those before it have taken all the room
    public void take(byte[] element) {
        if (leftBytes < 0) {
            throw new ErrorReply("OOM this node has not the memory for so many elements at once: ask for fewer");
        }
        leftBytes -= of(element);
    }

    /// An element that was counted is let go.
    public void giveBack(byte[] element) {
        leftBytes += of(element);
    }

    private static long of(byte[] element) {
        return ELEMENT_BYTES + (long) element.length * COPIES_OF_ELEMENTS;
    }
}
