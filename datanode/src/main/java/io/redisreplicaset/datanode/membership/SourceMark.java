package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.List;
import java.util.Optional;

/// The progress of an import from an external Redis server, as recorded in an entry of the replication stream.
///
/// Between such entries, the master forwards the external server's stream unchanged. So any replica can compute the
/// external offset from its own, and resume the import if it is promoted.
///
/// @param position the external server's replication ID and offset at this entry; present only in the stages FOLLOWING
///     and TORN
/// @param startOffset the local replication offset at which this entry starts
public record SourceMark(SourceStage stage, Optional<SourcePosition> position, long startOffset) {
    static final int WORDS = 4;

    private static final String NONE = "-";

    public SourceMark {
        if (position.isPresent() != stage.hasPosition()) {
            throw new IllegalArgumentException("marker: expected " + (stage.hasPosition() ? "a" : "no")
                    + " position in the stage " + stage.word() + ", got " + position);
        }
    }

    /// Returns the mark with which a new master begins its epoch at `offset`.
    ///
    /// @param inherited the mark of the master's data
    /// @param remembered the read-only stage that the set had before it lost its data, according to the operator.
    ///     AWAITING permits a full sync, so it never replaces a completed import
    static Optional<SourceMark> first(Optional<SourceMark> inherited, Optional<SourceStage> remembered, long offset) {
        return remembered
                .filter(stage -> inherited.isEmpty()
                        || (stage == SourceStage.YIELDED && inherited.get().stage == SourceStage.CUT_OVER))
                .map(stage -> new SourceMark(stage, Optional.empty(), offset))
                .or(() -> inherited);
    }

    String render() {
        String place = position.map(at -> at.id().hex() + " " + at.offset()).orElse(NONE + " " + NONE);
        return stage.word() + " " + place + " " + startOffset;
    }

    static SourceMark parse(List<String> words) {
        Optional<SourcePosition> position = Optional.of(words.get(1))
                .filter(id -> !id.equals(NONE))
                .map(id -> new SourcePosition(
                        new ReplicationId(id), HistoryMarker.number("offset in the source", words.get(2))));
        return new SourceMark(
                SourceStage.of(words.getFirst()), position, HistoryMarker.number("startOffset", words.get(3)));
    }
}
