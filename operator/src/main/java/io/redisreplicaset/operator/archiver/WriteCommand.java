package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.transfer.BackupLogin;
import io.redisreplicaset.operator.transfer.RecipientOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `rrs archive write`, which runs an [Archiver].
@Command(
        name = "write",
        description = "Archives a set until it is stopped. For a sharded set, --shard, --nodes and --password-file"
                + " are given once per shard.")
final class WriteCommand extends ArchiveSubcommand {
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
            description = "The archive that the set was restored from. If it is beside --path, a new archive succeeds"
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
            archiver.start(restoredFrom == null ? Optional.empty() : Optional.of(storePath(restoredFrom)));
            new CountDownLatch(1).await();
        }
        return "";
    }

    private Archiver.Settings settings() throws IOException {
        int wanted = Math.max(1, shards.size());
        if (nodes.size() != wanted || passwordFiles.size() != wanted) {
            throw new IOException("--nodes and --password-file: expected " + wanted + " of each, got " + nodes.size()
                    + " and " + passwordFiles.size());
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
