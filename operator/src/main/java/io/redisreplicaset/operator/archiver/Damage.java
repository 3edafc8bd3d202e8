package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import java.time.Instant;
import java.util.Optional;

/// A damaged or missing file that `rrs archive verify` has found.
///
/// @param problem names the file
/// @param times those that the file has, or had
/// @param markable the file's path in its stream's directory, if a mark would make the archiver notice it
record Damage(String problem, Window times, Optional<String> markable) {
    /// Describes the damage with the gap that it lies in.
    ///
    /// @param remaining the windows without any damaged file
    String describe(Windows remaining) {
        long lostMillis = times.fromMillis();
        for (Window window : remaining.list()) {
            lostMillis = window.contains(lostMillis) ? window.toMillis() + 1 : lostMillis;
        }
        return problem + ". " + (lostMillis > times.toMillis() ? "It costs no time." : gapAt(lostMillis, remaining));
    }

    private static String gapAt(long millis, Windows remaining) {
        Optional<String> after = remaining.until(millis).endMillis().map(end -> " after " + Instant.ofEpochMilli(end));
        Optional<String> before = remaining.since(millis).list().stream()
                .findFirst()
                .map(next -> " before " + Instant.ofEpochMilli(next.fromMillis()));
        String and = after.isPresent() && before.isPresent() ? " and" : "";
        return "No time" + after.orElse("") + and + before.orElse("") + " can be restored.";
    }
}
