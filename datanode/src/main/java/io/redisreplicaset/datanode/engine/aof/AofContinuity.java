package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.aof.CommandReader;
import io.redisreplicaset.datanode.persistence.disk.AofPart;
import java.util.Optional;

/// Follows the replication position through the files of an AOF, and detects writes that are missing between them.
///
/// A checksum covers only its own file. But a rewrite records one position three times, and the loader compares them:
///
/// ```
///   old increment   … #RRS-AT:700
///   new base        repl-offset 700
///   new increment   #RRS-AT:700 …      the opening record, before any command
/// ```
/// A member has no position yet when it writes its first base. A standalone server may have none at any rewrite, and
/// later begins one under a new replication ID. Such a base, and a base of commands, cannot be compared with anything.
///
/// If a member's increment opens far into the stream after an RDB without a position, that RDB may be another server's.
/// It may also be the member's own after an aborted full sync. So the files load, but prove no position.
final class AofContinuity {
    /// A first increment opens beyond offset 0 only by an epoch marker and other entries that no AOF stores.
    private static final long MAX_FIRST_OFFSET = 4_096;

    private Optional<AofCommitRecord> last = Optional.empty();
    private boolean hasCommandsAfterLast;
    private Optional<String> emptiedBase = Optional.empty();

    /// Whether the previous file is a base, or an AOF of Redis before 7.0.
    private boolean followsBase;

    /// The name of the previous file, if that is an RDB without a position.
    private Optional<String> rdbWithoutPosition = Optional.empty();

    private Optional<String> unprovenBase = Optional.empty();
    private boolean hasGap;

    /// Adds a file that was read to its end.
    ///
    /// @param ofPreamble the position in the file's RDB preamble
    /// @return why the file does not continue the earlier ones; empty if nothing shows a gap
    Optional<String> add(AofPart part, Optional<AofCommitRecord> ofPreamble, CommandReader read) {
        Optional<AofCommitRecord> own = read.lastCommit().or(() -> ofPreamble);
        Optional<String> gap = own.flatMap(_ -> emptiedBase)
                .map(name -> "expected a snapshot in " + name + ", got an empty file")
                .or(() -> read.openingCommit().filter(this::isGapBefore).map(this::describeGap));
        hasGap |= gap.isPresent();
        if (rdbWithoutPosition.isPresent()
                && read.openingCommit().filter(AofContinuity::isFarIntoSet).isPresent()) {
            unprovenBase = rdbWithoutPosition;
        }
        // A base of commands is empty if there was no data, but an RDB never is.
        if (part.bytes() == 0 && part.isNamedAsRdbBase()) {
            emptiedBase = Optional.of(part.name());
        }
        followsBase = !part.isNamedAsIncrement();
        rdbWithoutPosition = Optional.of(part.name()).filter(_ -> part.isNamedAsRdbBase() && own.isEmpty());
        hasCommandsAfterLast = read.hasUncommittedCommands() || (own.isEmpty() && hasCommandsAfterLast);
        // An opening record is fsynced before the manifest lists its file. A file without one may have lost writes.
        last = own.or(() -> last.map(AofContinuity::withoutAllAcks));
        return gap;
    }

    private static boolean isFarIntoSet(AofCommitRecord opening) {
        return !opening.marker().isEmpty() && opening.offset() > MAX_FIRST_OFFSET;
    }

    private boolean isGapBefore(AofCommitRecord opening) {
        boolean isOfSet = !opening.marker().isEmpty();
        AofCommitRecord before = last.orElse(null);
        if (before == null) {
            return isOfSet && !followsBase;
        }
        if (before.replicationId().equals(opening.replicationId())) {
            return hasCommandsAfterLast || opening.offset() != before.offset();
        }
        return isOfSet || (!hasCommandsAfterLast && opening.offset() < before.offset());
    }

    private String describeGap(AofCommitRecord opening) {
        return "expected them to end at " + describe(opening) + ", got "
                + last.filter(_ -> !hasCommandsAfterLast)
                        .map(AofContinuity::describe)
                        .orElse("no replication offset");
    }

    private static String describe(AofCommitRecord at) {
        return "offset " + at.offset() + " of replication ID " + at.replicationId();
    }

    private static AofCommitRecord withoutAllAcks(AofCommitRecord at) {
        return new AofCommitRecord(at.replicationId(), at.offset(), at.database(), at.marker(), false);
    }

    /// Whether the latest position is that of a member of a set.
    boolean isOfSet() {
        return last.filter(at -> !at.marker().isEmpty()).isPresent();
    }

    /// The name of a base that may be another server's.
    Optional<String> unprovenBase() {
        return unprovenBase;
    }

    /// The replication position of the files added so far; empty if they have none, or do not match it.
    Optional<AofCommitRecord> position() {
        return hasGap || unprovenBase.isPresent() || hasCommandsAfterLast ? Optional.empty() : last;
    }
}
