package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.api.TimeSyntax;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.transfer.IdentityOptions;
import io.redisreplicaset.operator.transfer.RestoreRequestOptions;
import io.redisreplicaset.operator.transfer.RestoreToDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `rrs archive restore`, which runs an [ArchiveRestore].
@Command(
        name = "restore",
        description = "Restores the latest point, or an earlier one, to the data directory of a node that has"
                + " never run.")
final class RestoreCommand extends ArchiveSubcommand {
    @Option(names = "--time", paramLabel = "TIME", description = "With a zone, such as 2026-12-29T10:41:07Z.")
    private @Nullable String time;

    @Option(names = "--before-flush", paramLabel = "ID", description = "A flush that `rrs archive list` shows.")
    private @Nullable String flush;

    @Option(names = "--into", required = true, paramLabel = "FOLDER", description = "The node's data directory.")
    private Path into = Path.of("");

    @Option(names = "--shard", paramLabel = "INDEX", description = "The shard to restore, of a sharded set.")
    private @Nullable Integer shard;

    @Option(names = "--listen", paramLabel = "[HOST]:PORT", description = "Serves the progress for the operator.")
    private @Nullable String listen;

    @Option(names = "--once", description = "Succeeds if the directory has been restored before, to any point.")
    private boolean once;

    @Mixin
    private RestoreRequestOptions options = new RestoreRequestOptions();

    @Mixin
    private IdentityOptions identities = new IdentityOptions();

    @Override
    protected String run() throws IOException {
        // Check before opening the store, whose Secret may have been deleted since the restore.
        Optional<RestoreRecord> kept = RestoreToDisk.kept(into, options.request());
        if (once && kept.isPresent()) {
            return kept.get().text();
        }
        if (shard != null && shard < 0) {
            throw new IOException("--shard: expected 0 or more, got " + shard);
        }
        if (Files.isRegularFile(into)) {
            throw new IOException("--into: expected a directory, got the file " + into);
        }
        RestoreTarget target = new RestoreTarget(point(), Optional.ofNullable(shard));
        ArchiveRestore restore = new ArchiveRestore(
                openArchive(identities.keys()), target, options.request(), Files.createDirectories(into));
        try (ReportServer _ = listen == null
                ? null
                : new ReportServer(listen, ArchiveReport.PROGRESS_PATH, _ -> Integer.toString(restore.percent()))) {
            return restore.run().text();
        }
    }

    private RestoreTarget.Point point() throws IOException {
        if (time != null && flush != null) {
            throw new IOException("expected --time or --before-flush, got both");
        }
        if (time != null) {
            return new RestoreTarget.Point.At(TimeSyntax.parse("--time", time, IOException::new));
        }
        return flush == null ? new RestoreTarget.Point.Latest() : new RestoreTarget.Point.BeforeFlush(flush);
    }
}
