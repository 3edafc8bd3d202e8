package io.redisreplicaset.operator.api;

import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.SELinuxOptions;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The part of [PodRules] that denies `spec.podTemplate` access to the Kubernetes node. The operator creates pods with
/// its own permissions, so editing a replica set must not grant more than the Pod Security Standards allow.
final class PodPrivileges {
    private static final String CAPABILITY = "NET_BIND_SERVICE";
    private static final String UNCONFINED = "Unconfined";

    /// CEL: true if container `c` has no hostPort.
    static final String PORTS_CEL = "!has(c.ports) || c.ports.all(p, !has(p.hostPort) || p.hostPort == 0)";

    static final String PORTS_MESSAGE = "hostPort is not allowed";

    /// CEL: true if container `c` asks for no privileges, root user or forbidden capability.
    static final String RIGHTS_CEL = "!c.?securityContext.?privileged.orValue(false)"
            + " && !c.?securityContext.?allowPrivilegeEscalation.orValue(false)"
            + " && c.?securityContext.?runAsNonRoot.orValue(true)"
            + " && c.?securityContext.?runAsUser.orValue(1) != 0"
            + " && (!has(c.securityContext) || !has(c.securityContext.capabilities)"
            + " || !has(c.securityContext.capabilities.add)"
            + " || c.securityContext.capabilities.add.all(a, a == '" + CAPABILITY + "'))";

    static final String RIGHTS_MESSAGE =
            "must not be privileged, allow privilege escalation, run as root, or add a capability other than "
                    + CAPABILITY;

    /// CEL: true if container `c` does not weaken seccomp, AppArmor, SELinux or procMount.
    static final String CONFINED_CEL = "c.?securityContext.?seccompProfile.?type.orValue('') != '" + UNCONFINED + "'"
            + " && c.?securityContext.?appArmorProfile.?type.orValue('') != '" + UNCONFINED + "'"
            + " && c.?securityContext.?seLinuxOptions.?type.orValue('') == ''"
            + " && c.?securityContext.?procMount.orValue('Default') == 'Default'";

    static final String CONFINED_MESSAGE =
            "must not have an Unconfined seccomp or AppArmor profile, an SELinux type, or a procMount other than Default";

    private final SpecRules rules;
    private final String entry;

    /// @param entry the path of the container or volume to check, as shown in errors, such as
    ///     `spec.podTemplate.volumes[logs]`
    PodPrivileges(SpecRules rules, String entry) {
        this.rules = rules;
        this.entry = entry;
    }

    void check(Volume volume) {
        if (volume.getHostPath() != null) {
            rules.problem(
                    entry + ".hostPath",
                    "a volume type other than hostPath",
                    "'" + volume.getHostPath().getPath() + "'");
        }
    }

    void check(Container container) {
        for (ContainerPort port : Absent.orEmpty(container.getPorts())) {
            refuse("ports.hostPort", "none", Optional.ofNullable(port.getHostPort()), number -> number != 0);
        }
        Optional<SecurityContext> context = Optional.ofNullable(container.getSecurityContext());
        rights(context);
        confinement(context);
    }

    private void rights(Optional<SecurityContext> context) {
        refuse("securityContext.privileged", "false", context.map(SecurityContext::getPrivileged), is -> is);
        refuse(
                "securityContext.allowPrivilegeEscalation",
                "false",
                context.map(SecurityContext::getAllowPrivilegeEscalation),
                is -> is);
        refuse("securityContext.runAsNonRoot", "true", context.map(SecurityContext::getRunAsNonRoot), is -> !is);
        refuse(
                "securityContext.runAsUser",
                "a non-root user",
                context.map(SecurityContext::getRunAsUser),
                user -> user == 0);
        Optional<List<String>> added =
                context.map(SecurityContext::getCapabilities).map(Capabilities::getAdd);
        refuse(
                "securityContext.capabilities.add",
                "only " + CAPABILITY,
                added,
                names -> !names.stream().allMatch(CAPABILITY::equals));
    }

    private void confinement(Optional<SecurityContext> context) {
        refuse(
                "securityContext.seccompProfile.type",
                "RuntimeDefault or Localhost",
                context.map(SecurityContext::getSeccompProfile).map(SeccompProfile::getType),
                UNCONFINED::equals);
        refuse(
                "securityContext.appArmorProfile.type",
                "RuntimeDefault or Localhost",
                context.map(SecurityContext::getAppArmorProfile).map(AppArmorProfile::getType),
                UNCONFINED::equals);
        refuse(
                "securityContext.seLinuxOptions.type",
                "none",
                context.map(SecurityContext::getSeLinuxOptions).map(SELinuxOptions::getType),
                type -> !type.isEmpty());
        refuse(
                "securityContext.procMount",
                "Default",
                context.map(SecurityContext::getProcMount),
                mount -> !mount.equals("Default"));
    }

    private <T> void refuse(String field, String wanted, Optional<T> got, Predicate<T> isBad) {
        got.filter(isBad).ifPresent(value -> rules.problem(entry + "." + field, wanted, value.toString()));
    }
}
