package io.redisreplicaset.datanode.engine.state;

import java.util.Optional;

/// The progress of the current RDB load, whether it replaces the data set directly or loads alongside it.
public final class LoadProgress {
    private static final int ALL = 100;

    /// The status text uses 10% steps, because each change causes a write to the Kubernetes resource.
    private static final int STEP = 10;

    private int percent = ALL;
    private String blockReason = "";
    private long limitBytes;
    private boolean isBrief;

    /// The percentage loaded; 100 if no load is running.
    public int percent() {
        return percent;
    }

    public boolean isUnderWay() {
        return percent != ALL;
    }

    public void reached(int percentLoaded) {
        percent = percentLoaded;
    }

    public void finish() {
        reached(ALL);
    }

    /// Records the memory that a load may use. A retry with the same limit still counts as blocked, so that the status
    /// does not alternate between the cause and a percentage.
    public void limitedTo(long bytes) {
        if (bytes != limitBytes) {
            unblock();
        }
        limitBytes = bytes;
    }

    public void unblock() {
        blockReason = "";
    }

    /// Records why the load is blocked and will be retried.
    public void blockedBy(String why) {
        percent = 0;
        blockReason = why;
    }

    public Optional<String> blockReason() {
        return blockReason.isEmpty() ? Optional.empty() : Optional.of(blockReason);
    }

    /// Whether the load is short enough that clients wait for it instead of getting -LOADING.
    public boolean isBrief() {
        return isBrief;
    }

    public void brief(boolean value) {
        isBrief = value;
    }

    /// Describes the progress for a status message.
    public String text() {
        if (!blockReason.isEmpty()) {
            return blockReason;
        }
        return percent == ALL ? "waiting for a full sync" : percent / STEP * STEP + " % of the data is loaded";
    }
}
