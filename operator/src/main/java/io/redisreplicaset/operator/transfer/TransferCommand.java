package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.backup.RestoreRecord;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// The `rrs transfer` command, which saves, restores and removes backups. Each subcommand prints its result or error
/// last.
@Command(
        name = "transfer",
        description = "Saves, restores and removes backups. The operator runs it in Jobs and init " + "containers.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {TransferCommand.Save.class, TransferCommand.Restore.class, TransferCommand.Remove.class})
public final class TransferCommand {
    private TransferCommand() {}

    @Command(
            name = "save",
            description = "Streams a snapshot of a node into a store. For a sharded set, PATH ends in .manifest, and"
                    + " --node, --master and --password-file are given once per shard.")
    static final class Save extends StoreCommand {
        @Option(names = "--path", required = true, paramLabel = "PATH", description = "The backup's path in the store.")
        private String pastedPath = "";

        @Option(names = "--node", required = true, paramLabel = "HOST:PORT", description = "The data node to back up.")
        private List<String> nodes = new ArrayList<>();

        @Option(
                names = "--master",
                required = true,
                paramLabel = "HOST:PORT",
                description = "The master, whose current offset the node must reach first.")
        private List<String> masters = new ArrayList<>();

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
                names = "--discard",
                paramLabel = "PATH",
                description = "A file from an earlier attempt, to remove first.")
        private List<String> discarded = new ArrayList<>();

        @Mixin
        private RecipientOptions recipients = new RecipientOptions();

        @Override
        protected String run() throws IOException, InterruptedException {
            String path = storePath(pastedPath);
            List<BackupSource> sources = sources(BackupNames.isManifest(path));
            BackupFiles backups = new BackupFiles(openStore(), recipients.keys());
            backups.requireFree(path);
            for (String earlier : storePaths(discarded)) {
                try {
                    backups.remove(earlier);
                } catch (IOException refused) {
                    // Only log the failed cleanup and continue with the backup. The credentials may deliberately lack
                    // delete permission.
                    print("Cannot remove the files of an earlier attempt: " + PlainReason.of(refused));
                }
            }
            if (!BackupNames.isManifest(path)) {
                return sources.getFirst().saveTo(backups, path).line();
            }
            List<ConsistentCut.Connector> shards = sources.stream()
                    .<ConsistentCut.Connector>map(source -> () -> new CutConnections(source))
                    .toList();
            return new ConsistentCut(shards, Thread::startVirtualThread, System::nanoTime, Thread::sleep)
                    .saveTo(backups, path)
                    .line();
        }

        private List<BackupSource> sources(boolean isSharded) throws IOException {
            int wanted = isSharded ? nodes.size() : 1;
            if (nodes.size() != wanted || masters.size() != wanted || passwordFiles.size() != wanted) {
                throw new IOException("--node, --master and --password-file: expected " + wanted + " of each, got "
                        + nodes.size() + ", " + masters.size() + " and " + passwordFiles.size());
            }
            List<BackupSource> sources = new ArrayList<>();
            for (int i = 0; i < wanted; i++) {
                BackupLogin login = BackupLogin.read(passwordFiles.get(i), Optional.ofNullable(tls));
                sources.add(new BackupSource(
                        BackupLogin.address(nodes.get(i)), BackupLogin.address(masters.get(i)), login, Thread::sleep));
            }
            return sources;
        }
    }

    @Command(name = "restore", description = "Restores a backup to the data directory of a node that has never run.")
    static final class Restore extends StoreCommand {
        @Option(names = "--path", required = true, paramLabel = "PATH", description = "The backup's path in the store.")
        private String pastedPath = "";

        @Option(
                names = "--sha256",
                paramLabel = "HEX",
                description = "The expected checksum. Default: read from PATH.sha256.")
        private @Nullable String sha256;

        @Option(names = "--into", required = true, paramLabel = "FOLDER", description = "The node's data directory.")
        private Path into = Path.of("");

        @Option(names = "--shard", paramLabel = "INDEX", description = "The shard to restore, if PATH is a manifest.")
        private @Nullable Integer shard;

        @Mixin
        private RestoreRequestOptions options = new RestoreRequestOptions();

        @Mixin
        private IdentityOptions identities = new IdentityOptions();

        @Override
        protected String run() throws IOException {
            String path = storePath(pastedPath);
            if (BackupNames.isManifest(path) == (shard == null)) {
                throw new IOException(
                        "--shard is required for a manifest and not allowed otherwise, got the path " + path);
            }
            RestoreRecord.Request request = options.request();
            // Check before opening the store, whose Secret may have been deleted since the restore.
            RestoreRecord kept = RestoreToDisk.kept(into, request).orElse(null);
            if (kept == null) {
                BackupFiles backups = new BackupFiles(openStore(), identities.keys());
                Optional<String> checksum = Optional.ofNullable(sha256);
                RestoreRecord restored = shard == null
                        ? RestoreToDisk.seed(backups, path, checksum, request, into)
                        : RestoreToDisk.seedShard(backups, path, checksum, shard, request, into);
                return restored.text();
            }
            // The operator reads from the record what was restored. A user expects that success means this backup.
            if (request.id().isEmpty() && !kept.backup().equals(Optional.of(path))) {
                throw new IOException(
                        path + " is not restored, because " + into + " holds another restore: " + kept.result());
            }
            return kept.text();
        }
    }

    @Command(name = "remove", description = "Removes backups from a store.")
    static final class Remove extends StoreCommand {
        @Option(names = "--path", required = true, paramLabel = "PATH", description = "The backup's path in the store.")
        private List<String> pastedPaths = new ArrayList<>();

        @Override
        protected String run() throws IOException {
            List<String> paths = storePaths(pastedPaths);
            new BackupFiles(openStore()).remove(paths);
            return "Removed " + String.join(", ", paths);
        }
    }
}
