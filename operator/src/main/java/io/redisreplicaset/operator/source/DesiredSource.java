package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.SourceSpec;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The user's settings for importing data from an external Redis server: `spec.source` and three annotations.
///
/// @param cutover the value of [#CUTOVER], which requests moving writes to this replica set
/// @param replaceData the value of [#REPLACE_DATA], which allows overwriting existing data
/// @param isRestoringInPlace whether the set has the annotation [#IN_PLACE_RESTORE]
public record DesiredSource(
        Optional<Source> source, Optional<String> cutover, Optional<String> replaceData, boolean isRestoringInPlace) {
    /// The annotation with which `kubectl rrs restore --in-place` marks its own import. It approves nothing.
    public static final String IN_PLACE_RESTORE = "kubectl-rrs/in-place-restore";

    /// The annotation that ends an import by moving writes from the external Redis server to this replica set. Its
    /// value is the mode: [#SAFE], [#UNFENCED], or [#FORCE] followed by `status.source.dataName`.
    public static final String CUTOVER = RedisReplicaSet.GROUP + "/cutover";

    /// The annotation that lets an import from an external Redis server overwrite existing data. Its value must
    /// equal `status.source.dataName`, an unpredictable one-time ID. A copied manifest therefore cannot approve
    /// overwriting other data.
    public static final String REPLACE_DATA = RedisReplicaSet.GROUP + "/replace-data";

    /// The lossless way to end an import: writes on the external Redis server are paused, and then blocked permanently.
    public static final String SAFE = "safe";

    /// Ends an import without blocking writes on the external Redis server, so the user must stop all writers
    /// first. The replica set catches up and then becomes writable.
    public static final String UNFENCED = "unfenced";

    /// Ends an import immediately: the replica set becomes writable without catching up with the external Redis server.
    public static final String FORCE = "force:";

    public DesiredSource(Optional<Source> source, Optional<String> cutover, Optional<String> replaceData) {
        this(source, cutover, replaceData, false);
    }

    public record Source(String address, SourceAccess access) {}

    /// Whether a master with this token has the current address and credentials of `spec.source`.
    boolean hasToken(String token) {
        return source.filter(known -> known.access() instanceof SourceAccess.Known access
                        && access.token().equals(token))
                .isPresent();
    }

    /// Whether the user has forced a cut-over with the data of that name.
    boolean forces(String dataName) {
        return cutover.equals(Optional.of(FORCE + dataName));
    }

    /// Reads the import settings from `spec.source` and the annotations.
    ///
    /// @param access reads the external Redis server's credentials from its Secrets
    public static DesiredSource of(
            @Nullable SourceSpec spec, Map<String, String> annotations, Function<SourceSpec, SourceAccess> access) {
        return new DesiredSource(
                Optional.ofNullable(spec).map(source -> new Source(source.address(), access.apply(source))),
                Optional.ofNullable(annotations.get(CUTOVER)).map(String::strip),
                Optional.ofNullable(annotations.get(REPLACE_DATA)).map(String::strip),
                annotations.containsKey(IN_PLACE_RESTORE));
    }
}
