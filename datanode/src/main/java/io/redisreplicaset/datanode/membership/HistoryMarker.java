package io.redisreplicaset.datanode.membership;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// The epoch marker: the entry that a new master writes to the replication stream to begin its epoch. `rootEpoch` is
/// the epoch in which the data set started empty.
///
/// The marker is an ordinary `PUBLISH` on [#CHANNEL], so a plain Redis replica forwards it unchanged. RDB files store
/// it in the aux field [#SNAPSHOT_FIELD].
///
/// Elections rank nodes by the last marker that they *applied* (`historyEpoch`). So a lagging replica gains no
/// advantage by merely connecting to the new master.
///
/// @param voters the IDs of the voting nodes; each identifies a disk, not a pod
/// @param writeQuorum how many voters, including the master, must hold a write before it is committed
/// @param source the state of an import from an external server; the master writes a new marker when it changes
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

    /// A constructor for the usual case, in which the replica set takes no part in a data import.
    public HistoryMarker(String setId, long epoch, List<String> voters, int writeQuorum, long rootEpoch) {
        this(setId, epoch, voters, writeQuorum, rootEpoch, Optional.empty());
    }

    HistoryMarker with(Optional<SourceMark> mark) {
        return new HistoryMarker(setId, epoch, voters, writeQuorum, rootEpoch, mark);
    }

    /// Whether the replication stream after this entry is an exact copy of the stream of an external server that is
    /// being imported.
    public boolean beginsRelay() {
        return source.isPresent() && source.get().stage() == SourceStage.FOLLOWING;
    }

    /// Converts a local replication offset to the matching position on the external server being imported. Call it
    /// on the last `HistoryMarker` before `offset`.
    Optional<SourcePosition> sourcePosition(long offset) {
        return source.flatMap(mark -> mark.position().map(at -> {
            long relayed = beginsRelay() ? offset - mark.startOffset() - streamBytes() : 0;
            return new SourcePosition(at.id(), at.offset() + relayed);
        }));
    }

    /// Returns the progress of the import from an external server at replication offset `offset`, so that a new
    /// master can continue the import.
    Optional<SourceMark> sourceAt(long offset) {
        return source.map(mark -> new SourceMark(mark.stage(), sourcePosition(offset), offset));
    }

    /// The size in bytes of the `PUBLISH` command that carries this entry in the replication stream. The text is
    /// ASCII, so each character is one byte.
    int streamBytes() {
        return "*3\r\n".length() + bulkBytes("PUBLISH") + bulkBytes(CHANNEL) + bulkBytes(render());
    }

    private static int bulkBytes(String text) {
        return ("$" + text.length() + "\r\n\r\n").length() + text.length();
    }

    /// Serializes this object as one line of text, the form used in the replication stream and in RDB files.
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
