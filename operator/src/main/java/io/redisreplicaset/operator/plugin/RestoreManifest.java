package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.AutoGrowSpec;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.EncryptionSpec;
import io.redisreplicaset.operator.api.IngressSpec;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.DefaultResources;
import io.redisreplicaset.operator.desired.EphemeralStorage;
import io.redisreplicaset.operator.desired.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes the manifest of a new set that restores a backup or an archive, and is sized and configured like the
/// original.
final class RestoreManifest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String SUFFIX = "-restored";

    /// The fields that would stop the new set, give it other data, or take addresses of the original.
    private static final List<String> NOT_COPIED =
            List.of("source", "backup", "bootstrap", "paused", "hibernated", "shard", "services");

    /// The fields that a temporary set needs to be scheduled and to load the data.
    private static final List<String> TEMPORARY = List.of(
            "image",
            "imagePullPolicy",
            "persistence",
            "config",
            "resources",
            "nodeSelector",
            "tolerations",
            "affinity",
            "podLabels",
            "podAnnotations",
            "podTemplate",
            "inheritedMetadata",
            "pvcMetadata");

    private RestoreManifest() {}

    /// A set that can take the original's place.
    static ObjectNode ofCopy(BackupSubject original, String name, BootstrapSpec bootstrap) {
        return manifest(original, name, copied(original.nodeSpec()), bootstrap);
    }

    /// A set of one data node, or one per shard, that leaves no PVC. It has a password and a CA of its own, and a
    /// NetworkPolicy admits only the original's pods as its clients.
    ///
    /// @param mayEvict whether it keeps the original's eviction policy
    static ObjectNode ofTemporary(BackupSubject original, String name, BootstrapSpec bootstrap, boolean mayEvict) {
        RedisReplicaSetSpec spec = original.nodeSpec();
        ObjectNode fields = copied(spec).retain(TEMPORARY).put("replicas", 1);
        if (spec.persistence().enabled()) {
            fields.withObjectProperty("persistence").put("reclaimPolicy", "Delete");
        }
        fields.withObjectProperty("config").remove(List.of("min-replicas-to-write", "min-slaves-to-write"));
        if (!mayEvict) {
            fields.withObjectProperty("config").put("maxmemory-policy", "noeviction");
        }
        if (fields.get("affinity") instanceof ObjectNode affinity) {
            affinity.remove("podAntiAffinity");
        }
        if (spec.tls() != null) {
            fields.putObject("tls");
        }
        if (spec.networkPolicy().enabled()) {
            Map<String, String> clients = Labels.selector(original.getMetadata().getName());
            fields.set(
                    "networkPolicy",
                    JSON.valueToTree(new IngressSpec(
                            true, List.of(), clients, spec.networkPolicy().clientCidrs())));
        }
        return manifest(original, name, fields, bootstrap);
    }

    /// Gives a new set the volume size that `autoGrow` has given the original, whose spec keeps the first size.
    static void growVolumes(ObjectNode manifest, TargetSet original) {
        PersistenceSpec persistence = original.subject().nodeSpec().persistence();
        if (persistence.autoGrow() != null) {
            grownSize(persistence, original.children(PersistentVolumeClaim.class))
                    .ifPresent(size -> nodeSpec(manifest, original)
                            .withObjectProperty("persistence")
                            .put("size", size.toString()));
        }
    }

    /// Gives a new set the CPU and memory that the original requests by default. A set that starts with data would
    /// request no memory, and so be evicted first.
    static void copyDefaultRequests(ObjectNode manifest, TargetSet original) {
        if (DefaultResources.applyTo(original.subject().nodeSpec())) {
            original.replicaSets().stream()
                    .flatMap(set -> Stream.ofNullable(set.getStatus().defaultResources()))
                    .filter(DefaultResources::includeMemory)
                    .findFirst()
                    .ifPresent(defaults -> nodeSpec(manifest, original)
                            .putObject("resources")
                            .set(
                                    "requests",
                                    JSON.<ObjectNode>valueToTree(defaults.requests())
                                            .without(EphemeralStorage.RESOURCE)));
        }
    }

    private static ObjectNode nodeSpec(ObjectNode manifest, TargetSet original) {
        return manifest.withObject(original instanceof TargetSet.Sharded ? "/spec/template" : "/spec");
    }

    /// The largest request between `size` and `autoGrow.maxSize`. A larger PVC is left from an earlier spec.
    static Optional<Quantity> grownSize(PersistenceSpec spec, List<PersistentVolumeClaim> pvcs) {
        Quantity size = spec.size();
        AutoGrowSpec growth = spec.autoGrow();
        if (size == null || growth == null) {
            return Optional.empty();
        }
        return pvcs.stream()
                .flatMap(pvc -> Stream.ofNullable(
                        pvc.getSpec().getResources().getRequests().get("storage")))
                .filter(request -> request.compareTo(size) > 0 && request.compareTo(growth.maxSize()) <= 0)
                .max(Comparator.naturalOrder());
    }

    private static ObjectNode manifest(
            BackupSubject original, String name, ObjectNode fields, BootstrapSpec bootstrap) {
        ObjectNode manifest = JSON.createObjectNode()
                .put("apiVersion", RedisReplicaSet.GROUP + "/" + RedisReplicaSet.VERSION)
                .put("kind", HasMetadata.getKind(original.getClass()));
        manifest.putObject("metadata")
                .put("name", name)
                .put("namespace", original.getMetadata().getNamespace());
        ObjectNode spec = switch (original) {
            case RedisReplicaSet _ -> fields;
            case RedisShardedSet sharded ->
                JSON.createObjectNode()
                        .put("shards", sharded.getSpec().shards())
                        .set("template", fields);
        };
        spec.set("bootstrap", JSON.valueToTree(bootstrap));
        return manifest.set("spec", spec);
    }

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
        lines.add("  bootstrap:");
        List<String> recipients = EncryptionSpec.keys(set.backupPolicy());
        if (!recipients.isEmpty()) {
            lines.add("    # A Secret with the private key of " + String.join(" or ", recipients));
            lines.add("    decryption: {secretName: " + original.getName() + "-age}");
        }
        lines.addAll(List.of(
                "    fromArchive:",
                "      store: " + JSON.valueToTree(store),
                "      path: " + path,
                "      until: " + until.getFirst()));
        until.stream().skip(1).forEach(line -> lines.add("      " + line));
        return lines;
    }

    /// Shortens the original's name as far as either kind of set needs it.
    static String name(String original) {
        int maxChars = Bounds.SHARDED_SET_NAME_CHARS - SUFFIX.length();
        String name = original.substring(0, Math.min(original.length(), maxChars)) + SUFFIX;
        return name.equals(original) ? original.substring(0, maxChars - 1) + SUFFIX : name;
    }

    /// Returns `replicas`, and each other field that differs from its default.
    private static ObjectNode copied(RedisReplicaSetSpec spec) {
        ObjectNode fields = JSON.valueToTree(spec);
        fields.remove(NOT_COPIED);
        fields.withObjectProperty("persistence").remove("fromVolumeSnapshot");
        if (fields.get("tls") instanceof ObjectNode tls) {
            // The user's certificate has the names of the original's Services, and clientAuth needs the user's CA.
            tls.remove(tls.has("caSecretName") ? List.of("secretName") : List.of("secretName", "clientAuth"));
        }
        JsonNode defaults = JSON.valueToTree(RedisReplicaSetSpec.defaults());
        fields.properties()
                .removeIf(field ->
                        !field.getKey().equals("replicas") && field.getValue().equals(defaults.get(field.getKey())));
        return fields;
    }

    private static List<String> fields(RedisReplicaSetSpec spec, String indent) {
        List<String> lines = new ArrayList<>();
        copied(spec).properties().forEach(field -> lines.add(indent + field.getKey() + ": " + field.getValue()));
        if (spec.resources() == null) {
            lines.add(indent + "# Add resources if the data exceeds the default maxmemory.");
        }
        return lines;
    }
}
