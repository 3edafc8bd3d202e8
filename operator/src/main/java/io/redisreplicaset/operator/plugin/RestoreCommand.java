package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.EncryptionSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.ShardSpec;
import java.io.Console;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `kubectl rrs restore SET`: restores a backup or a point of the archive. The operator always restores into a new set.
/// For `--keys` and `--in-place` that set is temporary, and [LiveRestore] moves its data to the live one.
@Command(
        name = "restore",
        description = "Restores a backup or the archive: into a new set, as single keys, or in place.")
final class RestoreCommand extends PluginCommand {
    @Mixin
    private RestoreSource source = new RestoreSource();

    @Option(names = "--into", paramLabel = "NAME", description = "The new set's name. Default: SET-restored.")
    private @Nullable String into;

    @Option(
            names = "--keys",
            paramLabel = "PATTERN",
            description = "Copies the keys that match into SET, with their TTLs. Existing keys stay.")
    private @Nullable String pattern;

    @Option(names = "--replace", description = "With --keys, overwrites existing keys.")
    private boolean replaces;

    @Option(names = "--in-place", description = "Replaces all data of SET, after a confirmation and a backup.")
    private boolean isInPlace;

    @Option(names = "--yes", description = "Asks for no confirmation.")
    private boolean isConfirmed;

