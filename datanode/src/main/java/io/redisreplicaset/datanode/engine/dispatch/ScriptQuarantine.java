package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.script.Script;
import io.redisreplicaset.datanode.script.ScriptCode;
import io.redisreplicaset.datanode.text.Ascii;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Temporarily bans script calls that were killed for running too long, so that a retrying client cannot keep the main
/// thread busy.
///
/// At first only calls with the same arguments are banned, so that the script's other callers are unaffected. But
/// retries often differ by a timestamp or an ID. The whole script is therefore banned if it is killed again with other
/// arguments, or if it causes a failover.
///
/// Expired bans are remembered, because each new ban lasts longer.
final class ScriptQuarantine {
    /// A script call that was killed for running too long is banned for this many times as long as it ran.
    static final int FACTOR = 10;

    /// The maximum number of banned script calls to remember; the oldest is dropped first.
    static final int MAX_CALLS = 128;

    /// A script that keeps timing out is banned 4 times longer each time. The ban stops growing after this many
    /// increases.
    private static final int MAX_ESCALATIONS = 4;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private record Entry(ScriptCode code, String arguments, boolean coversAllCalls, long untilNanos) {
        /// Matches scripts by digest. A reloaded function counts as new code.
        boolean isOf(ScriptCode other) {
            return (code instanceof Script && other instanceof Script)
                    ? code.name().equals(other.name())
                    : code.equals(other);
        }
    }

    private final Deque<Entry> entries = new ArrayDeque<>();

    /// A script that recently timed out but may not be at fault, because earlier scripts in the same transaction
    /// had used most of the time limit.
    private @Nullable Entry suspect;

    /// Records a script that timed out because earlier scripts in its transaction had used most of the time limit.
    /// It is banned only the second time, which shows that a client is retrying the transaction.
    ///
    /// @return whether the script should be banned
    boolean isRepeatedSuspect(ScriptCode code, long ranNanos, long nowNanos) {
        if (suspect == null || nowNanos >= suspect.untilNanos) {
            suspect = new Entry(code, "", false, nowNanos + FACTOR * ranNanos);
            return false;
        }
        boolean isRepeated = suspect.isOf(code);
        suspect = isRepeated ? null : suspect;
        return isRepeated;
    }

    /// Temporarily bans a script call that was killed for running too long.
    ///
    /// @param causedFailover true if the script had written data and kept running until another node replaced this
    ///     master
    void add(
            ScriptCode code,
            List<byte[]> keys,
            List<byte[]> arguments,
            boolean causedFailover,
            long ranNanos,
            long nowNanos) {
        List<Entry> earlier = entries.stream().filter(entry -> entry.isOf(code)).toList();
        long served = earlier.stream()
                .filter(entry -> nowNanos - ranNanos >= entry.untilNanos)
                .count();
        boolean coversAllCalls = causedFailover || served < earlier.size();
        long periodNanos = (FACTOR * ranNanos) << (2 * Math.min(MAX_ESCALATIONS, served));
        if (entries.size() == MAX_CALLS) {
            entries.removeFirst();
        }
        entries.addLast(new Entry(code, digest(keys, arguments), coversAllCalls, nowNanos + periodNanos));
    }

    /// Checks that the script call is not temporarily banned.
    ///
    /// @throws ErrorReply this call is in quarantine
    void requireAllowed(ScriptCode code, List<byte[]> keys, List<byte[]> arguments, long nowNanos) {
        if (entries.isEmpty()) {
            return;
        }

        if (entries.stream().noneMatch(entry -> nowNanos < entry.untilNanos && entry.isOf(code))) {
            return;
        }
        String digest = digest(keys, arguments);
        for (Entry entry : entries) {
            if (nowNanos < entry.untilNanos
                    && entry.isOf(code)
                    && (entry.coversAllCalls || entry.arguments.equals(digest))) {
                String advice = entry.coversAllCalls
                        ? "it was killed for running too long, twice or by a failover. Change the script"
                        : "the same call was killed for running too long. Change the script or its arguments";
                throw new ErrorReply("ERR Script refused because " + advice + ", or retry in "
                        + Math.ceilDiv(entry.untilNanos - nowNanos, NANOS_PER_SECOND) + " seconds. script: "
                        + code.name());
            }
        }
    }

    private static String digest(List<byte[]> keys, List<byte[]> arguments) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            for (List<byte[]> words : List.of(keys, arguments)) {
                for (byte[] word : words) {
                    sha.update(Ascii.bytes(word.length + ":"));
                    sha.update(word);
                }
                sha.update((byte) ';');
            }
            return HexFormat.of().formatHex(sha.digest());
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("SHA-256 is not available in this JVM", missing);
        }
    }
}
