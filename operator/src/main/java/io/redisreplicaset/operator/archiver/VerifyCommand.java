package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.api.TimeSyntax;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.transfer.IdentityOptions;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `rrs archive verify`, which runs an [ArchiveVerifier] on each archive at a path.
@Command(
        name = "verify",
        description = "Reads and checks every file that the windows need. Exits with 1 if one is damaged or missing.")
final class VerifyCommand extends ArchiveSubcommand {
    @Option(names = "--from", paramLabel = "TIME", description = "Skips the files that only earlier times need.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "Skips the files that only later times need.")
    private @Nullable String to;

    @Option(names = "--shard", paramLabel = "INDEX", description = "Checks only this shard, and the cuts.")
    private @Nullable Integer shard;

    @Option(
            names = "--mark-damaged",
            description = "Marks damaged bases and segments in the store, so that restores leave them out and the"
                    + " archiver takes a new base. Without it nothing is written.")
    private boolean marksDamage;

    @Mixin
    private IdentityOptions identities = new IdentityOptions();

    @Override
    protected String run() throws IOException {
        Window range = range();
        ArchiveVerifier verifier = new ArchiveVerifier(range, Optional.ofNullable(shard), marksDamage);
        ArchiveDirectory path = openArchive(identities.keys());
        List<VerifyReport> reports = new ArrayList<>();
        for (ArchiveDirectory archive : path.archives()) {
            if (!new ArchiveFamily(archive).isEmpty()) {
                reports.add(verifier.verify(archive));
                print(String.join("\n", reports.getLast().lines()) + "\n");
            }
        }
        if (reports.isEmpty()) {
            throw new IOException("the store has no archive at " + path.path());
        }
        String verdict = reports.stream().map(VerifyReport::verdict).collect(Collectors.joining("; "));
        // The archive of an earlier set may have ended before the range.
        if (reports.stream().anyMatch(VerifyReport::hasFailed)
                || reports.stream().noneMatch(VerifyReport::hasWindow)) {
            throw new IOException(verdict);
        }
        return verdict;
    }

    private Window range() throws IOException {
        Window range = new Window(
                from == null ? ArchiveVerifier.ALL_TIMES.fromMillis() : millis("--from", from),
                to == null ? ArchiveVerifier.ALL_TIMES.toMillis() : millis("--to", to));
        if (range.fromMillis() > range.toMillis()) {
            throw new IOException("--to: expected " + Instant.ofEpochMilli(range.fromMillis()) + " or later, got "
                    + Instant.ofEpochMilli(range.toMillis()));
        }
        return range;
    }

    private static long millis(String option, String text) throws IOException {
        return TimeSyntax.parse(option, text, IOException::new).toEpochMilli();
    }
}
