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
