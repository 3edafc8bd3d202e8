package io.redisreplicaset.datanode.membership;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The epoch marker: the replication stream entry that begins an epoch. It names the voters, the write quorum and the
/// root epoch, in which the data set started empty.
///
/// It is sent as an ordinary `PUBLISH` on [#CHANNEL], so a plain Redis replica forwards it unchanged, and is stored in
/// the RDB aux field [#SNAPSHOT_FIELD]. A node's `historyEpoch` is that of the last marker it *applied*: a lagging
/// replica that has merely connected to the new master must not outrank one that holds the old master's full log.
///
/// @param voters node IDs; each identifies a disk, not a pod
/// @param writeQuorum how many voters, including the master, must hold a write before it is committed
/// @param source the import state; the master writes a new marker whenever it changes
public record HistoryMarker(
        String setId, long epoch, List<String> voters, int writeQuorum, long rootEpoch, Optional<SourceMark> source) {
    public static final String CHANNEL = "__replicaset__:epoch";
    public static final String SNAPSHOT_FIELD = "replicaset-epoch";

    private static final int WORDS = 5;

    public HistoryMarker {
        voters = List.copyOf(voters);
        IdentifierRules.requireSetId(setId);
        IdentifierRules.requireEpoch(epoch);
        voters.forEach(IdentifierRules::requireNodeId);
        if (voters.isEmpty() || voters.size() > IdentifierRules.MAX_VOTERS) {
            throw new IllegalArgumentException(
                    "voters: expected 1 to " + IdentifierRules.MAX_VOTERS + " node ids, got " + voters.size());
        }
        if (new HashSet<>(voters).size() != voters.size()) {
            throw new IllegalArgumentException("voters: expected each node id once, got " + voters);
        }
        if (writeQuorum < 1 || writeQuorum > voters.size()) {
            throw new IllegalArgumentException(
                    "writeQuorum: expected 1 to " + voters.size() + " (the voters), got " + writeQuorum);
        }
        if (rootEpoch < 1 || rootEpoch > epoch) {
            throw new IllegalArgumentException("rootEpoch: expected 1 to " + epoch + " (the epoch), got " + rootEpoch);
        }
    }

    /// Creates an epoch marker for a replica set that is not importing from, or being imported by, another server.
    public HistoryMarker(String setId, long epoch, List<String> voters, int writeQuorum, long rootEpoch) {
        this(setId, epoch, voters, writeQuorum, rootEpoch, Optional.empty());
    }

    HistoryMarker with(Optional<SourceMark> mark) {
        return new HistoryMarker(setId, epoch, voters, writeQuorum, rootEpoch, mark);
    }

    /// Whether the stream after this marker is relayed verbatim from an import source.
    public boolean beginsRelay() {
        return source.isPresent() && source.get().stage() == SourceStage.FOLLOWING;
    }

    /// Converts a local offset to the import source's position, given that this is the last marker before `offset`.
    Optional<SourcePosition> sourcePosition(long offset) {
        return source.flatMap(mark -> mark.position().map(at -> {
            long relayed = beginsRelay() ? offset - mark.startOffset() - streamBytes() : 0;
            return new SourcePosition(at.id(), at.offset() + relayed);
        }));
    }

    /// The import fields that a new marker at `offset` needs to keep the import state unchanged.
    Optional<SourceMark> sourceAt(long offset) {
        return source.map(mark -> new SourceMark(mark.stage(), sourcePosition(offset), offset));
    }

    /// The size of this marker's `PUBLISH` command in the stream. It is all ASCII, so characters equal bytes.
    int streamBytes() {
        return "*3\r\n".length() + bulkBytes("PUBLISH") + bulkBytes(CHANNEL) + bulkBytes(render());
    }

    private static int bulkBytes(String text) {
        return ("$" + text.length() + "\r\n\r\n").length() + text.length();
    }

    /// Formats the marker as the text line stored in the replication stream and the RDB.
    public String render() {
        return setId + " " + epoch + " " + String.join(",", voters) + " " + writeQuorum + " " + rootEpoch
                + source.map(mark -> " " + mark.render()).orElse("");
    }

    /// Parses the output of [#render()].
    ///
    /// @throws IllegalArgumentException naming the field, the expected value and the actual one
    public static HistoryMarker parse(String text) {
        String[] fields = text.split(" ", -1);
        if (fields.length != WORDS && fields.length != WORDS + SourceMark.WORDS) {
            throw new IllegalArgumentException(
                    "marker: expected 'setId epoch voters writeQuorum rootEpoch', got '" + text + "'");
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
            throw new IllegalArgumentException("marker: " + field + ": expected an integer, got '" + text + "'");
        }
    }
}
