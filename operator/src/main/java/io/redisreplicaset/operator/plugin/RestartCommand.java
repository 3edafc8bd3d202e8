package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.RestartRequest;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.resource.MaintenanceIntentReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs restart SET`: requests a rolling restart and waits for it. The operator passes the request of a
/// sharded set to one shard at a time.
@Command(name = "restart", description = "Replaces the pods one at a time, the master last, which loses no write.")
final class RestartCommand extends PluginCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Option(names = "--no-wait", description = "Returns as soon as the restart is requested.")
    private boolean returnsAtOnce;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "Seconds to wait. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds = 1_800;

    private String lastProgress = "";

    @Override
    void checkOptions() throws PluginException {
        if (timeoutSeconds < 1) {
            throw new PluginException("--timeout: expected 1 or more, got " + timeoutSeconds);
        }
    }

    @Override
    int run(TargetSet target) throws PluginException, InterruptedException {
        List<RedisReplicaSet> sets = target.replicaSets();
        if (target instanceof TargetSet.Sharded sharded) {
            checkSharded(sharded);
        }
        checkRestartable(target, sets);
        Set<String> oldPods = podUids(target);
        Map<String, @Nullable String> annotations = new HashMap<>();
        annotations.put(RestartRequest.ANNOTATION, Instant.now().toString());
        // Remove any earlier approval to replace the master pod, so that it does not count for this restart. An
        // approval is tied to a pod revision, and a restart keeps the same revision.
        annotations.put(MaintenanceIntentReader.APPROVE_MASTER_UPDATE, null);
        for (RedisReplicaSet set : sets) {
            if (target instanceof TargetSet.Sharded
                    && Annotations.get(set, MaintenanceIntentReader.APPROVE_MASTER_UPDATE)
                            .isPresent()) {
                target.single(set)
                        .annotate(Collections.singletonMap(MaintenanceIntentReader.APPROVE_MASTER_UPDATE, null));
            }
        }
        target.annotate(annotations);
        print("Requested a rolling restart of " + target.name());
        if (!returnsAtOnce) {
            await(target, oldPods);
            print(target.name() + " is restarted");
        }
        return 0;
    }

    /// Only an operator that obeys the annotations of a sharded set writes `status.annotations`. It skips paused
    /// shards, so the restart would not finish.
    private static void checkSharded(TargetSet.Sharded set) throws PluginException {
        List<String> shards = set.replicaSetNames();
        if (set.resource().getStatus().annotations() == null) {
            throw new PluginException(
                    set.name() + " cannot be restarted as a whole: that needs a running operator and CRDs"
                            + " newer than 0.3.0. Restart each shard by its name: " + String.join(", ", shards));
        }
        List<String> paused = shards.stream()
                .filter(set.resource().getSpec().pausedShards()::contains)
                .toList();
        if (!paused.isEmpty()) {
            throw new PluginException(set.name() + " cannot be restarted: spec.pausedShards has " + paused
                    + ". Resume them, or restart the other shards by their names");
        }
    }

    private static void checkRestartable(TargetSet target, List<RedisReplicaSet> sets) throws PluginException {
        for (String name : target.replicaSetNames()) {
            Optional<String> obstacle = sets.stream()
                    .filter(set -> set.getMetadata().getName().equals(name))
                    .findFirst()
                    .map(RestartCommand::obstacle)
                    .orElse(Optional.of("it does not exist"));
            if (obstacle.isPresent()) {
                String shard = target instanceof TargetSet.Sharded ? "shard " + name + ": " : "";
                throw new PluginException(target.name() + " cannot be restarted: " + shard + obstacle.get());
            }
        }
    }

    /// Returns the reason why the operator would not restart the set now, if any.
    static Optional<String> obstacle(RedisReplicaSet set) {
        RedisReplicaSetSpec wanted = set.getSpec();
        if (wanted.paused()) {
            return Optional.of("spec.paused is true");
        }
        if (wanted.hibernated()) {
            return Optional.of("it is hibernated and has no pods");
        }
        if (wanted.replicas() == 1 && !wanted.persistence().enabled()) {
            return Optional.of("its only pod has no volume, so the data would be lost. Scale it up, or delete the pod");
        }
        return Optional.empty();
    }

    private void await(TargetSet before, Set<String> oldPods) throws PluginException, InterruptedException {
        long began = System.nanoTime();
        while (true) {
            Set<String> left = podUids(before);
            left.retainAll(oldPods);
            TargetSet set = before.reread();
            if (left.isEmpty()
                    && set.replicaSets().stream()
                                    .filter(RestartCommand::isSteady)
                                    .count()
                            == set.replicaSetNames().size()) {
                return;
            }
            printProgress(
                    (oldPods.size() - left.size()) + " of " + oldPods.size() + " pods replaced: " + phaseReason(set));
            if (System.nanoTime() - began > Duration.ofSeconds(timeoutSeconds).toNanos()) {
                throw new PluginException("the restart is not finished after " + timeoutSeconds
                        + " s, and continues. See: " + set.kubectl("describe"));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void printProgress(String progress) {
        if (!progress.equals(lastProgress)) {
            print(progress);
            lastProgress = progress;
        }
    }

    private static boolean isSteady(RedisReplicaSet set) {
        RedisReplicaSetStatus status = set.getStatus();
        return SteadyState.holds(status)
                && status.updatingTo() == null
                && status.readyReplicas() == set.getSpec().replicas();
    }

    private static String phaseReason(TargetSet target) {
        String reason = switch (target) {
            case TargetSet.Single single -> single.resource().getStatus().phaseReason();
            case TargetSet.Sharded sharded -> sharded.resource().getStatus().phaseReason();
        };
        return reason == null || reason.isEmpty() ? "no operator has reported on the set" : reason;
    }

    private static Set<String> podUids(TargetSet target) {
        return target.children(Pod.class).stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
