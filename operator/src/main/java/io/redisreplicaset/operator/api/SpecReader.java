package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.util.List;

/// Deserializes a spec as the API server would: applies defaults and rejects values of the wrong type.
///
/// An unparsable spec (for example from a newer release, after a rollback) must not throw: that would fail the whole
/// list request and stop reconciliation of every replica set. It is returned as the defaults with the error in
/// `unreadable`, and [SpecRules] rejects it. Only `paused` is preserved, so that pausing always works.
final class SpecReader extends JsonDeserializer<RedisReplicaSetSpec> {
    /// The defaults of the CRD schema. A test checks that they match.
    static final String DEFAULTS = """
            {
              "replicas": 3,
              "durability": "Async",
              "topology": {"type": "Star"},
              "failover": {"enabled": true, "detectionTimeoutMillis": 2000},
              "persistence": {"enabled": false, "reclaimPolicy": "Retain"},
              "terminationGracePeriodSeconds": 30,
              "hibernated": false,
              "update": {"master": "Automatic", "stabilizationSeconds": 1},
              "services": {"type": "ClusterIP"},
              "networkPolicy": {"enabled": false},
              "podDisruptionBudget": {"enabled": true, "maxUnavailable": 1},
              "nodeFailure": {"replacePodAfterSeconds": 60, "replaceVolumeAfterSeconds": 600, "rebalance": true},
              "paused": false
            }
            """;

    /// How to handle a field that this release does not know.
    enum UnknownField {
        /// Drop unknown fields. Used for objects from the API server, which may have fields of a newer release.
        IGNORE,
        /// Reject unknown fields. Used for manifest files, where an unknown field is probably a typo.
        REFUSE
    }

    private static final JsonMapper TOLERANT = mapper(false);
    private static final JsonMapper STRICT = mapper(true);

    /// Must be declared after the mappers, because its initializer uses them.
    static final RedisReplicaSetSpec DEFAULT_SPEC = read(TOLERANT.createObjectNode(), UnknownField.REFUSE);

    @Override
    public RedisReplicaSetSpec deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonNode written = parser.readValueAsTree();
        boolean isStrict = context.getAttribute(UnknownField.class) == UnknownField.REFUSE;
        return read(written, isStrict ? UnknownField.REFUSE : UnknownField.IGNORE);
    }

    @Override
    public RedisReplicaSetSpec getNullValue(DeserializationContext context) {
        return DEFAULT_SPEC;
    }

    static RedisReplicaSetSpec read(JsonNode written, UnknownField unknownField) {
        if (!(written instanceof ObjectNode fields)) {
            return unreadable(new Problem("spec", "a map", written.toString()), false);
        }
        JsonMapper mapper = switch (unknownField) {
            case IGNORE -> TOLERANT;
            case REFUSE -> STRICT;
        };
        try {
            ObjectNode complete = (ObjectNode) TOLERANT.readTree(DEFAULTS);
            overlay(complete, fields);
            if (complete.get("config") instanceof ObjectNode config) {
                ConfigValues.convert(config);
            }
            return mapper.treeToValue(complete, RedisReplicaSetSpec.class);
        } catch (JsonProcessingException e) {
            return unreadable(
                    JacksonProblem.of("spec", e, written), fields.path("paused").booleanValue());
        }
    }

    /// Reads the spec of a sharded set in a manifest file. Errors in its template are left in `unreadable`.
    static RedisShardedSetSpec readSharded(JsonNode written) throws ManifestException {
        if (!written.isObject()) {
            throw new ManifestException("spec", "a map", JacksonProblem.shown(written));
        }
        try {
            return STRICT.rebuild()
                    .removeMixIn(RedisReplicaSetSpec.class)
                    .addMixIn(RedisShardedSetSpec.class, RefusesUnknownFields.class)
                    .build()
                    .reader()
                    .withAttribute(UnknownField.class, UnknownField.REFUSE)
                    .treeToValue(written, RedisShardedSetSpec.class);
        } catch (JsonProcessingException e) {
            Problem problem = JacksonProblem.of("spec", e, written);
            throw new ManifestException(problem.field(), problem.wanted(), problem.got());
        }
    }

    /// Recursively merges the user's fields (`written`) over the defaults (`base`). A null field keeps its default,
    /// as the API server does for fields that are not `nullable`.
    private static void overlay(ObjectNode base, ObjectNode written) {
        for (var field : written.properties()) {
            JsonNode value = field.getValue();
            if (value.isNull()) {
                continue;
            }
            if (value instanceof ObjectNode inner) {
                ObjectNode below = base.get(field.getKey()) instanceof ObjectNode present ? present : base.objectNode();
                overlay(below, inner);
                base.set(field.getKey(), below);
            } else {
                base.set(field.getKey(), value);
            }
        }
    }

    private static RedisReplicaSetSpec unreadable(Problem problem, boolean paused) {
        RedisReplicaSetSpec d = DEFAULT_SPEC;
        return new RedisReplicaSetSpec(
                d.replicas(),
                d.image(),
                d.imagePullPolicy(),
                d.durability(),
                d.topology(),
                d.failover(),
                d.persistence(),
                d.config(),
                d.auth(),
                d.tls(),
                d.source(),
                d.resources(),
                d.nodeSelector(),
                d.tolerations(),
                d.affinity(),
                d.podLabels(),
                d.podAnnotations(),
                d.terminationGracePeriodSeconds(),
                paused,
                d.hibernated(),
                d.backup(),
                d.bootstrap(),
                d.update(),
                d.services(),
                d.networkPolicy(),
                d.podDisruptionBudget(),
                d.podTemplate(),
                d.nodeFailure(),
                d.topologySpreadConstraints(),
                d.inheritedMetadata(),
                d.pvcMetadata(),
                List.of(problem));
    }

    private static JsonMapper mapper(boolean refusesUnknownFields) {
        return JsonMapper.builder()
                .addMixIn(RedisReplicaSetSpec.class, ReadByItsComponents.class)
                .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, refusesUnknownFields)
                // Like the API server, do not coerce 3.7 to 3, "3" to 3, or 3 to "3".
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .withCoercionConfig(
                        LogicalType.Textual,
                        textual -> textual.setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Float, CoercionAction.Fail))
                .build();
    }

    /// Mix-in that disables the spec's `@JsonDeserialize`, which would recurse into this class.
    @JsonDeserialize(using = JsonDeserializer.None.class)
    private interface ReadByItsComponents {}

    /// Mix-in that overrides the `ignoreUnknown` of a sharded set's spec.
    @JsonIgnoreProperties
    private interface RefusesUnknownFields {}
}
