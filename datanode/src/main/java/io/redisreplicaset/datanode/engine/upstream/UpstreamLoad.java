package io.redisreplicaset.datanode.engine.upstream;

import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.replication.SnapshotFraming;

/// A snapshot on its way from the upstream into this node's data.
///
/// ```
///   IN_PLACE    bytes -> the data, emptied first               where there is nothing to lose
///   ASIDE       bytes -> a keyspace nobody sees -> swapped     where old data is served meanwhile
///   BY_FILE     bytes -> checked, and into a file -> the data  the default: costs no memory twice
/// ```
/// A member of a set takes the way that [CopyPlace] says; others that of `repl-diskless-load`.
public interface UpstreamLoad {
    /// How a snapshot ends.
    enum Progress {
        /// It takes more.
        HUNGRY,
        /// It has all that it can take now; ask again with [#turn].
        BUSY,
        /// This node's data is the snapshot's.
        IN_PLACE,
        /// It is good, but must not take the place of this data: another one may, soon.
        REFUSED,
        /// This node can't take it, and will hardly take the next one.
        FAILED
    }

    /// One that is loaded aside, whatever the settings say.
    static UpstreamLoad beside(SnapshotLoads loads, CopyTarget target, SnapshotFraming framing) {
        return new UpstreamMemoryLoad(loads, target, true, UpstreamLoads.expectedBytes(framing));
    }

    /// Whether bytes should be offered now.
    boolean canTakeMore();

    /// Takes the next bytes, even where it would rather not.
    ///
    /// @return HUNGRY, BUSY or FAILED
    Progress take(byte[] bytes, int offset, int length);

    /// All bytes were given.
    ///
    /// @return BUSY, IN_PLACE, REFUSED or FAILED
    Progress arrived();

    /// Goes on with what was given.
    Progress turn();

    /// The old data is gone, and all of the new is on this node's own disk: to give it up now would lose both.
    default boolean isPastReturn() {
        return false;
    }

    /// Gives it up. Where the old data is gone already, nothing is left, and the history that it belonged to is lost.
    void cancel();

    /// Why it failed, or was refused.
    String failure();

    long wantsTurnWithinNanos(long nowNanos);
}
