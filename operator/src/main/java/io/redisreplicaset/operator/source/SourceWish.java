package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.SourceSpec;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// What the resource asks for.
///
/// @param cutover the value of [#CUTOVER]
/// @param replaceData the value of [#REPLACE_DATA]
public record SourceWish(Optional<Source> source, Optional<String> cutover, Optional<String> replaceData) {
    /// [#SAFE], [#UNFENCED], or [#FORCE] and the name of the data.
    public static final String CUTOVER = RedisReplicaSet.GROUP + "/cutover";

    /// The name of the data that a copy of the source may replace. Nobody knows it beforehand, and it is good once: so
    /// no manifest can carry the permission to a set that it was not meant for.
    public static final String REPLACE_DATA = RedisReplicaSet.GROUP + "/replace-data";

    /// The source's writes are held, and then refused for good.
    public static final String SAFE = "safe";

    /// A person has stopped the writers: the set catches up, and the source is told nothing.
    public static final String UNFENCED = "unfenced";

    /// The set opens with what it has.
    public static final String FORCE = "force:";

    public record Source(String address, SourceAccess access) {}

    /// @param access how the runtime comes by the Secrets of a source
    public static SourceWish of(
            RedisReplicaSetSpec spec, Map<String, String> annotations, Function<SourceSpec, SourceAccess> access) {
        return new SourceWish(
                Optional.ofNullable(spec.source()).map(source -> new Source(source.address(), access.apply(source))),
                Optional.ofNullable(annotations.get(CUTOVER)).map(String::strip),
                Optional.ofNullable(annotations.get(REPLACE_DATA)).map(String::strip));
    }
}
