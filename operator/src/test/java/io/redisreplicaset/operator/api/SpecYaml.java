package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.UncheckedIOException;
import org.jspecify.annotations.NullMarked;

/// Builds RedisReplicaSet objects for tests from YAML.
@NullMarked
public final class SpecYaml {
    private static final ObjectMapper YAML = new YAMLMapper();

    private SpecYaml() {}

    /// Returns a set as the API server would store it, in the namespace `shop`.
    public static RedisReplicaSet set(String name, String spec) {
        RedisReplicaSet set = new RedisReplicaSet();
        set.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withNamespace("shop")
                .withUid("2f6c0f3e-5f0e-4a54-9d7b-4c9a33a3d0a1")
                .withGeneration(1L)
                .build());
        set.setSpec(spec(spec));
        return set;
    }

    /// Returns a sharded set as the API server would store it, in the namespace `shop`.
    public static RedisShardedSet shardedSet(String name, String spec) {
        RedisShardedSet set = new RedisShardedSet();
        set.setMetadata(set(name, "{}").getMetadata().edit().withUid("sharded").build());
        set.setSpec(YAML.convertValue(tree(spec), RedisShardedSetSpec.class));
        return set;
    }

    public static RedisReplicaSetSpec spec(String yaml) {
        RedisReplicaSetSpec spec = SpecReader.read(tree(yaml), SpecReader.UnknownField.REFUSE);
        if (!spec.unreadable().isEmpty()) {
            throw new IllegalArgumentException(spec.unreadable().toString());
        }
        return spec;
    }

    public static JsonNode tree(String yaml) {
        try {
            return YAML.readTree(yaml);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
