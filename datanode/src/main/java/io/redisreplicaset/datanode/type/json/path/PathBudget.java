package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import org.jspecify.annotations.Nullable;

/// The work and the heap that one command spends on paths. Each method throws an [ErrorReply] at a limit.
public class PathBudget {
    private long allowedSteps = PathLimits.BASE_STEPS;
    private long steps;
    private int levels;
    private int heldMatches;
    private long largestCopyBytes;

    /// The document being searched, until its size is added to the allowance. Most searches end before that is needed.
    private @Nullable JsonNode unmeasured;

    /// Creates a budget that has only the limits of [PathLimits].
    public PathBudget() {}

    /// Returns the budget of a command, which adds its time limit and the data node's free memory. Our master's stream
    /// and the AOF have no limit on work or heap, because their commands have already succeeded once.
    public static PathBudget of(Invocation in) {
        boolean isReplayed =
                in.client().isUpstream() && in.client().foreignSource().isEmpty();
        return isReplayed ? new Unlimited() : new OfCommand(in);
    }

    void allowSearchOf(JsonNode document) {
        unmeasured = document;
        levels = 0;
    }

    void enter() {
        if (++levels > PathLimits.MAX_LEVELS) {
            throw PathLimits.exceeded(
                    "descends through more than " + PathLimits.MAX_LEVELS + " levels with its filters");
        }
    }

    void leave() {
        levels--;
    }

    void spend(long moreSteps) {
        steps += moreSteps;
        if (steps > allowedSteps && unmeasured != null) {
            long ofDocument = PathLimits.STEPS_PER_DOCUMENT_BYTE * unmeasured.memoryBytes();
            allowedSteps = Math.min(allowedSteps + ofDocument, PathLimits.MAX_STEPS);
            unmeasured = null;
        }
        if (steps > allowedSteps) {
            throw PathLimits.exceeded("needs too much work for a document of this size. Use fewer recursive"
                    + " descents, unions or filters");
        }
    }

    /// Accounts for a match that is kept until the command ends.
    void hold(long bytes) {
        if (++heldMatches > PathLimits.MAX_HELD_MATCHES) {
            throw PathLimits.exceeded("matches more than " + PathLimits.MAX_HELD_MATCHES + " values. Select fewer");
        }
        reserveHeap(bytes);
    }

    /// Accounts for a copy that is dropped before the next one is made.
    void copy(long bytes) {
        if (bytes > largestCopyBytes) {
            reserveHeap(bytes - largestCopyBytes);
            largestCopyBytes = bytes;
        }
    }

    void reserveHeap(long bytes) {}

    private static final class OfCommand extends PathBudget {
        private final Invocation in;
        private @Nullable HeapBudget heap;

        OfCommand(Invocation in) {
            this.in = in;
        }

        @Override
        void spend(long moreSteps) {
            super.spend(moreSteps);
            in.spend(moreSteps);
        }

        @Override
        void reserveHeap(long bytes) {
            if (heap == null) {
                heap = new HeapBudget(in);
            }
            heap.take(bytes);
        }
    }

    private static final class Unlimited extends PathBudget {
        @Override
        void spend(long moreSteps) {}

        @Override
        void hold(long bytes) {}
    }
}
