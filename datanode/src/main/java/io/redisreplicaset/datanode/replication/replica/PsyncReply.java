package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The upstream's reply to PSYNC, parsed but not yet checked against the request.
sealed interface PsyncReply {
    Pattern FULL_RESYNC = Pattern.compile("\\+FULLRESYNC (\\S+) (\\d{1,18})");
    String CONTINUE = "+CONTINUE";

    /// A snapshot with this replication id and offset follows.
    record FullResync(ReplicationId id, long offset) implements PsyncReply {}

    /// The partial sync was accepted.
    ///
    /// @param id empty if the upstream predates PSYNC2 and sends a bare +CONTINUE
    /// @param forks those of the upstream that lie ahead; only a member sends any
    record Continue(Optional<ReplicationId> id, Forks forks) implements PsyncReply {}

    /// -NOMASTERLINK or -LOADING: the upstream cannot serve a sync yet.
    record NotNow() implements PsyncReply {}

    /// A generic -ERR, which most likely means that the upstream lacks PSYNC.
    record Unknown() implements PsyncReply {}

    record Refused() implements PsyncReply {}

    /// A PSYNC reply that could not be parsed.
    ///
    /// @param wanted the expected syntax, such as `+CONTINUE <id>`
    record Malformed(String wanted) implements PsyncReply {}

    static PsyncReply parse(String line) {
        if (line.startsWith("+FULLRESYNC")) {
            Matcher full = FULL_RESYNC.matcher(line);
            return full.matches() && ReplicationId.isWellFormed(full.group(1))
                    ? new FullResync(new ReplicationId(full.group(1)), Long.parseLong(full.group(2)))
                    : new Malformed("+FULLRESYNC <id> <offset>");
        }
        if (line.startsWith(CONTINUE)) {
            return parseContinue(line.substring(CONTINUE.length()).strip());
        }
        if (line.startsWith("-NOMASTERLINK") || line.startsWith("-LOADING")) {
            return new NotNow();
        }
        return line.startsWith("-ERR") ? new Unknown() : new Refused();
    }

    private static PsyncReply parseContinue(String arguments) {
        if (arguments.isEmpty()) {
            return new Continue(Optional.empty(), Forks.NONE);
        }
        String[] words = arguments.split(" ", 2);
        String forksText = words.length > 1 ? words[1] : "";
        Forks forks = Forks.parse(forksText);
        return ReplicationId.isWellFormed(words[0]) && forks.text().equals(forksText)
                ? new Continue(Optional.of(new ReplicationId(words[0])), forks)
                : new Malformed("+CONTINUE <id>");
    }
}
