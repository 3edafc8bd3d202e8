package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Optional;

/// `status.acceptedSpec`: the last valid spec. An operator that starts while the spec is invalid continues with it.
///
/// It is JSON text, so that the CRD does not repeat the spec's schema and apply its rules to the status.
@JsonIgnoreProperties(ignoreUnknown = true)
public record AcceptedSpecStatus(
        @JsonPropertyDescription("The metadata.generation of the last valid spec.") @Required
        long generation,

        @JsonPropertyDescription("The spec, as JSON.") @Required @Size(max = MAX_CHARS)
        String json) {

    /// The maximum length of the spec's JSON copy in the status. Three copies must fit into etcd's limit of 1.5 MiB
    /// per object: this one, `spec` itself, and kubectl's last-applied annotation.
    static final int MAX_CHARS = 262_144;

    /// Sorted keys give every operator process the same JSON, so an unchanged spec causes no status update.
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    /// Serializes the resource's current spec for `status.acceptedSpec`. Returns empty if it is too large to store.
    public static Optional<AcceptedSpecStatus> of(RedisReplicaSet set) {
        try {
            return Optional.of(JSON.writeValueAsString(set.getSpec()))
                    .filter(json -> json.length() <= MAX_CHARS)
                    .map(json -> new AcceptedSpecStatus(set.getMetadata().getGeneration(), json));
        } catch (JsonProcessingException failed) {
            throw new IllegalStateException("can't serialize the spec as JSON", failed);
        }
    }

    /// Returns a copy of the resource in which the spec and generation are replaced by the last valid ones. Returns
    /// empty if this operator version finds the saved spec unreadable or invalid.
    public Optional<RedisReplicaSet> applyTo(RedisReplicaSet set) {
        try {
            return Optional.of(set.withSpec(JSON.readValue(json, RedisReplicaSetSpec.class), generation))
                    .filter(earlier -> SpecRules.problems(earlier, null).isEmpty());
        } catch (JsonProcessingException unreadable) {
            return Optional.empty();
        }
    }
}
