package io.redisreplicaset.operator.reconcile.annotation;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.resource.SwitchoverCommand;
import io.redisreplicaset.operator.telemetry.SetReference;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.plan.RequestedSwitchover;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Handles one-shot command annotations. Each is removed when it completes or fails, with an Event for the outcome;
/// otherwise it would run again after the next failover.
///
/// One instance per replica set, called by its reconcile thread.
public final class AnnotationCommands {
    private static final int UNPROCESSABLE = 422;

    private final OperatorEnvironment env;
    private final Map<String, Obstacle> refusedRemovals = new TreeMap<>();
    private volatile SwitchoverCommand switchover = SwitchoverCommand.NONE;

    public AnnotationCommands(OperatorEnvironment env) {
        this.env = env;
    }

    /// Reads the annotation that requests a switchover. Call this before the failover logic acts on the annotation.
    ///
    /// @param now monotonic time
    public void observe(RedisReplicaSet set, Instant now) {
        switchover = switchover.seen(Annotations.get(set, IntentReader.SWITCHOVER_TO), now);
    }

    /// Called for each Event from the failover logic, to notice when a requested switchover has failed.
    public void onEvent(Reason reason) {
        if (reason == Reason.SWITCHOVER_FAILED) {
            switchover = switchover.failed();
        }
    }

    /// Removes invalid switchover and allow-data-loss annotations, and emits an Event for each. They would have no
    /// effect anyway. Thread-safe.
    ///
    /// @return an obstacle for each removal that the API server rejected
    public List<Obstacle> removeInvalid(RedisReplicaSet set) {
        List<Obstacle> refusals = new ArrayList<>();
        for (Problem problem : IntentReader.problems(set)) {
            boolean isSwitchover = problem.field().contains(IntentReader.SWITCHOVER_TO);
            env.emit(set, isSwitchover ? Reason.SWITCHOVER_FAILED : Reason.SPEC_REJECTED, problem.sentence());
            tryToRemove(set, isSwitchover ? IntentReader.SWITCHOVER_TO : IntentReader.ALLOW_DATA_LOSS)
                    .ifPresent(refusals::add);
        }
        return refusals;
    }

    /// Removes one-shot request annotations, such as a switchover request, once they have finished.
    ///
    /// @param set the resource with the annotations that the failover logic acted on
    /// @param status the status after the failover logic ran
    /// @param now monotonic time
    public void removeFinished(
            RedisReplicaSet set, RedisReplicaSetStatus status, Optional<ClusterView> view, Instant now) {
        switch (switchover.judge(status, now)) {
            case SwitchoverCommand.Verdict.Open _ -> {}
            case SwitchoverCommand.Verdict.Done _ -> remove(set, IntentReader.SWITCHOVER_TO);
            case SwitchoverCommand.Verdict.FailureReported _ -> remove(set, IntentReader.SWITCHOVER_TO);
            case SwitchoverCommand.Verdict.TimedOut late -> {
                String why = late.message(view.flatMap(known -> RequestedSwitchover.obstacle(known, late.target())));
                env.events().emit(SetReference.of(set), Reason.SWITCHOVER_FAILED, why, switchover.target());
                switchover = switchover.failed();
                remove(set, IntentReader.SWITCHOVER_TO);
            }
        }
        if (status.master() != null) {
            remove(set, RedisReplicaSet.RESTORING);
        }
        // On a healthy set, an approval would stay and apply to a loss that the user has not seen.
        boolean allowanceIsOver =
                Annotations.get(set, IntentReader.ALLOW_DATA_LOSS).isPresent()
                        && status.failover() == null
                        && (status.masterEpoch() > allowedEpoch(set) || SteadyState.holds(status));
        if (allowanceIsOver) {
            remove(set, IntentReader.ALLOW_DATA_LOSS);
        }
    }

    private static long allowedEpoch(RedisReplicaSet set) {
        return IntentReader.intent(set, "").allowDataLoss().orElse(Long.MAX_VALUE);
    }

    /// Removes a request annotation, unless the user has changed its value to make a new request. If the API server
    /// rejects the removal, the reconcile continues.
    public void remove(RedisReplicaSet set, String annotation) {
        tryToRemove(set, annotation).ifPresent(why -> refusedRemovals.put(annotation, why));
    }

    /// Returns and clears the API server errors that [#remove] has collected since the last call.
    public List<Obstacle> takeRefusals() {
        List<Obstacle> refusals = List.copyOf(refusedRemovals.values());
        refusedRemovals.clear();
        return refusals;
    }

    /// Removes an annotation, provided that its value has not changed since the set was read.
    ///
    /// @return the error message if the API server rejects the removal
    private Optional<Obstacle> tryToRemove(RedisReplicaSet set, String annotation) {
        Optional<String> value = Annotations.get(set, annotation);
        if (value.isEmpty()) {
            return Optional.empty();
        }
        String path = "/metadata/annotations/" + annotation.replace("~", "~0").replace("/", "~1");
        String patch = env.client()
                .getKubernetesSerialization()
                .asJson(List.of(
                        Map.of("op", "test", "path", path, "value", value.get()),
                        Map.of("op", "remove", "path", path)));
        try {
            env.client().resource(set).patch(PatchContext.of(PatchType.JSON), patch);
            env.metrics().wrote("annotation");
            return Optional.empty();
        } catch (KubernetesClientException refused) {
            // An admission policy denial and a failed JSON Patch test both return 422, so check the message.
            boolean isAnother = refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                    || (refused.getCode() == UNPROCESSABLE
                            && !ApiErrors.messageOf(refused).contains(" denied "));
            if (isAnother) {
                return Optional.empty();
            }
            if (!ApiErrors.isLasting(refused)) {
                throw refused;
            }
            return Optional.of(
                    Obstacle.of("Annotation " + annotation + " cannot be removed: " + ApiErrors.messageOf(refused)));
        }
    }
}
