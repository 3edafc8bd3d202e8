package io.redisreplicaset.datanode.membership;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The line in the history at which an epoch begins: who may vote in it, how many of them commit a write, and at
/// which epoch this data began from nothing.
///
/// It travels as the message of an ordinary `PUBLISH` on [#CHANNEL], so a plain Redis replica passes it on
/// untouched, and as the snapshot's aux field [#SNAPSHOT_FIELD]. What a node *applied*, not whom it talked to, is
/// its `historyEpoch`: a lagging replica that has merely connected to the new master must not outrank one that
/// holds the old master's full log.
///
/// @param voters node ids: each names a disk, not a pod
/// @param writeQuorum how many voters, the master included, must hold a write before it is committed
/// @param source what the set is to a server outside; its master writes the marker again whenever that changes
public record HistoryMarker(
        String setId, long epoch, List<String> voters, int writeQuorum, long rootEpoch, Optional<SourceMark> source) {
    public static final String CHANNEL = "__replicaset__:epoch";
    public static final String SNAPSHOT_FIELD = "replicaset-epoch";

    private static final int WORDS = 5;

    public HistoryMarker {
        voters = List.copyOf(voters);
        Bounds.requireSetId(setId);
        Bounds.requireEpoch(epoch);
        voters.forEach(Bounds::requireNodeId);
        if (voters.isEmpty() || voters.size() > Bounds.MAX_VOTERS) {
            throw new IllegalArgumentException(
                    "voters: wanted 1 to " + Bounds.MAX_VOTERS + " node ids, got " + voters.size());
        }
        if (new HashSet<>(voters).size() != voters.size()) {
            throw new IllegalArgumentException("voters: wanted each node id once, got " + voters);
        }
        if (writeQuorum < 1 || writeQuorum > voters.size()) {
            throw new IllegalArgumentException(
                    "writeQuorum: wanted 1 to " + voters.size() + " (the voters), got " + writeQuorum);
        }
        if (rootEpoch < 1 || rootEpoch > epoch) {
            throw new IllegalArgumentException("rootEpoch: wanted 1 to " + epoch + " (the epoch), got " + rootEpoch);
        }
    }

    /// Of a set that has nothing to do with a source.
    public HistoryMarker(String setId, long epoch, List<String> voters, int writeQuorum, long rootEpoch) {
        this(setId, epoch, voters, writeQuorum, rootEpoch, Optional.empty());
    }

    HistoryMarker with(Optional<SourceMark> mark) {
        return new HistoryMarker(setId, epoch, voters, writeQuorum, rootEpoch, mark);
    }

    /// Whether all that comes behind it are bytes of a source.
    public boolean beginsRelay() {
        return source.isPresent() && source.get().stage() == SourceStage.FOLLOWING;
    }

    /// Where in the source one stands who holds the history up to `offset`, with this as its last marker.
    Optional<SourcePosition> sourcePosition(long offset) {
        return source.flatMap(mark -> mark.position().map(at -> {
            long relayed = beginsRelay() ? offset - mark.startOffset() - streamBytes() : 0;
            return new SourcePosition(at.id(), at.offset() + relayed);
        }));
    }

    /// What a marker that is written at `offset` has to say of the source, to change nothing.
    Optional<SourceMark> sourceAt(long offset) {
        return source.map(mark -> new SourceMark(mark.stage(), sourcePosition(offset), offset));
    }

    /// The length of its `PUBLISH` in the stream. All of it is ASCII.
    int streamBytes() {
        return "*3\r\n".length() + bulkBytes("PUBLISH") + bulkBytes(CHANNEL) + bulkBytes(render());
    }

    private static int bulkBytes(String text) {
        return ("$" + text.length() + "\r\n\r\n").length() + text.length();
    }

    /// The one line of text that stream and snapshot carry.
    public String render() {
        return setId + " " + epoch + " " + String.join(",", voters) + " " + writeQuorum + " " + rootEpoch
                + source.map(mark -> " " + mark.render()).orElse("");
    }

    /// Reads what [#render()] wrote.
    ///
    /// @throws IllegalArgumentException naming the field, what was wanted and what was found
    public static HistoryMarker parse(String text) {
        String[] fields = text.split(" ", -1);
        if (fields.length != WORDS && fields.length != WORDS + SourceMark.WORDS) {
            throw new IllegalArgumentException(
                    "marker: wanted 'setId epoch voters writeQuorum rootEpoch', got '" + text + "'");
        }
        return new HistoryMarker(
                fields[0],
                number("epoch", fields[1]),
                List.of(fields[2].split(",", -1)),
                Math.toIntExact(Math.clamp(number("writeQuorum", fields[3]), 0, Integer.MAX_VALUE)),
                number("rootEpoch", fields[4]),
                Optional.of(List.of(fields).subList(WORDS, fields.length))
                        .filter(more -> !more.isEmpty())
                        .map(SourceMark::parse));
    }

    static long number(String field, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException("marker: " + field + ": wanted a whole number, got '" + text + "'");
        }
    }
}
