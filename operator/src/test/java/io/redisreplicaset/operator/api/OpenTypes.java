package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Map;
import java.util.Set;

/// The parts of a pod of which the schema names only the fields that our rules read, and keeps the others as they are
/// written. Whole, they would be thousands of lines that are behind with each release of Kubernetes.
final class OpenTypes {
    private static final Map<Class<?>, Map<String, String>> FIELDS = Map.of(
            Container.class,
            Map.of(
                    "name", "Its name in the pod.",
                    "image", "What it runs.",
                    "ports", "Where it listens.",
                    "volumeMounts", "The volumes that it sees."),
            ContainerPort.class,
            Map.of("containerPort", "The number of the port."),
            Volume.class,
            Map.of("name", "Its name in the pod."),
            VolumeMount.class,
            Map.of(
                    "name", "The name of the volume.",
                    "mountPath", "Where it is seen.",
                    "readOnly", "Whether writing is refused."),
            EnvVar.class,
            Map.of("name", "The name of the variable."));

    private static final Set<String> REQUIRED = Set.of("name", "image", "containerPort", "mountPath");
    private static final int NAME_CHARS = 253;

    private OpenTypes() {}

    /// Leaves the schema of any other type as it is.
    static void cut(ObjectNode schema, Class<?> type) {
        Map<String, String> fields = FIELDS.get(type);
        if (fields == null) {
            return;
        }
        ObjectNode properties = ((ObjectNode) schema.get("properties")).retain(fields.keySet());
        fields.forEach((name, words) -> properties.withObjectProperty(name).put("description", words));
        if (properties.has("name")) {
            properties.withObjectProperty("name").put("maxLength", NAME_CHARS);
        }
        fields.keySet().stream().filter(REQUIRED::contains).sorted().forEach(schema.putArray("required")::add);
        schema.put("x-kubernetes-preserve-unknown-fields", true);
    }
}
