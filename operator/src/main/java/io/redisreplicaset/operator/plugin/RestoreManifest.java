package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Writes the manifest of a new set that restores an archive, and is sized and configured like the archived set.
final class RestoreManifest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String SUFFIX = "-restored";

    /// The fields that would stop the new set, give it other data, or take addresses of the original.
    private static final List<String> NOT_COPIED =
            List.of("source", "backup", "bootstrap", "paused", "hibernated", "shard", "services");

    private RestoreManifest() {}

    /// @param until the value of that field, and any further lines
    static List<String> lines(BackupSubject set, BackupStore store, String path, List<String> until) {
        ObjectMeta original = set.getMetadata();
        List<String> lines = new ArrayList<>(List.of(
                "apiVersion: " + RedisReplicaSet.GROUP + "/" + RedisReplicaSet.VERSION,
                "kind: " + HasMetadata.getKind(set.getClass()),
                "metadata: {name: " + name(original.getName()) + ", namespace: " + original.getNamespace() + "}",
                "spec:"));
        switch (set) {
            case RedisReplicaSet single -> lines.addAll(fields(single.getSpec(), "  "));
            case RedisShardedSet sharded -> {
                lines.addAll(List.of("  shards: " + sharded.getSpec().shards(), "  template:"));
                lines.addAll(fields(sharded.getSpec().template(), "    "));
            }
        }
        lines.addAll(List.of(
                "  bootstrap:",
                "    fromArchive:",
                "      store: " + JSON.valueToTree(store),
                "      path: " + path,
                "      until: " + until.getFirst()));
        until.stream().skip(1).forEach(line -> lines.add("      " + line));
        return lines;
    }

    /// Shortens the original's name as far as either kind of set needs it.
    private static String name(String original) {
        int maxChars = Bounds.SHARDED_SET_NAME_CHARS - SUFFIX.length();
        String name = original.substring(0, Math.min(original.length(), maxChars)) + SUFFIX;
        return name.equals(original) ? original.substring(0, maxChars - 1) + SUFFIX : name;
    }

    /// One line for `replicas`, and for each other field that differs from its default.
    private static List<String> fields(RedisReplicaSetSpec spec, String indent) {
        ObjectNode fields = JSON.valueToTree(spec);
        fields.remove(NOT_COPIED);
        fields.withObjectProperty("persistence").remove("fromVolumeSnapshot");
        if (fields.get("tls") instanceof ObjectNode tls) {
            // The user's certificate has the names of the original's Services, and clientAuth needs the user's CA.
            tls.remove(tls.has("caSecretName") ? List.of("secretName") : List.of("secretName", "clientAuth"));
        }
        JsonNode defaults = JSON.valueToTree(RedisReplicaSetSpec.defaults());
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            if (field.getKey().equals("replicas") || !field.getValue().equals(defaults.get(field.getKey()))) {
                lines.add(indent + field.getKey() + ": " + field.getValue());
            }
        }
        if (spec.resources() == null) {
            lines.add(indent + "# Add resources if the data exceeds the default maxmemory.");
        }
        return lines;
    }
}
