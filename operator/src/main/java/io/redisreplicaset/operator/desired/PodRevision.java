package io.redisreplicaset.operator.desired;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.ConfigKeys;
import io.redisreplicaset.operator.api.FailoverSpec;
import io.redisreplicaset.operator.api.Isolation;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.ResourcesSpec;
import io.redisreplicaset.operator.api.ZoneSpread;
import io.redisreplicaset.operator.text.Digests;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Computes the pod revision: a hash of the spec fields that need a new pod to take effect.
///
/// It hashes the spec and the image, not the generated pod, so a release that builds pods differently restarts none.
/// For the same reason, a field added in a later release is hashed only if it differs from its default.
public final class PodRevision {
    /// The pod template version. Increment it, with a release note, to force the replacement of every pod. Version 2
    /// has the master port, and version 3 the runtime configuration Secret.
    static final int TEMPLATE = 3;

    private static final int HEX_DIGITS = 10;

    private static final JsonMapper SORTED = JsonMapper.builder()
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private PodRevision() {}

    /// Computes the hash of the spec that up-to-date pods carry. Uses the spec's final TLS mode, even if the pods
    /// are still migrating to it.
    ///
    /// @param image the container image that the pods should run
    public static String of(RedisReplicaSetSpec spec, String image) {
        return of(spec, image, TlsSetup.wantedBy(spec));
    }

    public static String of(RedisReplicaSetSpec spec, String image, TlsSetup tls) {
        return with(spec.isolation(), spec, image, tls);
    }

    /// The revision that the spec would have with this isolation.
    static String with(Isolation isolation, RedisReplicaSetSpec spec, String image, TlsSetup tls) {
        return hash(text(spec, image, tls, isolation, spec.resources()));
    }

    /// Hashes the pod settings except `spec.resources`. Pods that differ only in their resources get the same hash.
    static String apartFromResources(RedisReplicaSetSpec spec, String image, TlsSetup tls) {
        return hash(text(spec, image, tls, spec.isolation(), null));
    }

    private static String hash(String text) {
        return Digests.sha256(text).substring(0, HEX_DIGITS);
    }

    /// Builds the hash input: one line per field, sorted by name. Values are length-prefixed to avoid ambiguity.
    private static String text(
            RedisReplicaSetSpec spec,
            String image,
            TlsSetup tls,
            Isolation isolation,
            @Nullable ResourcesSpec resources) {
        Map<String, String> fields = new TreeMap<>();
        fields.put("template", String.valueOf(TEMPLATE));
        fields.put("image", image);
        fields.put("durability", spec.durability().directive());
        fields.put("detection", String.valueOf(spec.failover().detectionTimeoutMillis()));
        fields.put("isolation", isolation.directive());
        fields.put("isolationTimeout", String.valueOf(spec.isolationTimeoutMillis()));
        if (spec.busyTimeoutMillis() != FailoverSpec.DEFAULT_BUSY_TIMEOUT_MILLIS) {
            fields.put("busyTimeout", String.valueOf(spec.busyTimeoutMillis()));
        }
        if (spec.shard() != null) {
            fields.put("shard", String.valueOf(spec.shard().index()));
        }
        if (NodePorts.hasExternal(spec)) {
            fields.put("external", "true");
        }
        fields.put("persistence", String.valueOf(spec.persistence().enabled()));
        fields.put("grace", String.valueOf(spec.terminationGracePeriodSeconds()));
        ConfigKeys.readAtStart(spec.config()).forEach((key, value) -> fields.put("config/" + key, value));
        AuthSpec.SecretRef secret = spec.passwordSecret();
        put(fields, "secret", secret == null ? null : secret.name() + "/" + secret.key());
        put(
                fields,
                "tls",
                tls.hasTls() ? tls.mode().directive() + "/" + tls.clientAuth().directive() : null);
        if (resources != null) {
            resources.requests().forEach((name, amount) -> fields.put("requests/" + name, plain(amount)));
            resources.limits().forEach((name, amount) -> fields.put("limits/" + name, plain(amount)));
        }
        spec.nodeSelector().forEach((key, value) -> fields.put("nodeSelector/" + key, value));
        put(fields, "tolerations", spec.tolerations().isEmpty() ? null : json(spec.tolerations()));
        put(fields, "affinity", spec.affinity() == null ? null : json(spec.affinity()));
        List<TopologySpreadConstraint> spread = spec.topologySpreadConstraints();
        put(fields, "topologySpreadConstraints", spread.isEmpty() ? null : json(spread));
        ZoneSpread zones = spec.topology().zoneSpread();
        put(fields, "zoneSpread", zones == null ? null : json(zones));
        String overrides = spec.podTemplate() == null ? "{}" : json(spec.podTemplate());
        put(fields, "podTemplate", overrides.equals("{}") ? null : overrides);
        StringBuilder text = new StringBuilder();
        fields.forEach((name, value) -> text.append(name)
                .append(' ')
                .append(value.length())
                .append(' ')
                .append(value)
                .append('\n'));
        return text.toString();
    }

    private static void put(Map<String, String> fields, String name, @Nullable String value) {
        if (value != null) {
            fields.put(name, value);
        }
    }

    /// Normalizes a quantity, so that 1Gi and 1024Mi hash equally.
    private static String plain(Quantity amount) {
        return amount.getNumericalAmount().stripTrailingZeros().toPlainString();
    }

    private static String json(Object value) {
        try {
            return SORTED.writeValueAsString(SORTED.treeToValue(SORTED.valueToTree(value), Object.class));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize a spec field as JSON", e);
        }
    }
}
