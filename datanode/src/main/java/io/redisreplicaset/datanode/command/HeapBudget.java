package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// Reserves the Java heap that one command needs for its temporary results and for the commands that it replicates.
/// A command that finds no memory is refused.

public final class HeapBudget {
    /// The heap of one replicated command until its request ends, besides the bytes of its arguments.
    private static final int COMMAND_BYTES = 256;

    /// The heap of each element that a command collects, besides its bytes.
    private static final int ELEMENT_BYTES = 96;

    /// Memory is reserved in steps of at least this size, because a check per element is too slow. The first step
    /// needs no reservation.
    private static final int STEP_BYTES = 256 * 1024;

    private final Invocation in;
    private long takenBytes;
    private long reservedBytes = STEP_BYTES;

    public HeapBudget(Invocation in) {
        this.in = in;
    }

    /// Estimates the heap for a number of replicated commands, given their total size in bytes.
    public static long ofChanges(long commands, long bytes) {
        return commands * COMMAND_BYTES + bytes;
    }

    public static ErrorReply tooManyChanges() {
        return ErrorReply.noMemory("the changes to replicate");
    }

    /// Reserves the heap for `commands` propagated commands with a total size of `bytes`.
    public void takeChanges(long commands, long bytes) {
        take(ofChanges(commands, bytes));
    }

    /// Reserves the heap for one collected element.
    public void take(byte[] element) {
        take((long) ELEMENT_BYTES + element.length);
    }

    /// Reserves heap.
    ///
    /// @throws ErrorReply there is no memory for it
    public void take(long bytes) {
        takenBytes += bytes;
        if (takenBytes > reservedBytes) {
            long step = Math.max(STEP_BYTES, takenBytes - reservedBytes);
            if (!in.node().memory().reserveHeap(step)) {
                throw ErrorReply.noMemory("the " + takenBytes + " or more bytes that '"
                        + in.spec().name() + "' needs");
            }
            reservedBytes += step;
        }
    }

    /// Reserves heap that outlives the command. The step that needs no reservation is shared with `earlierBytes` of the
    /// same kind, or many small commands could use up the memory.
    public void takeRetained(long bytes, long earlierBytes) {
        take(bytes + Math.min(earlierBytes, STEP_BYTES));
    }

    /// Gives an element's bytes back, after the command has dropped the element.
    public void refund(byte[] element) {
        takenBytes -= (long) ELEMENT_BYTES + element.length;
    }
}
