package io.redisreplicaset.operator.cluster;

import java.util.Map;
import java.util.Optional;

/// What [UserModel] expects of one set.
///
/// @param specSource the set that `spec.source` names. The user leaves it there after a cut-over
record ExpectedSet(
        Map<String, String> keys,
        Role role,
        Origin origin,
        Optional<String> specSource,
        boolean hasVolumes,
        int replicas,
        boolean isHibernated) {
    sealed interface Role {}

    record Primary() implements Role {}

    record Standby(String source) implements Role {}

    /// @param mayFailBack whether the successor still is the primary that took over
    record Yielded(String successor, boolean mayFailBack) implements Role {}

    /// What `status.origin` must say.
    sealed interface Origin {}

    record Unspecified() implements Origin {}

    /// @param mayBeContinued whether a later set of the same name may have continued the point's archive
    record Restored(int point, boolean mayBeContinued) implements Origin {}

    /// @param cutOver counts the cut-overs of all sets
    record TakenOver(String source, int cutOver) implements Origin {}

    static ExpectedSet primary(Map<String, String> keys, Origin origin, boolean hasVolumes) {
        return new ExpectedSet(keys, new Primary(), origin, Optional.empty(), hasVolumes, 1, false);
    }

    boolean takesWrites() {
        return role instanceof Primary && !isHibernated;
    }

    ExpectedSet withKeys(Map<String, String> other) {
        return new ExpectedSet(Map.copyOf(other), role, origin, specSource, hasVolumes, replicas, isHibernated);
    }

    ExpectedSet as(Role otherRole, Origin otherOrigin) {
        return new ExpectedSet(keys, otherRole, otherOrigin, specSource, hasVolumes, replicas, isHibernated);
    }

    ExpectedSet following(String source) {
        return new ExpectedSet(
                keys, new Standby(source), new Unspecified(), Optional.of(source), hasVolumes, replicas, isHibernated);
    }

    ExpectedSet withReplicas(int count) {
        return new ExpectedSet(keys, role, origin, specSource, hasVolumes, count, isHibernated);
    }

    ExpectedSet withVolumes() {
        return new ExpectedSet(keys, role, origin, specSource, true, replicas, isHibernated);
    }

    ExpectedSet withHibernated(boolean hibernated) {
        return new ExpectedSet(keys, role, origin, specSource, hasVolumes, replicas, hibernated);
    }
}
