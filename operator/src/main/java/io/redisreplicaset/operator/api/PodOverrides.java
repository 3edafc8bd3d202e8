package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `spec.podTemplate`: the user's additions to the pods, such as sidecars and volumes. [PodRules] rejects any that
/// conflict with the operator's own settings.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!has(self.priorityClassName) || self.priorityClassName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".priorityClassName",
        message = "must be a lowercase DNS name")
@ValidationRule(
        value = "!has(self.runtimeClassName) || self.runtimeClassName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".runtimeClassName",
        message = "must be a lowercase DNS name")
@ValidationRule(
        value = "!has(self.schedulerName) || self.schedulerName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".schedulerName",
        message = "must be a lowercase DNS name")
@ValidationRule(
        value = "!has(self.imagePullSecrets) || self.imagePullSecrets.all(n, n.matches('" + NameSyntax.OBJECT_REGEX
                + "'))",
        fieldPath = ".imagePullSecrets",
        message = "every entry must be the name of a Secret")
@ValidationRule(
        value = "!has(self.containers) || self.containers.all(c, " + PodRules.CONTAINER_CEL + ")",
        fieldPath = ".containers",
        message = "a container must not be named node or use port 6378, 6379, 9121 or 26379")
@ValidationRule(
        value = "!has(self.containers) || self.containers.all(c, " + PodRules.MOUNTS_CEL + ")",
        fieldPath = ".containers",
        message = "must not mount the volumes internal, profile, tls or tmp, or mount data writable")
@ValidationRule(
        value = "!has(self.initContainers) || self.initContainers.all(c, " + PodRules.CONTAINER_CEL + ")",
        fieldPath = ".initContainers",
        message = "a container must not be named node or use port 6378, 6379, 9121 or 26379")
@ValidationRule(
        value = "!has(self.initContainers) || self.initContainers.all(c, " + PodRules.MOUNTS_CEL + ")",
        fieldPath = ".initContainers",
        message = "must not mount the volumes internal, profile, tls or tmp, or mount data writable")
@ValidationRule(
        value = "!has(self.volumes) || self.volumes.all(v, !(v.name in " + PodRules.VOLUMES + "))",
        fieldPath = ".volumes",
        message = "the names data, password, internal, profile, tls and tmp are reserved for the operator")
@ValidationRule(
        value = "!has(self.env) || self.env.all(v, !v.name.matches('" + PodRules.VARIABLE_REGEX + "'))",
        fieldPath = ".env",
        message = "JDK_JAVA_OPTIONS and names that start with RRS_NODE_ are reserved for the operator")
@ValidationRule(
        value = "!has(self.volumeMounts) || self.volumeMounts.all(m, " + PodRules.NODE_MOUNT_CEL + ")",
        fieldPath = ".volumeMounts",
        message = "each must name one of podTemplate.volumes, and a path outside /data, /tmp and /etc/rrs*")
@ValidationRule(
        value = "!has(self.containers) || self.containers.all(c, " + PodPrivileges.PORTS_CEL + ")",
        fieldPath = ".containers",
        message = PodPrivileges.PORTS_MESSAGE)
@ValidationRule(
        value = "!has(self.containers) || self.containers.all(c, " + PodPrivileges.RIGHTS_CEL + ")",
        fieldPath = ".containers",
        message = PodPrivileges.RIGHTS_MESSAGE)
@ValidationRule(
        value = "!has(self.containers) || self.containers.all(c, " + PodPrivileges.CONFINED_CEL + ")",
        fieldPath = ".containers",
        message = PodPrivileges.CONFINED_MESSAGE)
@ValidationRule(
        value = "!has(self.initContainers) || self.initContainers.all(c, " + PodPrivileges.PORTS_CEL + ")",
        fieldPath = ".initContainers",
        message = PodPrivileges.PORTS_MESSAGE)
@ValidationRule(
        value = "!has(self.initContainers) || self.initContainers.all(c, " + PodPrivileges.RIGHTS_CEL + ")",
        fieldPath = ".initContainers",
        message = PodPrivileges.RIGHTS_MESSAGE)
@ValidationRule(
        value = "!has(self.initContainers) || self.initContainers.all(c, " + PodPrivileges.CONFINED_CEL + ")",
        fieldPath = ".initContainers",
        message = PodPrivileges.CONFINED_MESSAGE)
@ValidationRule(
        value = "!has(self.volumes) || self.volumes.all(v, !has(v.hostPath))",
        fieldPath = ".volumes",
        message = "hostPath volumes are not allowed")
public record PodOverrides(
        @JsonPropertyDescription("PriorityClass of the pods.") @Size(max = Bounds.OBJECT_NAME_CHARS) @Nullable
        String priorityClassName,

        @JsonPropertyDescription("RuntimeClass of the pods.") @Size(max = Bounds.OBJECT_NAME_CHARS) @Nullable
        String runtimeClassName,

        @JsonPropertyDescription("The scheduler that places the pods.") @Size(max = Bounds.OBJECT_NAME_CHARS) @Nullable
        String schedulerName,

        @JsonPropertyDescription("Names of the image pull Secrets.") @Size(max = Bounds.LIST_ENTRIES)
        List<@Size(max = Bounds.OBJECT_NAME_CHARS) String> imagePullSecrets,

        @JsonPropertyDescription("Sidecar containers, as in a pod. They may mount the volume password, and the "
                + "volume data read-only. The default securityContext is the data node's restricted"
                + " one. Privileges, root and hostPort are not allowed.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<Container> containers,

        @JsonPropertyDescription("Init containers, as in a pod, with the same restrictions as containers. With "
                + "restartPolicy Always they are native sidecars, which stop after the data node.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<Container> initContainers,

        @JsonPropertyDescription("Additional volumes, as in a pod. hostPath is not allowed.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<Volume> volumes,

        @JsonPropertyDescription("Where the node's container mounts those volumes.") @Size(max = Bounds.LIST_ENTRIES)
        List<VolumeMount> volumeMounts,

        @JsonPropertyDescription("Additional environment variables of the data node's container.")
        @Size(max = Bounds.LABEL_ENTRIES)
        List<EnvVar> env) {

    public PodOverrides {
        imagePullSecrets = Absent.orEmpty(imagePullSecrets);
        containers = Absent.orEmpty(containers);
        initContainers = Absent.orEmpty(initContainers);
        volumes = Absent.orEmpty(volumes);
        volumeMounts = Absent.orEmpty(volumeMounts);
        env = Absent.orEmpty(env);
    }
}
