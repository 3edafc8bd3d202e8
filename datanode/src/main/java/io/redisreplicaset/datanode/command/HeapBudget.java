package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// Limits the Java heap that one command may use for its temporary results and for the commands that it replicates.
///
/// The heap is far smaller than the data set, and running out of it kills the node. So a request for millions of
/// elements is rejected, or returns a partial result if the command allows one.
///
/// Commands replicated from the master are not limited, because the master has already checked them.
public final class HeapBudget {
    /// The fixed heap overhead of one replicated command while a replica queues it between MULTI and EXEC.
    private static final int COMMAND_BYTES = 256;

    /// Each replicated byte counts twice, because a replica holds a transaction both as raw input and as parsed
    /// commands.
    private static final int COPIES_OF_CHANGES = 2;

    /// An element that a command returns can be on the heap four times: once in a temporary list, twice in the
    /// reply buffer during a resize, and once in a command for replicas.
    private static final int COPIES_OF_ELEMENTS = 4;

    /// The fixed heap overhead of each element that a command returns: its Java object and its RESP framing.
    private static final int ELEMENT_BYTES = 128;

    private long leftBytes;

    /// Creates the heap budget for one command. Writes that the command has already queued for replicas are deducted.
    public HeapBudget(Invocation in) {
        leftBytes = in.client().isUpstream()
                ? Long.MAX_VALUE
                : in.node().heapBudgetBytes() - in.changes().heapBytes();
    }

    /// Estimates the heap needed to replicate a number of commands, given their total size in bytes.
    public static long ofChanges(long commands, long bytes) {
        return commands * COMMAND_BYTES + bytes * COPIES_OF_CHANGES;
    }

    public static ErrorReply tooManyChanges() {
        return new ErrorReply("OOM the changes of this script or transaction are too large to replicate at "
                + "once. Split it into smaller ones");
    }

    /// How many more commands of this size can be queued for replicas before the heap budget runs out.
    public long commandsOf(long bytes) {
        return Math.max(0, leftBytes) / ofChanges(1, bytes);
    }

    /// Charges the budget for `commands` propagated commands with a total size of `bytes`.
    ///
    /// @throws ErrorReply if they exceed the budget
    public void takeChanges(long commands, long bytes) {
        leftBytes -= ofChanges(commands, bytes);
        if (leftBytes < 0) {
            throw tooManyChanges();
        }
    }

    /// Like [#takeChanges], for a newer command whose result is propagated as Redis 7.0 commands.
    public void takeResult(long commands, long bytes) {
        if (ofChanges(commands, bytes) > leftBytes) {
            throw new ErrorReply(
                    "OOM the result of this command is too large to replicate at once. Use fewer or smaller keys");
        }
        takeChanges(commands, bytes);
    }

    /// Charges the budget for one collected element.
    ///
    /// @throws ErrorReply if earlier elements have exhausted the budget
    public void take(byte[] element) {
        if (leftBytes < 0) {
            throw new ErrorReply("OOM not enough heap memory for so many elements at once. Request fewer elements");
        }
        leftBytes -= of(element);
    }

    /// Gives an element's bytes back to the heap budget, after the command has dropped the element.
    public void refund(byte[] element) {
        leftBytes += of(element);
    }

    private static long of(byte[] element) {
        return ELEMENT_BYTES + (long) element.length * COPIES_OF_ELEMENTS;
    }
}
