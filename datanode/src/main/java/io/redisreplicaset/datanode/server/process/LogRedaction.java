package io.redisreplicaset.datanode.server.process;

import java.util.regex.Pattern;

/// Applies `hide-user-data-from-log`. It works on finished lines, because user data reaches the log inside error
/// replies and exception messages, which clients must still get in full.
final class LogRedaction {
    /// Matches the user data in a log line. The match is greedy, because the data may contain any delimiter.
    private static final Pattern USER_DATA = Pattern.compile(
            String.join(
                    "|",
                    "(?<=\\b(?:key|key name|consumer group) ').*(?=')",
                    "(?<=with args beginning with: |disconnecting it: ).*",
                    "(?<= name=| user=)\\S+"),
            Pattern.DOTALL);

    private LogRedaction() {}

    static String apply(String line) {
        return USER_DATA.matcher(line).replaceAll("*redacted*");
    }
}
