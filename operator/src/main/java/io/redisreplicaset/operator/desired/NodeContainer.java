package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.redisreplicaset.operator.api.ImagePullPolicy;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.ResourcesSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The container of a pod that runs the data node.
public final class NodeContainer {
    public static final String NAME = "node";

    /// The environment variable with the path of the password file. One trailing newline in the file is ignored.
    public static final String PASSWORD_FILE_VARIABLE = "RRS_NODE_PASSWORD_FILE";

    /// Lets a terminating master wait for its switchover as long as the pod may. Older images ignore it.
    private static final String GRACE_PERIOD_VARIABLE = "RRS_NODE_GRACE_PERIOD_SECONDS";

    /// The `java` launcher reads this variable itself, so it works with any image entry point.
    static final String JAVA_OPTIONS_VARIABLE = "JDK_JAVA_OPTIONS";

    static final String DATA_VOLUME = "data";
    static final String PASSWORD_VOLUME = "password";
    static final String SET_PASSWORD_VOLUME = "internal";
    static final String PROFILE_VOLUME = "profile";
    static final String TLS_VOLUME = "tls";

    /// The file mode of mounted Secrets: readable by the data node's group, but not world-readable.
    static final int PASSWORD_MODE = 0440;

    private static final String PASSWORD_DIRECTORY = "/etc/rrs";
    static final String PASSWORD_PATH = "password";
    private static final String MEMORY = "memory";

    private NodeContainer() {}

    static Container container(RedisReplicaSet set, int ordinal, String image, TlsSetup tls) {
        RedisReplicaSetSpec spec = set.getSpec();
        return new ContainerBuilder()
                .withName(NAME)
                .withImage(image)
                .withImagePullPolicy(pullPolicy(spec.imagePullPolicy()).word())
                // Set only arguments, no command: the image's entry point starts the data node.
                .withArgs(NodeArguments.arguments(set, ordinal))
                .addAllToArgs(tls.arguments())
                .withEnv(environment(spec))
                .withPorts(
                        port(NodePorts.REDIS_NAME, NodePorts.REDIS),
                        port(NodePorts.MASTER_NAME, NodePorts.MASTER),
                        port(NodePorts.SENTINEL_NAME, NodePorts.SENTINEL),
                        port(NodePorts.ADMIN_NAME, NodePorts.ADMIN))
                .addAllToPorts(
                        NodePorts.hasExternal(spec)
                                ? List.of(port(NodePorts.EXTERNAL_NAME, NodePorts.EXTERNAL))
                                : List.of())
                .withResources(resources(spec.resources()))
                .withSecurityContext(security())
                .withVolumeMounts(mount(DATA_VOLUME, NodeArguments.DATA_DIRECTORY, false))
                .addAllToVolumeMounts(ScratchSpace.of(spec).mounts())
                .addToVolumeMounts(
                        mount(PASSWORD_VOLUME, PASSWORD_DIRECTORY, true),
                        mount(SET_PASSWORD_VOLUME, NodeArguments.SET_PASSWORD_DIRECTORY, true),
                        mount(PROFILE_VOLUME, NodeArguments.PROFILE_DIRECTORY, true))
                .addAllToVolumeMounts(tls.hasTls() ? List.of(mount(TLS_VOLUME, TlsSetup.DIRECTORY, true)) : List.of())
                .withStartupProbe(NodeProbes.startup())
                .withReadinessProbe(NodeProbes.readiness())
                .withLivenessProbe(NodeProbes.liveness())
                // Puts the cause of a crash into the pod status, from which the operator copies it into an Event.
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .build();
    }

    static KeyToPath passwordItem(String key) {
        return new KeyToPathBuilder().withKey(key).withPath(PASSWORD_PATH).build();
    }

    static ImagePullPolicy pullPolicy(@Nullable ImagePullPolicy written) {
        return written == null ? ImagePullPolicy.IF_NOT_PRESENT : written;
    }

    private static List<EnvVar> environment(RedisReplicaSetSpec spec) {
        List<EnvVar> variables = new ArrayList<>();
        variables.add(variable(PASSWORD_FILE_VARIABLE, PASSWORD_DIRECTORY + "/" + PASSWORD_PATH));
        // A drain may grant less than the spec. A master with a volume must not risk its final save for a handover.
        if (!spec.persistence().enabled()) {
            variables.add(variable(GRACE_PERIOD_VARIABLE, String.valueOf(spec.terminationGracePeriodSeconds())));
        }
        variables.add(InternalPasswordFile.variable());
        List<String> options = new ArrayList<>(ScratchSpace.of(spec).javaOptions());
        memoryOptions(spec.resources()).ifPresent(options::add);
        if (!options.isEmpty()) {
            variables.add(variable(JAVA_OPTIONS_VARIABLE, String.join(" ", options)));
        }
        return variables;
    }

    /// The JVM's options for the memory limit, if there is one.
    static Optional<String> memoryOptions(@Nullable ResourcesSpec resources) {
        return Optional.ofNullable(resources)
                .map(given -> given.limits().get(MEMORY))
                .map(limit -> NodeMemory.of(limit).javaOptions());
    }

    static ResourceRequirements resources(@Nullable ResourcesSpec resources) {
        ResourceRequirementsBuilder builder = new ResourceRequirementsBuilder();
        return resources == null
                ? builder.build()
                : builder.withRequests(resources.requests())
                        .withLimits(resources.limits())
                        .build();
    }

    static SecurityContext security() {
        return new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
    }

    private static ContainerPort port(String name, int port) {
        return new ContainerPortBuilder()
                .withName(name)
                .withContainerPort(port)
                .withProtocol("TCP")
                .build();
    }

    static VolumeMount mount(String volume, String path, boolean isReadOnly) {
        return new VolumeMountBuilder()
                .withName(volume)
                .withMountPath(path)
                .withReadOnly(isReadOnly)
                .build();
    }

    private static EnvVar variable(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }
}
