package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the fields that a manifest names without a value, such as `archive:`. YAML reads them as null, and Kubernetes
/// as absent, so the feature that the user meant to turn on stays off. Pure.
public final class EmptyFields {
    /// The paths under `spec` of the blocks that turn a feature on, even as `{}`.
    static final Set<String> SWITCHES = Set.of(
            "tls",
            "external",
            "source.tls",
            "services.allNodes",
            "backup.archive",
            "backup.archive.spoolVolume",
            "backup.restoreTest");

    /// The paths of the blocks that turn a feature on, or choose the data, with their fields.
    static final Set<String> BLOCKS = Set.of(
            "auth.secretRef",
            "backup",
            "backup.encryption",
            "bootstrap",
            "bootstrap.decryption",
            "bootstrap.fromArchive.until",
            "persistence.autoGrow",
            "source",
            "source.secretRef",
            "verification");

    /// The only trace of a null on Kubernetes: a client-side apply leaves it out of the request, even for a `nullable`
    /// field. A server-side apply is refused, unless the field is `nullable`.
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private static final JsonMapper JSON = new JsonMapper();

    private final List<String> warnings = new ArrayList<>();

    private EmptyFields() {}

    /// Returns a warning for each empty field in the manifest of the last `kubectl apply` that is still absent.
    public static List<String> warnings(BackupSubject set) {
        JsonNode applied = Optional.ofNullable(set.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(LAST_APPLIED))
                .map(EmptyFields::spec)
                .orElse(MissingNode.getInstance());
        return warnings(applied, MissingNode.getInstance()).isEmpty() ? List.of() : warnings(applied, liveSpec(set));
    }

    private static JsonNode liveSpec(BackupSubject set) {
        return switch (set) {
            case RedisReplicaSet single -> JSON.valueToTree(single.getSpec());
            case RedisShardedSet sharded -> JSON.valueToTree(sharded.getSpec());
        };
    }

    /// Returns a warning for each empty field in the spec of either kind of set.
    ///
    /// @param live the spec in effect, which may have got the field in another way
    static List<String> warnings(JsonNode written, JsonNode live) {
        EmptyFields found = new EmptyFields();
        found.visit("spec", written, live);
        return List.copyOf(found.warnings);
    }

    private static JsonNode spec(String manifest) {
        try {
            return JSON.readTree(manifest).path("spec");
        } catch (JsonProcessingException _) {
            return MissingNode.getInstance();
        }
    }

    private void visit(String field, JsonNode written, JsonNode live) {
        if (written.isNull() && live.isMissingNode()) {
            advice(field.replaceFirst("^spec\\.(template\\.)?", ""))
                    .ifPresent(advice -> warnings.add(
                            field + " is empty (null), so it has no effect. " + advice + ", or remove the line"));
        }
        written.properties()
                .forEach(inner -> visit(field + "." + inner.getKey(), inner.getValue(), live.path(inner.getKey())));
    }

    private static Optional<String> advice(String path) {
        String name = path.substring(path.lastIndexOf('.') + 1);
        if (SWITCHES.contains(path)) {
            return Optional.of("Write '" + name + ": {}' to turn it on");
        }
        if (BLOCKS.contains(path)) {
            return Optional.of("Indent its fields under it");
        }
        return path.equals("config." + name)
                ? Optional.of("Write '" + name + ": \"\"' for an empty value")
                : Optional.empty();
    }
}
