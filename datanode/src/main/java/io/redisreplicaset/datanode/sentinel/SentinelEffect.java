package io.redisreplicaset.datanode.sentinel;

import java.util.List;

/// What the machine wants done. Its owner carries effects out in their order.
public sealed interface SentinelEffect {
    /// Opens a connection, which is answered by `connected` or `disconnected`. No number is used twice.
    record Connect(long connection, Address to) implements SentinelEffect {}

    record Send(long connection, List<String> words) implements SentinelEffect {
        public Send {
            words = List.copyOf(words);
        }
    }

    record Disconnect(long connection) implements SentinelEffect {}

    /// Looks a name up, which is answered by `resolved`.
    record Resolve(String host) implements SentinelEffect {}

    /// An event, for the log and for the channel of its name.
    record Announce(String event, String payload, boolean isWarning) implements SentinelEffect {}

    /// A sentence for the log alone.
    record Complain(String sentence) implements SentinelEffect {}

    /// Starts a program, which is answered by `scriptStarted` and `scriptEnded`.
    record RunScript(long job, List<String> command) implements SentinelEffect {
        public RunScript {
            command = List.copyOf(command);
        }
    }

    record KillScript(long job) implements SentinelEffect {}

    /// Ends the process at once, as SENTINEL SIMULATE-FAILURE has asked.
    record Crash() implements SentinelEffect {}
}
