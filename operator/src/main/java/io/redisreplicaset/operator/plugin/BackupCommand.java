package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs backup SET`: creates a `RedisReplicaSetBackup` and waits for it to complete.
@Command(name = "backup", description = "Takes a backup to the store of spec.backup, and waits for it.")
final class BackupCommand extends PluginCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /// Timeout for the operator's first status update. After that, the operator's own deadlines bound the wait.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Backup name. Default: the set's name and a random suffix.")
    private @Nullable String name;

    @Option(names = "--no-wait", description = "Returns as soon as the backup is requested.")
    private boolean onlyAsks;

    @Override
    int run(NamedSet named) throws PluginException, InterruptedException {
        Optional<RedisShardedSet> sharded = named.sharded();
        BackupSubject set = sharded.isPresent() ? sharded.get() : named.read();
        if (set.backupPolicy() == null) {
            throw new PluginException(named.name() + " has no spec.backup.store. Configure one to take backups");
        }
        ObjectMeta metadata = new ObjectMetaBuilder()
                .withNamespace(named.namespace())
                .withName(name)
                .withGenerateName(name == null ? named.name() + "-" : null)
                .build();
        RedisReplicaSetBackup backup = named.client()
                .resource(RedisReplicaSetBackup.of(metadata, named.name()))
                .create();
        print("redisreplicasetbackup/" + backup.getMetadata().getName() + " created");
        if (!onlyAsks) {
            await(named.client().resource(backup));
        }
        return 0;
    }

    private void await(Resource<RedisReplicaSetBackup> backup) throws PluginException, InterruptedException {
        long began = System.nanoTime();
        String lastMessage = "";
        while (true) {
            BackupStatus status = Optional.ofNullable(backup.get())
                    .orElseThrow(() -> new PluginException("the backup was deleted before it completed"))
                    .getStatus();
            BackupPhase phase = status.phase();
            if (phase == BackupPhase.FAILED) {
                throw new PluginException(status.message());
            }
            if (phase == null && System.nanoTime() - began > TIMEOUT.toNanos()) {
                throw new PluginException("the operator did not respond within " + TIMEOUT.toSeconds()
                        + " s; the request is still pending");
            }
            if (phase != null && !status.message().equals(lastMessage)) {
                lastMessage = status.message();
                print(phase.word() + ": " + lastMessage);
            }
            if (phase == BackupPhase.COMPLETED) {
                return;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
