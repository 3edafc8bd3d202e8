package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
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
    int run(TargetSet target) throws PluginException, InterruptedException {
        NamedSet named = target.named();
        if (subject(target).backupPolicy() == null) {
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
            await(named.client().resource(backup), this::print);
        }
        return 0;
    }

    /// Fails unless a backup that names this set would be of all of it.
    static BackupSubject subject(TargetSet target) throws PluginException {
        return switch (target) {
            case TargetSet.Single(NamedSet named, RedisReplicaSet set) -> {
                ShardSpec shard = set.getSpec().shard();
                if (shard != null) {
                    throw new PluginException(named.name() + " is a shard. Back up all shards: kubectl rrs backup -n "
                            + named.namespace() + " " + shard.of());
                }
                yield set;
            }
            case TargetSet.Sharded(NamedSet named, RedisShardedSet set) -> {
                if (named.find(RedisReplicaSet.class).isPresent()) {
                    throw new PluginException("a RedisReplicaSet is also named " + named.name()
                            + ", and the operator would back up that one. Give the sets different names");
                }
                yield set;
            }
        };
    }

    private static void await(Resource<RedisReplicaSetBackup> backup, Consumer<String> print)
            throws PluginException, InterruptedException {
        long began = System.nanoTime();
        String lastMessage = "";
        while (true) {
            BackupStatus status = poll(backup, began);
            BackupPhase phase = status.phase();
            if (phase != null && !status.message().equals(lastMessage)) {
                lastMessage = status.message();
                print.accept(phase.word() + ": " + lastMessage);
            }
            if (phase == BackupPhase.COMPLETED) {
                return;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /// Reads the status of a backup, and fails if it will not complete.
    ///
    /// @param began the [System#nanoTime] of its creation
    static BackupStatus poll(Resource<RedisReplicaSetBackup> backup, long began) throws PluginException {
        BackupStatus status = Optional.ofNullable(backup.get())
                .orElseThrow(() -> new PluginException("the backup was deleted before it completed"))
                .getStatus();
        if (status.phase() == BackupPhase.FAILED) {
            throw new PluginException(status.message());
        }
        if (status.phase() == null && System.nanoTime() - began > TIMEOUT.toNanos()) {
            throw new PluginException(
                    "the operator did not respond within " + TIMEOUT.toSeconds() + " s; the request is still pending");
        }
        return status;
    }
}
