package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Selects the container image of the data nodes. The first of these that is set wins:
///
/// ```
/// spec.image ──► status.image ──► the operator's default
/// ```
/// `status.image` is the running image, so a pod re-created after an operator upgrade matches the other pods. A healthy
/// replica set moves to a new default image by a normal rolling update, replicas first.
///
/// A replica set that has never started, or is in a rolling update, also takes a new default. Its current image may be
/// broken, and this lets an administrator replace it. So does a set whose `spec.image` is removed, in any phase.
public final class NodeImage {
    private static final Pattern VERSION_TAG = Pattern.compile(".*:v?(\\d{1,9})\\.(\\d{1,9})\\.\\d+(-[\\w.-]+)?(@.+)?");

    /// Release 0.5 is the first with extended data types, such as JSON.
    private static final int FIRST_MINOR_WITH_TYPES = 5;

    private NodeImage() {}

    /// Whether the tags show a move to a release without extended data types. The present tag must show a release with
    /// them, because an image's tags need not be this project's versions.
    public static boolean losesDataTypes(String present, String next) {
        return hasDataTypes(present).orElse(false) && !hasDataTypes(next).orElse(true);
    }

    private static Optional<Boolean> hasDataTypes(String image) {
        return Optional.of(VERSION_TAG.matcher(image))
                .filter(Matcher::matches)
                .map(tag ->
                        Integer.parseInt(tag.group(1)) > 0 || Integer.parseInt(tag.group(2)) >= FIRST_MINOR_WITH_TYPES);
    }

    /// Returns the image for a pod created now.
    public static String of(RedisReplicaSetSpec spec, RedisReplicaSetStatus status, String defaultImage) {
        String named = spec.image();
        String recorded = status.rootEpoch() > 0 ? status.image() : null;
        return named != null ? named : recorded != null ? recorded : defaultImage;
    }

    /// Returns the container image to write to `status.image`.
    ///
    /// @param phase the replica set's newly computed phase; the one in `status` may be outdated
    public static String next(RedisReplicaSet set, RedisReplicaSetStatus status, String defaultImage, Phase phase) {
        boolean mayChange = phase == Phase.RUNNING
                || phase == Phase.UPDATING
                || status.updatingTo() != null
                || previousSpecNamedOne(set, status);
        return set.getSpec().image() == null && mayChange ? defaultImage : of(set.getSpec(), status, defaultImage);
    }

    private static boolean previousSpecNamedOne(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return Optional.ofNullable(status.acceptedSpec())
                .filter(accepted -> accepted.generation() != set.getMetadata().getGeneration())
                .flatMap(accepted -> accepted.applyTo(set))
                .map(previous -> previous.getSpec().image())
                .isPresent();
    }
}
