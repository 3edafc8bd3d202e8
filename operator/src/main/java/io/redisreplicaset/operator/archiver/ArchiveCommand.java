package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.TimeSyntax;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.ArchiveText;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.transfer.AgeKeys;
import io.redisreplicaset.operator.transfer.BackupLogin;
import io.redisreplicaset.operator.transfer.IdentityOptions;
import io.redisreplicaset.operator.transfer.RecipientOptions;
import io.redisreplicaset.operator.transfer.RestoreRequestOptions;
import io.redisreplicaset.operator.transfer.RestoreToDisk;
import io.redisreplicaset.operator.transfer.StoreCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The `rrs archive` command, which writes, lists and restores a continuous archive.
@Command(
        name = "archive",
        description = "Writes, lists and restores continuous archives. The operator runs it in pods of its own.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {ArchiveCommand.Write.class, ArchiveCommand.ListContents.class, ArchiveCommand.Restore.class})
public final class ArchiveCommand {
    private ArchiveCommand() {}

    /// The path that all subcommands take.
    abstract static class OnArchive extends StoreCommand {
        @Option(
                names = "--path",
                required = true,
                paramLabel = "PATH",
                description = "The archive's directory in the store. To list or restore, that of its set will do.")
        private String path = "";

        ArchiveDirectory openArchive(AgeKeys keys) throws IOException {
            return new ArchiveDirectory(openStore(), path.replaceAll("^/+|/+$", ""), keys);
        }
    }

    @Command(
            name = "write",
            description = "Archives a set until it is stopped. For a sharded set, --shard, --nodes and --password-file"
                    + " are given once per shard.")
    static final class Write extends OnArchive {
        @Option(names = "--shard", paramLabel = "INDEX", description = "The index of a shard.")
        private List<Integer> shards = new ArrayList<>();

        @Option(
                names = "--nodes",
                required = true,
                paramLabel = "HOST:PORT,...",
                description = "The set's data nodes, or a name that resolves to them.")
        private List<String> nodes = new ArrayList<>();

        @Option(
                names = "--password-file",
                required = true,
                paramLabel = "FILE",
                description = "Passwords of the user replicaset:backup, one per line.")
        private List<Path> passwordFiles = new ArrayList<>();

        @Option(
                names = "--tls",
                paramLabel = "FOLDER",
                description = "A directory with the nodes' tls.crt, tls.key and ca.crt.")
        private @Nullable Path tls;

        @Option(
                names = "--spool",
                required = true,
                paramLabel = "FOLDER",
                description = "A directory for the segments that wait for their upload.")
        private Path spool = Path.of("");

        @Option(names = "--interval-seconds", paramLabel = "N", description = "The time between uploads. Default: 10.")
        private int intervalSeconds = ArchivePolicy.DEFAULT_INTERVAL_SECONDS;

        @Option(names = "--retention-hours", paramLabel = "N", description = "How far back to keep. Default: 168.")
        private int retentionHours = ArchivePolicy.DEFAULT_RETENTION_HOURS;

        @Option(
                names = "--listen",
                paramLabel = "[HOST]:PORT",
                description = "Serves the report for the operator, whose polls then pace the retention.")
        private @Nullable String listen;

        @Option(
                names = "--restored-from",
                paramLabel = "PATH",
                description =
                        "The archive that the set was restored from. If it is beside --path, a new archive succeeds"
                            + " it: a restore of the latest point prefers the new one, and retention deletes the old.")
        private @Nullable String restoredFrom;

        @Mixin
        private RecipientOptions recipients = new RecipientOptions();

        @Override
        protected String run() throws IOException, InterruptedException {
            // The addresses of a headless Service change with its pods.
            Security.setProperty("networkaddress.cache.ttl", "1");
            Security.setProperty("networkaddress.cache.negative.ttl", "1");
            // A thread that ends by a bug would stop a part of the archiver in silence. The kubelet restarts it.
            Thread.setDefaultUncaughtExceptionHandler((thread, bug) -> {
                LoggerFactory.getLogger(Archiver.class).error("the thread '{}' has failed", thread.getName(), bug);
                Runtime.getRuntime().halt(1);
            });
            Archiver archiver = new Archiver(openArchive(recipients.keys()), settings());
            Runtime.getRuntime().addShutdownHook(new Thread(() -> drain(archiver)));
            try (ReportServer _ = listen == null
                    ? null
                    : new ReportServer(listen, ArchiveReport.URL_PATH, query -> report(archiver, query))) {
                archiver.start(Optional.ofNullable(restoredFrom));
                new CountDownLatch(1).await();
            }
            return "";
        }

        private Archiver.Settings settings() throws IOException {
            int wanted = Math.max(1, shards.size());
            if (nodes.size() != wanted || passwordFiles.size() != wanted) {
                throw new IOException("--nodes and --password-file: expected " + wanted + " of each, got "
                        + nodes.size() + " and " + passwordFiles.size());
            }
            if (intervalSeconds < 1 || intervalSeconds > ArchivePolicy.MAX_INTERVAL_SECONDS || retentionHours < 1) {
                throw new IOException("expected --interval-seconds from 1 to " + ArchivePolicy.MAX_INTERVAL_SECONDS
                        + " and --retention-hours from 1, got " + intervalSeconds + " and " + retentionHours);
            }
            Map<Integer, SetNodes> byShard = new TreeMap<>();
            for (int i = 0; i < wanted; i++) {
                List<Address> names = new ArrayList<>();
                for (String name : nodes.get(i).split(",", -1)) {
                    names.add(BackupLogin.address(name));
                }
                byShard.put(
                        shards.isEmpty() ? 0 : shards.get(i),
                        new SetNodes(names, passwordFiles.get(i), Optional.ofNullable(tls)));
            }
            return new Archiver.Settings(
                    byShard,
                    !shards.isEmpty(),
                    spool,
                    Duration.ofSeconds(intervalSeconds),
                    Duration.ofHours(retentionHours),
                    listen != null);
        }

        private static String report(Archiver archiver, String query) {
            if (query.matches(ArchiveReport.SHOWN_FROM + "\\d{1,15}")) {
                archiver.statusShows(Long.parseLong(query.substring(ArchiveReport.SHOWN_FROM.length())));
            }
            return archiver.report().json();
        }

        private static void drain(Archiver archiver) {
            try {
                archiver.drain();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Command(
            name = "list",
            description = "Prints the restorable windows, flushes and losses of the archives at a path.")
    static final class ListContents extends OnArchive {
        @Override
        protected String run() throws IOException {
            ArchiveDirectory path = openArchive(AgeKeys.NONE);
            List<String> blocks = new ArrayList<>();
            for (ArchiveContents archive : ArchiveContents.listAll(path, Set.of())) {
                List<String> lines = ArchiveText.lines(
                        archive.windows().list().stream().map(Window::status).toList(),
                        archive.flushes().stream()
                                .map(flush -> ArchiveReport.Entry.of(
                                                flush, archive.cuts().isPresent())
                                        .status())
                                .toList(),
                        archive.losses());
                String parent = archive.family()
                        .parent()
                        .map(its -> ", which continues " + its.name())
                        .orElse("");
                blocks.add("Archive " + archive.directory().path() + parent + "\n\n" + String.join("\n", lines));
            }
            if (blocks.isEmpty()) {
                throw new IOException("the store has no archive at " + path.path());
            }
            return String.join("\n\n", blocks);
        }
    }

    @Command(
            name = "restore",
            description = "Restores the latest point, or an earlier one, to the data directory of a node that has"
                    + " never run.")
    static final class Restore extends OnArchive {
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
                String text = time;
                return new RestoreTarget.Point.At(TimeSyntax.tryParse(text)
                        .orElseThrow(() ->
                                new IOException("--time: expected " + TimeSyntax.EXPECTED + ", got '" + text + "'")));
            }
            return flush == null ? new RestoreTarget.Point.Latest() : new RestoreTarget.Point.BeforeFlush(flush);
        }
    }
}
