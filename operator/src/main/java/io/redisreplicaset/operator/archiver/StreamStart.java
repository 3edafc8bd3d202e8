package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A data node's answer to an archiver's `PSYNC`.
///
/// @param position its replication id, and the offset before the first byte that it sends
/// @param gap present if that is not where the archiver asked to continue, nor a fork before it
record StreamStart(StreamPosition position, Optional<Gap> gap) {
    private static final Pattern CONTINUE =
            Pattern.compile("CONTINUE ([0-9a-f]{40}) ([1-9]\\d{0,17})(?: (\\w+) ([1-9]\\d{0,17}))?");

    /// @param backlogOffset the earliest position from which the data node could continue
    record Gap(String reason, long backlogOffset) {}

    /// What an archiver asks of a data node.
    enum Mode {
        /// The committed stream and the time notices, from the master.
        FOLLOW("1"),
        /// The plain stream, from any member.
        BACKLOG("backlog");

        private final String word;

        Mode(String word) {
            this.word = word;
        }
    }

    /// @param wanted empty for a new archive
    static StreamStart request(NodeConnection open, Mode mode, Optional<StreamPosition> wanted, Duration timeout)
            throws IOException {
        if (open.call(timeout, List.of("REPLCONF", "replicaset-archive", mode.word))
                instanceof RespReply.Failure(String why)) {
            throw new ProtocolException(
                    why.contains("Unrecognized") ? "its release has no archiving. Upgrade the data nodes" : why);
        }
        return parse(open.call(timeout, psync(wanted)));
    }

    static List<String> psync(Optional<StreamPosition> wanted) {
        return wanted.map(end -> List.of("PSYNC", end.id(), Long.toString(end.offset() + 1)))
                .orElse(List.of("PSYNC", "?", "-1"));
    }

    static StreamStart parse(RespReply reply) throws ProtocolException {
        Matcher words = CONTINUE.matcher(reply instanceof RespReply.Text(String text) ? text : "");
        if (!words.matches()) {
            throw new ProtocolException(reply instanceof RespReply.Failure(String why) ? why : reply.toString());
        }
        return new StreamStart(
                new StreamPosition(words.group(1), Long.parseLong(words.group(2)) - 1),
                Optional.ofNullable(words.group(3)).map(why -> new Gap(why, Long.parseLong(words.group(4)) - 1)));
    }

    /// Ends the log line about this start.
    String note(StreamPosition wanted) {
        long lostBytes = wanted.offset() - position.offset();
        return gap.map(each -> ", after a gap (" + each.reason + ")")
                .orElse(lostBytes == 0 ? "" : "; a failover has dropped the last " + lostBytes + " archived bytes");
    }
}
