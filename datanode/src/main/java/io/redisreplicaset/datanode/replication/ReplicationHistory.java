package io.redisreplicaset.datanode.replication;

import io.redisreplicaset.datanode.replication.PsyncVerdict.FullSync;
import io.redisreplicaset.datanode.replication.PsyncVerdict.Reason;
import io.redisreplicaset.datanode.replication.PsyncVerdict.Resume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// This node's current replication id, and the earlier ids whose streams its own continues.
///
/// A promoted master takes a new id but keeps the old stream as a prefix, so replicas of the old master can resync
/// partially unless they are past the fork. Redis keeps one earlier id; see its documentation, "Replication". Keeping
/// more serves a replica that missed several promotions, and changes nothing in `PSYNC`. A fork stays valid because the
/// stream only grows: whatever replaces the data starts a new history.
///
/// @param forks latest first; only the first [#MAX_FORKS] are kept
/// @param inherited the upstream's forks. A replica that lags adopts a new id before the real fork, so its own record
///     alone would later make it deny bytes of the old id that it has received since
public record ReplicationHistory(ReplicationId id, List<Fork> forks, Forks inherited) {
    public static final long NO_SECOND_OFFSET = -1;
    static final int MAX_FORKS = 64;

    /// An earlier replication id, and the first offset that its stream may not share with the current one.
    public record Fork(ReplicationId id, long offset) {
        public Fork {
            if (offset < 1) {
                throw new IllegalArgumentException("fork offset: expected 1 or more, got " + offset);
            }
        }
    }

    public ReplicationHistory {
        forks = forks.stream().limit(MAX_FORKS).toList();
    }

    public ReplicationHistory(ReplicationId id, List<Fork> forks) {
        this(id, forks, Forks.NONE);
    }

    /// Creates the state of a new replication stream, which has no earlier replication ID.
    public static ReplicationHistory startingWith(ReplicationId id) {
        return new ReplicationHistory(id, List.of());
    }

    /// The previous replication ID: `master_replid2`.
    public Optional<ReplicationId> id2() {
        return forks.stream().findFirst().map(Fork::id);
    }

    /// The offset of the latest fork: `second_repl_offset`.
    public long secondOffset() {
        return forks.isEmpty() ? NO_SECOND_OFFSET : forks.getFirst().offset();
    }

    /// Returns the replication IDs after a promotion to master. `freshId` becomes the current ID, and the old ID
    /// stays valid up to and including `offset`.
    public ReplicationHistory promotedAt(long offset, ReplicationId freshId) {
        return continuedUnder(freshId, offset, Forks.NONE);
    }

    /// Returns a replica's replication IDs after a partial sync at `offset`. If the upstream has a new ID, the
    /// replica adopts it and keeps the old one as its secondary ID.
    ///
    /// @param ofUpstream the upstream's [#forksAfter] that offset
    public ReplicationHistory continuedUnder(ReplicationId upstreamId, long offset, Forks ofUpstream) {
        if (upstreamId.equals(id)) {
            return ofUpstream.all().isEmpty() ? this : new ReplicationHistory(id, forks, inherited.with(ofUpstream));
        }
        // What was inherited describes the old stream, so it holds only as far as the new one shares that.
        long realFork = ofUpstream.offsetOf(id).orElse(offset + 1);
        return new ReplicationHistory(
                upstreamId,
                Stream.concat(Stream.of(new Fork(id, offset + 1)), forks.stream())
                        .toList(),
                inherited.cappedAt(realFork).with(ofUpstream));
    }

    /// The offset of the first byte under the current id, as far as it is known.
    public long startOffset() {
        return allForks().mapToLong(Fork::offset).max().orElse(1);
    }

    /// The forks that a replica which resumes at `from` has yet to reach.
    public Forks forksAfter(long from) {
        return new Forks(allForks().filter(fork -> fork.offset() > from).toList());
    }

    /// What data that has this stream up to and including `offset` contains of the earlier streams.
    public Forks forksOfDataAt(long offset) {
        return new Forks(allForks().toList()).cappedAt(offset + 1);
    }

    private Stream<Fork> allForks() {
        return Stream.concat(forks.stream(), inherited.all().stream());
    }

    /// The first offset at which the stream of an earlier id may differ from this one; empty for any other id.
    public Optional<Long> forkOf(ReplicationId earlier) {
        return allForks()
                .filter(each -> each.id().equals(earlier))
                .map(Fork::offset)
                .max(Long::compare);
    }

    /// Decides whether the backlog can serve `request` with a partial sync.
    public PsyncVerdict decide(PsyncRequest request, Optional<BacklogRange> backlog) {
        return switch (request) {
            case PsyncRequest.Full() -> new FullSync(Reason.ASKED_FOR_EVERYTHING);
            case PsyncRequest.Continue(ReplicationId wanted, long from) -> decidePartialSync(wanted, from, backlog);
        };
    }

    private PsyncVerdict decidePartialSync(ReplicationId wanted, long from, Optional<BacklogRange> backlog) {
        if (!wanted.equals(id)) {
            Optional<Long> fork = forkOf(wanted);
            if (fork.isEmpty()) {
                return new FullSync(Reason.UNKNOWN_HISTORY);
            }
            if (from > fork.get()) {
                return new FullSync(Reason.PAST_THE_FORK);
            }
        }
        if (backlog.isEmpty()) {
            return new FullSync(Reason.NO_BACKLOG);
        }
        BacklogRange kept = backlog.get();
        if (from < kept.firstOffset()) {
            return new FullSync(Reason.FALLEN_BEHIND);
        }
        // One past the end is the ordinary case: a replica that has everything asks for the byte that comes next.
        if (from > kept.endOffset() + 1) {
            return new FullSync(Reason.AHEAD_OF_US);
        }
        return new Resume(from);
    }
}
