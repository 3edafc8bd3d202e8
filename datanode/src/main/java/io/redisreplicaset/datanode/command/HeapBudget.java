package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// Limits the heap that one command uses for collected elements and propagated commands. The heap is far smaller than
/// the data set, and exhausting it kills the node. So a request for millions of elements is rejected, or does only part
/// of its work if its reply can express that.
///
/// Commands from the replication stream are not limited, because they have passed the master's check.
public final class HeapBudget {
    /// The heap overhead on a replica for each command queued until EXEC, excluding its bytes.
    private static final int COMMAND_BYTES = 256;

    /// The heap cost per propagated byte: a replica holds a transaction both as raw input and as parsed commands.
    private static final int COPIES_OF_CHANGES = 2;

    /// The heap cost per byte of a collected element. It is held in a list, twice in the reply buffer while that
    /// grows, and possibly in a propagated command.
    private static final int COPIES_OF_ELEMENTS = 4;

    /// The object and RESP framing overhead per element.
    private static final int ELEMENT_BYTES = 128;

    private long leftBytes;

    /// Creates the budget for one command: the available heap, minus what the command has already queued for
    /// propagation to replicas.
    public HeapBudget(Invocation in) {
        leftBytes = in.client().isUpstream()
                ? Long.MAX_VALUE
                : in.node().heapBudgetBytes() - in.changes().heapBytes();
    }

    /// Estimates the heap usage of `commands` propagated commands with a total size of `bytes`.
    public static long ofChanges(long commands, long bytes) {
        return commands * COMMAND_BYTES + bytes * COPIES_OF_CHANGES;
    }

    public static ErrorReply tooManyChanges() {
        return new ErrorReply("OOM the changes of this script or transaction are too large to replicate at "
                + "once. Split it into smaller ones");
    }

    /// The number of further commands of this size that can be propagated within the budget.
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

    /// Refunds the budget for an element that is no longer held.
    public void refund(byte[] element) {
        leftBytes += of(element);
    }

    private static long of(byte[] element) {
        return ELEMENT_BYTES + (long) element.length * COPIES_OF_ELEMENTS;
    }
}
