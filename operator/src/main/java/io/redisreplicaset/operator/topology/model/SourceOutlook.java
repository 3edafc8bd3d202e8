package io.redisreplicaset.operator.topology.model;

import java.util.OptionalLong;

/// A master's view of its source, which decides the remedies and whether it can cut over.
///
/// @param closedBy the name of the set that closed the source; empty if it is unknown
/// @param heldKeys the master's keys; known only while a user must choose between the two copies of the data
/// @param sourceKeys the same for the source, rounded, because each change causes a status write
/// @param commitObstacle why the set could not commit a cut-over now; empty if it could
/// @param warning why the source's commands have needed a full sync, or will; empty if they have not
public record SourceOutlook(
        Closure closure,
        String closedBy,
        OptionalLong heldKeys,
        OptionalLong sourceKeys,
        String commitObstacle,
        String warning) {
    /// For a release that reports none of this.
    public static final SourceOutlook NONE =
            new SourceOutlook(Closure.NONE, "", OptionalLong.empty(), OptionalLong.empty(), "");

    /// Counts below this are not rounded.
    public static final long EXACT_KEYS = 100;

    public SourceOutlook(
            Closure closure, String closedBy, OptionalLong heldKeys, OptionalLong sourceKeys, String commitObstacle) {
        this(closure, closedBy, heldKeys, sourceKeys, commitObstacle, "");
    }

    /// Whose cut-over has closed the source to writes.
    public enum Closure {
        NONE,
        OWN,
        OTHER
    }
}
