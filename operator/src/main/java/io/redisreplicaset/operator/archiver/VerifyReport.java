package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.text.Table;
import io.redisreplicaset.operator.transfer.MissingKeyException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What `rrs archive verify` has checked and found in one archive. Its memory grows with the windows and the damage,
/// not with the files.
final class VerifyReport {
    /// Bounds the memory and the output if a whole archive is damaged.
    static final int MAX_DAMAGED_FILES = 1_000;

    enum Kind {
        BASE,
        SEGMENT,
        CUT
    }

    private static final class Row {
        final Window window;
        final Map<Kind, Long> files = new EnumMap<>(Kind.class);
        long bytes;
        long damaged;

        Row(Window window) {
            this.window = window;
        }

        List<String> cells() {
            return List.of(
                    Instant.ofEpochMilli(window.fromMillis()).toString(),
                    Instant.ofEpochMilli(window.toMillis()).toString(),
                    files.getOrDefault(Kind.BASE, 0L).toString(),
                    files.getOrDefault(Kind.SEGMENT, 0L).toString(),
                    files.getOrDefault(Kind.CUT, 0L).toString(),
                    Long.toString(bytes),
                    Long.toString(damaged));
        }
    }

    private final String path;
    private final List<Row> rows;
    private final boolean hasKeys;
    private final List<String> damage = new ArrayList<>();
    private Optional<String> missingKey = Optional.empty();
    private Optional<String> markRefusal = Optional.empty();
    private long unreadFiles;
    private long expiredFiles;
    private long markedFiles;

    /// @param listed the windows that the names of the files promise
    /// @param hasKeys whether the user has given a private key
    VerifyReport(String path, Windows listed, boolean hasKeys) {
        this.path = path;
        this.rows = listed.list().stream().map(Row::new).toList();
        this.hasKeys = hasKeys;
    }

    void checked(Kind kind, long millis, long bytes) {
        row(millis).ifPresent(row -> {
            row.files.merge(kind, 1L, Long::sum);
            row.bytes += bytes;
        });
    }

    /// A file outside the windows counts for the next one, which it leads up to.
    private Optional<Row> row(long millis) {
        return rows.stream()
                .filter(row -> row.window.toMillis() >= millis)
                .findFirst()
                .or(() -> rows.reversed().stream().findFirst());
    }

    /// Counts an encrypted file that matches its checksum, but that no key fits.
    void undecrypted(MissingKeyException why) {
        unreadFiles++;
        missingKey = missingKey.or(() -> Optional.of(PlainReason.of(why)));
    }

    /// Counts files that retention was deleting.
    void expired(int files) {
        expiredFiles += files;
    }

    void marked() {
        markedFiles++;
    }

    void markRefused(IOException refusal) {
        markRefusal = Optional.of(PlainReason.of(refusal));
    }

    /// False once the store has refused a mark.
    boolean canMark() {
        return markRefusal.isEmpty();
    }

    /// @param millis a time of the window that it counts for
    void damaged(long millis, String description) {
        row(millis).ifPresent(row -> row.damaged++);
        damage.add(description);
    }

    /// Stops the verification if there is too much damage to name.
    ///
    /// @param suspects the number of damaged files that have not been added yet
    void requireFewerThanMax(int suspects, String example) throws IOException {
        if (damage.size() + suspects > MAX_DAMAGED_FILES) {
            throw new IOException(path + " has over " + MAX_DAMAGED_FILES + " damaged files, such as: " + example
                    + ". Verify a part of it with --from, --to or --shard");
        }
    }

    boolean hasWindow() {
        return !rows.isEmpty();
    }

    /// Whether a file is damaged, or needs another key than those that were given.
    boolean hasFailed() {
        return !damage.isEmpty() || (hasKeys && missingKey.isPresent());
    }

    String verdict() {
        if (hasFailed()) {
            return path + (damage.isEmpty() ? " cannot be restored with these keys" : " is damaged");
        }
        if (!hasWindow()) {
            return path + " has no time to restore";
        }
        return path + (missingKey.isPresent() ? " matches its checksums" : " is intact");
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("Archive " + path, ""));
        lines.addAll(
                rows.isEmpty()
                        ? List.of("No time can be restored")
                        : Table.lines(
                                List.of("WINDOW FROM", "TO", "BASES", "SEGMENTS", "CUTS", "BYTES", "DAMAGED"),
                                rows.stream().map(Row::cells).toList()));
        List<String> remarks = new ArrayList<>(damage);
        missingKey.ifPresent(why -> remarks.add("Encrypted files that were checked only by checksum: " + unreadFiles
                + ". " + (hasKeys ? "The first: " + why : "To check their content, pass --identity") + "."));
        if (expiredFiles > 0) {
            remarks.add("Files that were skipped because retention is deleting them: " + expiredFiles + ".");
        }
        if (markedFiles > 0) {
            remarks.add("Files that are now marked as damaged: " + markedFiles + ". Restores leave them out, and a"
                    + " running archiver takes a new base within an hour if the latest point needs one.");
        }
        markRefusal.ifPresent(why -> remarks.add("The damage could not be marked: " + why));
        if (!remarks.isEmpty()) {
            lines.add("");
            lines.addAll(remarks);
        }
        return lines;
    }
}
