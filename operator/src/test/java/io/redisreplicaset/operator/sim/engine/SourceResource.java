package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.source.SourceMemory;
import io.redisreplicaset.operator.source.SourceSpecs;
import io.redisreplicaset.operator.topology.model.WriteFence;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The parts of a set's resource that concern its source: `spec.source`, the annotations and the status.
final class SourceResource {
    private final Trace trace;
    private final String name;
    private final Map<String, String> annotations = new HashMap<>();
    private Optional<SimCluster> source = Optional.empty();
    private Optional<DesiredSource.Source> spec = Optional.empty();
    private RedisReplicaSetStatus status = RedisReplicaSetStatus.empty();
    private boolean mayDiverge;
    private boolean isFailingBack;
    private Optional<String> refusedName = Optional.empty();

    SourceResource(Trace trace, String name) {
        this.trace = trace;
        this.name = name;
    }

    DesiredSource desired() {
        return new DesiredSource(
                spec,
                Optional.ofNullable(annotations.get(DesiredSource.CUTOVER)),
                Optional.ofNullable(annotations.get(DesiredSource.REPLACE_DATA)));
    }

    boolean names(SimCluster other) {
        return source.equals(Optional.of(other));
    }

    void name(SimCluster other) {
        trace.add(name, "spec.source", other.name());
        InetSocketAddress address = other.service();
        SourceSpec named = SourceSpecs.plain(address.getAddress().getHostAddress(), address.getPort());
        source = Optional.of(other);
        spec = Optional.of(
                new DesiredSource.Source(named.address(), SourceAccess.of(named, (_, _) -> Optional.empty())));
    }

    /// Records that the user is about to name a source that may lack this set's writes.
    void expectDivergence() {
        mayDiverge = true;
    }

    void requestCutover() {
        annotate(DesiredSource.CUTOVER, DesiredSource.SAFE);
    }

    void approveReplacement() {
        refusedName = Optional.empty();
        annotate(DesiredSource.REPLACE_DATA, dataName().orElseThrow());
    }

    private Optional<String> dataName() {
        return Optional.ofNullable(status.source()).map(SourceStatus::dataName);
    }

    /// Whether the operator has refused the last approval, and the status shows that the data has another name.
    boolean wasApprovalOutdated() {
        return refusedName.isPresent() && !refusedName.equals(dataName());
    }

    /// Removes an annotation that the operator has refused.
    void refuse(String annotation) {
        if (annotation.equals(DesiredSource.REPLACE_DATA)) {
            refusedName = Optional.ofNullable(annotations.get(annotation));
        }
        annotations.remove(annotation);
    }

    private void annotate(String annotation, String value) {
        trace.add(name, "annotation", annotation + "=" + value);
        annotations.put(annotation, value);
    }

    /// @return whether the resource had the annotation
    boolean remove(String annotation) {
        return annotations.remove(annotation) != null;
    }

    void replaced() {
        mayDiverge = false;
    }

    boolean hasRequest() {
        return !annotations.isEmpty();
    }

    RedisReplicaSetStatus status() {
        return status;
    }

    WriteFence writeFence() {
        return SourceMemory.of(status).writeFence(annotations.containsKey(DesiredSource.CUTOVER));
    }

    Optional<SourceState> state() {
        return Optional.ofNullable(status.source()).map(SourceStatus::state);
    }

    boolean is(SourceState state) {
        return state().equals(Optional.of(state));
    }

    /// Stores a status. No fault of the simulation loses a write, so no set may diverge unless it is to be replaced.
    void store(RedisReplicaSetStatus next, String message) {
        Optional<SourceState> before = state();
        status = next;
        state().filter(_ -> !state().equals(before))
                .ifPresent(state -> trace.add(name, "source " + state.word(), message));
        isFailingBack = is(SourceState.YIELDED) || (isFailingBack && !is(SourceState.FOLLOWING));
        if (is(SourceState.DIVERGED) && !mayDiverge) {
            throw new AssertionError(name + " is Diverged after lossless events"
                    + (isFailingBack ? ", in a failback: " : ": ") + message);
        }
    }
}
