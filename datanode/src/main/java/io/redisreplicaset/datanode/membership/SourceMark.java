package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.List;
import java.util.Optional;

/// The import fields of an epoch marker.
///
/// During an import, the master appends only markers and the source's own bytes to the replication stream. So any node
/// can compute the source's offset from its own by subtraction, and resume the import if it is promoted.
///
/// @param position the source's position at this marker; present only in the stages that follow the source's stream
/// @param startOffset the local replication offset at which the marker starts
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
