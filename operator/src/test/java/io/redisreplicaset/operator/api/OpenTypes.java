package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HostPathVolumeSource;
import io.fabric8.kubernetes.api.model.SELinuxOptions;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Map;
import java.util.Set;

/// Pod types for which the schema declares only the fields that the validation rules read, and preserves unknown
/// fields. Their full schemas would be thousands of lines and go out of date with each Kubernetes release.
final class OpenTypes {
    private static final Map<Class<?>, Map<String, String>> FIELDS = Map.ofEntries(
            Map.entry(
                    Container.class,
                    Map.of(
                            "name",
                            "The name, unique within the pod.",
                            "image",
                            "What it runs.",
                            "ports",
                            "Where it listens.",
                            "securityContext",
                            "Its rights.",
                            "volumeMounts",
                            "The container's volume mounts.")),
            Map.entry(ContainerPort.class, Map.of("containerPort", "The number of the port.", "hostPort", "Refused.")),
            Map.entry(
                    SecurityContext.class,
                    Map.of(
                            "privileged",
                            "Must not be true.",
                            "allowPrivilegeEscalation",
                            "Must not be true.",
                            "runAsNonRoot",
                            "Must not be false.",
                            "runAsUser",
                            "Must not be 0.",
                            "capabilities",
                            "Linux capabilities to add or drop.",
                            "seccompProfile",
                            "The seccomp profile.",
                            "appArmorProfile",
                            "The AppArmor profile.",
                            "seLinuxOptions",
                            "Its SELinux label.",
                            "procMount",
                            "Must be Default.")),
            Map.entry(Capabilities.class, Map.of("add", "None but NET_BIND_SERVICE.")),
            Map.entry(SeccompProfile.class, Map.of("type", "Must not be Unconfined.")),
            Map.entry(AppArmorProfile.class, Map.of("type", "Must not be Unconfined.")),
            Map.entry(SELinuxOptions.class, Map.of("type", "Refused.")),
            Map.entry(Volume.class, Map.of("name", "The name, unique within the pod.", "hostPath", "Refused.")),
            Map.entry(HostPathVolumeSource.class, Map.of("path", "A directory of the Kubernetes node.")),
            Map.entry(
                    VolumeMount.class,
                    Map.of(
                            "name",
                            "The name of the volume.",
                            "mountPath",
                            "The mount path in the container.",
                            "readOnly",
                            "Whether the mount is read-only.")),
            Map.entry(EnvVar.class, Map.of("name", "The name of the variable.")));

    private static final Set<String> REQUIRED = Set.of("name", "image", "containerPort", "mountPath");
    private static final int NAME_CHARS = 253;

    private OpenTypes() {}

    /// Reduces the schema of a type in `FIELDS` to the listed fields. Leaves other types unchanged.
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