    @Option(names = "--no-backup", description = "With --in-place, takes no backup of the data that is replaced.")
    private boolean skipsBackup;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "The user of spec.auth.users that writes the keys. Default: default.")
    private @Nullable String user;

    @Option(
            names = "--accept-warning",
            description = "Continues although the restore has a warning, as for a point after a loss.")
    private boolean acceptsWarning;

    @Option(names = "--allow-empty", description = "With --in-place, continues although the data has no keys.")
    private boolean allowsEmpty;

    @Option(names = "--allow-evictions", description = "Continues although SET evicts keys while keys are copied.")
    private boolean allowsEvictions;

    @Option(names = "--dry-run", description = "Checks the request and prints the plan, but changes nothing.")
    private boolean isDryRun;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "Seconds to wait for each step of the operator. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds = 3_600;

    @Override
    void checkOptions() throws PluginException {
        source.check();
        require(
                Stream.of(into != null, pattern != null, isInPlace)
                                .filter(Boolean::booleanValue)
                                .count()
                        <= 1,
                "expected at most one of --into, --keys and --in-place");
        require(into == null || !into.isBlank(), "--into: expected a name, got none");
        require(!"".equals(pattern), "--keys: expected a pattern such as 'cart:*', got none");
        require(!replaces || pattern != null, "--replace needs --keys");
        require(!skipsBackup || isInPlace, "--no-backup needs --in-place");
        require(!allowsEmpty || isInPlace, "--allow-empty needs --in-place");
        require(!allowsEvictions || pattern != null || isInPlace, "--allow-evictions needs --keys or --in-place");
        require(user == null || pattern != null || isInPlace, "--user needs --keys or --in-place");
        require(timeoutSeconds >= 1, "--timeout: expected 1 or more, got " + timeoutSeconds);
    }

    private static void require(boolean holds, String error) throws PluginException {
        if (!holds) {
            throw new PluginException(error);
        }
    }

    @Override
    int run(TargetSet target) throws PluginException, IOException, InterruptedException {
        ShardSpec shard = target.subject().nodeSpec().shard();
        if (shard != null) {
            throw new PluginException(target.name() + " is a shard. Name the sharded set " + shard.of());
        }
        RestoreProgress progress =
                new RestoreProgress(this::print, Duration.ofSeconds(timeoutSeconds), System::nanoTime);
        Runnable listLeftovers = () -> progress.leftovers().forEach(line -> warn("Left behind: " + line));
        Thread onSignal = new Thread(listLeftovers);
        Runtime.getRuntime().addShutdownHook(onSignal);
        try {
            restore(target, source.resolve(target, progress), progress);
            return 0;
        } finally {
            Runtime.getRuntime().removeShutdownHook(onSignal);
            listLeftovers.run();
        }
    }

    private void restore(TargetSet named, RestorePoint point, RestoreProgress progress)
            throws PluginException, IOException, InterruptedException {
        TargetSet target = named.reread();
        print("From: " + point.description());
        if (pattern == null && !isInPlace) {
            restoreNewSet(target, point, progress);
            return;
        }
        LiveRestore restore = new LiveRestore(
                target,
                point,
                isInPlace,
                Optional.ofNullable(user),
                new LiveRestore.Consent(acceptsWarning, allowsEmpty, allowsEvictions),
                Stream.of(
                                clusterOptions().stream(),
                                Stream.ofNullable(user).map("--user="::concat),
                                source.keyOptions())
                        .flatMap(options -> options)
                        .toList(),
                progress);
        restore.check();
        Optional<BackupStore> store =
                isInPlace && !skipsBackup ? Optional.of(wayBackStore(target, point)) : Optional.empty();
        plan(target, restore.wayBackPlan(store.isPresent())).forEach(this::print);
        List<String> recipients = EncryptionSpec.keys(target.subject().backupPolicy());
        if (store.isPresent() && !recipients.isEmpty()) {
            print("The set's backups are encrypted for " + String.join(" or ", recipients)
                    + ". To go back, the Secret of --decryption-secret must have that private key");
        }
        Optional<String> partialFlush = pattern == null ? Optional.empty() : partialFlush(target, point);
        partialFlush.ifPresent(flush -> warn("Warning: " + flush + ", but the keys of all databases and shards are"
                + " copied. Outside the flush, matching keys that were deleted since then come back"
                + (replaces ? ", and all other matching keys lose their later writes" : "")));
        if (isDryRun) {
            printDryRun(target, restore.temporaries().manifest(point));
        } else if (pattern != null) {
            if (replaces && partialFlush.isPresent()) {
                confirm(target);
            }
            restore.restoreKeys(pattern, replaces);
        } else {
            confirm(target);
            restore.restoreInPlace(store);
        }
    }

    private static Optional<String> partialFlush(TargetSet target, RestorePoint point) throws PluginException {
        if (point.bootstrap().fromArchive() == null) {
            return Optional.empty();
        }
        return ArchivePoints.of(target)
                .partialFlush(
                        point,
                        target instanceof TargetSet.Sharded
                                ? target.replicaSetNames().size()
                                : 0);
    }

    private void restoreNewSet(TargetSet target, RestorePoint point, RestoreProgress progress)
            throws PluginException, InterruptedException {
        NewSetRestore restore =
                new NewSetRestore(target, into == null ? RestoreManifest.name(target.name()) : into, point, progress);
        restore.check();
        print("Into: the new set " + restore.name() + ". " + target.name() + " is not changed");
        if (isDryRun) {
            printDryRun(target, restore.manifest());
        } else {
            restore.run(acceptsWarning);
        }
    }

    private List<String> plan(TargetSet target, String wayBack) {
        String place = "Into: " + target.named().namespace() + "/" + target.name();
        if (pattern != null) {
            return List.of(place + ", the keys that match " + pattern + ". Existing keys "
                    + (replaces ? "are overwritten" : "stay"));
        }
        return List.of(
                place + ", in place. ALL its data is replaced, and every later write is dropped",
                target instanceof TargetSet.Single
                        ? "The set is read-only while it loads the restored data"
                        : "Stop the writers first: the keys are replaced one by one, while the set serves",
                wayBack);
    }

    /// The set's own store, or else that of the backup that is restored.
    private static BackupStore wayBackStore(TargetSet target, RestorePoint point) throws PluginException {
        BackupPolicy policy = BackupCommand.subject(target).backupPolicy();
        return Optional.ofNullable(policy)
                .map(BackupPolicy::store)
                .or(() -> Optional.ofNullable(point.bootstrap().fromBackup())
                        .map(BackupChoice::name)
                        .flatMap(name -> target.named().sibling(name).find(RedisReplicaSetBackup.class))
                        .map(backup -> backup.getStatus().store()))
                .orElseThrow(() -> new PluginException(target.name() + " has no spec.backup.store for the way back."
                        + " Configure one, or add --no-backup"));
    }

    private void printDryRun(TargetSet target, ObjectNode manifest) {
        print("Nothing was changed (dry run). The data would be loaded by this set:");
        print(target.named()
                .client()
                .getKubernetesSerialization()
                .asYaml(manifest)
                .stripTrailing());
    }

    private void confirm(TargetSet target) throws PluginException {
        if (isConfirmed) {
            return;
        }
        Console terminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .orElseThrow(() ->
                        new PluginException("nothing was changed: there is no terminal to confirm on. Add --yes"));
        String answer = terminal.readLine("To replace its data, type the set's name: ");
        require(
                answer != null && answer.strip().equals(target.name()),
                "nothing was changed: the answer was not " + target.name());
    }
}
