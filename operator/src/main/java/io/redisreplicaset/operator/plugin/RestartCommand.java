package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.RestartRequest;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.resource.MaintenanceIntentReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `kubectl rrs restart SET`: requests a rolling restart and waits for it.
@Command(name = "restart", description = "Replaces the pods one at a time, the master last, which loses no write.")
final class RestartCommand extends PluginCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    @Option(names = "--no-wait", description = "Returns as soon as the restart is requested.")
    private boolean returnsAtOnce;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "How long to wait. Default: ${DEFAULT-VALUE}")
    private int timeoutSeconds = 1_800;

    @Override
    void checkOptions() throws PluginException {
        if (timeoutSeconds < 1) {
            throw new PluginException("--timeout: expected 1 or more, got " + timeoutSeconds);
        }
    }

    @Override
    int run(NamedSet named) throws PluginException, InterruptedException {
        Optional<String> obstacle = obstacle(named.read());
        if (obstacle.isPresent()) {
            throw new PluginException(named.name() + " cannot be restarted: " + obstacle.get());
        }
        Set<String> oldPods = podUids(named);
        Map<String, @Nullable String> annotations = new HashMap<>();
        annotations.put(RestartRequest.ANNOTATION, Instant.now().toString());
        // Remove any earlier approval to replace the master pod, so that it does not count for this restart. An
        // approval is tied to a pod revision, and a restart keeps the same revision.
        annotations.put(MaintenanceIntentReader.APPROVE_MASTER_UPDATE, null);
        named.annotate(annotations);
        print("Requested a rolling restart of " + named.name());
        if (!returnsAtOnce) {
            await(named, oldPods);
            print(named.name() + " is restarted");
        }
        return 0;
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

    private void await(NamedSet named, Set<String> oldPods) throws PluginException, InterruptedException {
        long began = System.nanoTime();
        String printed = "";
        while (true) {
            Set<String> left = podUids(named);
            left.retainAll(oldPods);
            RedisReplicaSet set = named.read();
            RedisReplicaSetStatus status = set.getStatus();
            if (left.isEmpty()
                    && SteadyState.holds(status)
                    && status.updatingTo() == null
                    && status.readyReplicas() == set.getSpec().replicas()) {
                return;
            }
            String progress = (oldPods.size() - left.size()) + " of " + oldPods.size() + " pods replaced: "
                    + Objects.toString(status.phaseReason(), "no operator has reported on the set");
            if (!progress.equals(printed)) {
                print(progress);
                printed = progress;
            }
            if (System.nanoTime() - began > Duration.ofSeconds(timeoutSeconds).toNanos()) {
                throw new PluginException("the restart is not finished after " + timeoutSeconds
                        + " s, and continues. See: kubectl -n " + named.namespace() + " describe rrs " + named.name());
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static Set<String> podUids(NamedSet named) {
        return named.labelled(Pod.class, Labels.selector(named.name())).stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toCollection(HashSet::new));
    }
}
