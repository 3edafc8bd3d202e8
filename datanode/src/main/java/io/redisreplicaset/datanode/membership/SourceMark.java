package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.List;
import java.util.Optional;

/// The part of a marker that tells of a source.
///
/// While a set follows, its master adds nothing to the history but markers and the source's own bytes. So whoever holds
/// the history up to some offset knows where that is in the source, by subtraction, and goes on from there as master.
///
/// @param position that the data have where the marker stands; only the stages with a copy have one
/// @param startOffset bytes of the set's history before the marker
public record SourceMark(SourceStage stage, Optional<SourcePosition> position, long startOffset) {
    static final int WORDS = 4;

    private static final String NONE = "-";

    public SourceMark {
        if (position.isPresent() != stage.hasPosition()) {
            throw new IllegalArgumentException("marker: wanted " + (stage.hasPosition() ? "a" : "no")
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
