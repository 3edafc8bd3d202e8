package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;

/// Selects the container image of the data nodes. The first of these that is set wins:
///
/// ```
/// spec.image ──► status.image ──► the operator's default
/// ```
/// `status.image` is the running image, so a pod re-created after an operator upgrade matches the other pods. A healthy
/// replica set moves to a new default image by a normal rolling update, replicas first.
///
/// A replica set also takes the default if it has never started, is in a rolling update, or cannot run its pods. Its
/// current image may be broken, and this lets an administrator replace it or remove it from the spec.
public final class NodeImage {
    private NodeImage() {}

    /// Returns the image for a pod created now.
    public static String of(RedisReplicaSetSpec spec, RedisReplicaSetStatus status, String defaultImage) {
        String named = spec.image();
        String recorded = status.rootEpoch() > 0 ? status.image() : null;
        return named != null ? named : recorded != null ? recorded : defaultImage;
    }

    /// Returns the container image to write to `status.image`.
    ///
    /// @param phase the replica set's newly computed phase; the one in `status` may be outdated
    /// @param cannotRun whether the pods with the current image keep failing
    public static String next(
            RedisReplicaSetSpec spec,
            RedisReplicaSetStatus status,
            String defaultImage,
            Phase phase,
            boolean cannotRun) {
        boolean mayChange = phase == Phase.RUNNING || phase == Phase.UPDATING || cannotRun;
        return spec.image() == null && mayChange ? defaultImage : of(spec, status, defaultImage);
    }
}
