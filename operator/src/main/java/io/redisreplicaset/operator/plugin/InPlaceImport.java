package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.source.CutoverMode;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceOrigin;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Replaces a replica set's data through the operator's import and cut-over from a temporary set. Each step follows
/// from the status, so a run continues wherever another has stopped.
final class InPlaceImport {
    /// A cut-over gives up if it takes more than a second, as on a busy Kubernetes node.
    private static final int MAX_CUTOVERS = 3;

    /// How long the set may refuse writes while it cannot reach the temporary set.
    private static final Duration UNLINKED_LIMIT = Duration.ofSeconds(90);

    private final TargetSet.Single live;
    private final RestoredSet restored;
    private final String address;
    private int cutovers;
    private long lastLinkedNanos = System.nanoTime();

    InPlaceImport(TargetSet.Single live, RestoredSet restored) {
        this.live = live;
        this.restored = restored;
        address = address(restored.set().named());
    }

    private static SourceSpec source(NamedSet set, boolean hasTls) {
        return new SourceSpec(
                Names.masterService(set.name()) + "." + set.namespace() + ".svc",
                NodePorts.REDIS,
                null,
                new AuthSpec.SecretRef(Names.generatedSecret(set.name()), NodeSecret.PASSWORD_KEY),
                hasTls ? new SourceSpec.Tls(Names.connectionSecret(set.name()), null, null) : null);
    }

    static String address(NamedSet set) {
        return source(set, false).address();
    }

    static boolean hasOrigin(TargetSet set, OriginKind kind, String address) {
        return SourceOrigin.address(Optional.ofNullable(set.status().origin()), kind)
                .filter(from -> SourceOrigin.isSame(from, address))
                .isPresent();
    }

    @FunctionalInterface
    interface Precondition {
        void check(TargetSet now) throws PluginException;
    }

    /// Sets `spec.source`. The API server rejects the patch if the set has changed since the precondition held.
    void start(InPlaceRecord record, Precondition precondition, RestoreProgress progress)
            throws PluginException, InterruptedException {
        progress.await(() -> {
            TargetSet.Single now = live.reread();
            // A patch whose response was lost may have been applied.
            if (InPlaceRecord.of(now).equals(Optional.of(record)) && hasOwnSource(now)) {
                return Optional.empty();
            }
            precondition.check(now);
            ObjectNode patch = patchOf(now);
            patch.withObject("/metadata/annotations").put(InPlaceRecord.ANNOTATION, record.json());
            patch.withObject("/spec")
                    .putPOJO(
                            "source",
                            source(
                                    restored.set().named(),
                                    restored.set().subject().nodeSpec().tls() != null));
            now.merge(patch);
            return Optional.empty();
        });
    }

    /// A patch of exactly this version of the set, which drops the requests that concern its present source.
    private static ObjectNode patchOf(TargetSet.Single now) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata")
                .put("resourceVersion", now.resource().getMetadata().getResourceVersion());
        patch.withObject("/metadata/annotations").putNull(DesiredSource.CUTOVER).putNull(DesiredSource.REPLACE_DATA);
        return patch;
    }

    private boolean hasOwnSource(TargetSet set) {
        return ImportingSet.of(set).wantedSource().equals(Optional.of(address));
    }

    private static boolean isObserved(TargetSet.Single set) {
        return set.resource().getStatus().observedGeneration()
                >= set.resource().getMetadata().getGeneration();
    }

    /// Returns once the set accepts writes on top of the restored data.
    void finish(RestoreProgress progress) throws PluginException, InterruptedException {
        lastLinkedNanos = System.nanoTime();
        progress.await(this::step);
    }

    /// Undoes [#start] if nothing was imported, and returns whether the set accepts writes on its own data again.
    boolean withdraw(InPlaceRecord record, RestoreProgress progress) throws PluginException, InterruptedException {
        progress.await(() -> {
            TargetSet.Single now = live.reread();
            if (!record.isUntouched(now) || !InPlaceRecord.of(now).equals(Optional.of(record))) {
                return Optional.empty();
            }
            ImportingSet set = ImportingSet.of(now);
            if (hasOwnSource(now)) {
                ObjectNode patch = patchOf(now);
                patch.withObject("/spec").putNull("source");
                now.merge(patch);
            } else if (set.wantedSource().isPresent() || set.isIn(SourceState.DETACHED, SourceState.YIELDED)) {
                return Optional.empty();
            } else if (isObserved(now) && !InPlaceRecord.isReadOnly(now)) {
                ObjectNode patch = patchOf(now);
                patch.withObject("/metadata/annotations").putNull(InPlaceRecord.ANNOTATION);
                now.merge(patch);
                return Optional.empty();
            }
            return Optional.of(live.name() + ": Removing spec.source, because nothing was imported");
        });
        TargetSet.Single now = live.reread();
        return InPlaceRecord.of(now).isEmpty()
                && record.isUntouched(now)
                && ImportingSet.of(now).source() == null;
    }

    private Optional<String> step() throws PluginException {
        TargetSet.Single now = live.reread();
        ImportingSet set = ImportingSet.of(now);
        if (!hasOwnSource(now)) {
            throw new PluginException("spec.source of " + live.name() + " was changed during the restore. If a GitOps"
                    + " tool manages the set, suspend it");
        }
        SourceStatus source = set.source();
        if (!set.isIn(SourceState.CONNECTING, SourceState.FAILING, SourceState.YIELDED)) {
            lastLinkedNanos = System.nanoTime();
        } else if (System.nanoTime() - lastLinkedNanos > UNLINKED_LIMIT.toNanos()) {
            throw new PluginException(live.name() + " has had no link to the temporary set for "
                    + UNLINKED_LIMIT.toSeconds() + " s. " + set.sourceMessage());
        }
        if (source == null || !isObserved(now)) {
            return Optional.of(live.name() + ": Waiting for the operator");
        }
        if (set.isIn(SourceState.CUT_OVER) && hasOrigin(now, OriginKind.CUT_OVER, address)) {
            String warning = set.origin().orElseThrow().warning();
            if (!warning.isEmpty()) {
                throw new PluginException("another request has cut " + live.name() + " over. " + warning);
            }
            restored.verify();
            return Optional.empty();
        }
        restored.verify();
        String dataName = source.dataName();
        if (set.isIn(SourceState.HOLDS_DATA, SourceState.DIVERGED) && dataName != null) {
            if (!dataName.equals(now.resource().getMetadata().getAnnotations().get(DesiredSource.REPLACE_DATA))) {
                live.annotate(Map.of(DesiredSource.REPLACE_DATA, dataName));
            }
            return Optional.of(live.name() + ": Approving the replacement of its data");
        }
        if (set.isIn(SourceState.FOLLOWING, SourceState.SOURCE_CLOSED)
                && hasOrigin(now, OriginKind.IMPORT, address)
                && !set.hasCutoverRequest()
                && hasMajority(now.resource())) {
            requestCutover(now);
        }
        return Optional.of(live.name() + ": " + set.sourceMessage());
    }

    static boolean hasMajority(RedisReplicaSet set) {
        return set.getStatus().readyReplicas() > set.getSpec().replicas() / 2;
    }

    private void requestCutover(TargetSet.Single now) throws PluginException {
        if (cutovers >= MAX_CUTOVERS) {
            throw new PluginException(live.name() + " was not cut over: "
                    + live.named().lastFailure(now.resource(), Reason.CUTOVER_FAILED));
        }
        live.annotate(
                Map.of(DesiredSource.CUTOVER, new CutoverRequest(ImportingSet.of(now), CutoverMode.SAFE).annotation()));
        cutovers++;
    }
}
