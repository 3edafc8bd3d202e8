package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.redisreplicaset.operator.api.AuthSpec.SecretRef;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.profile.ProfileText;
import io.redisreplicaset.operator.profile.RuntimeConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Asks each data node whether a revocation is in force there. A set's status may still describe the time before it.
final class RevocationCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Set<String> users;
    private final String id;
    private final Map<SecretRef, String> newPasswords;
    private final Set<String> confirmedUids = new HashSet<>();
    private final Set<String> outdated = new TreeSet<>();

    /// @param newPasswords what has been written to each Secret key
    RevocationCheck(Set<String> users, String id, Map<SecretRef, String> newPasswords) {
        this.users = users;
        this.id = id;
        this.newPasswords = newPasswords;
    }

    /// The data nodes whose release keeps the revoked connections open.
    Set<String> outdated() {
        return outdated;
    }

    /// Returns what is still missing, or empty if every running data node has confirmed.
    Optional<String> pending(TargetSet target) {
        Optional<String> link = Optional.ofNullable(newPasswords.get(LeakedPasswords.internalOf(target.name())))
                .filter(_ -> target instanceof TargetSet.Sharded);
        return target.replicaSets().stream()
                .flatMap(set -> pending(target.single(set), link).stream())
                .findFirst();
    }

    private Optional<String> pending(TargetSet.Single set, Optional<String> linkPassword) {
        Optional<RuntimeConfig> stored = set.named()
                .sibling(Names.profileSecret(set.name()))
                .find(Secret.class)
                .flatMap(secret -> NodeSecret.password(secret, NodeSecret.PROFILE_KEY))
                .flatMap(text -> ProfileText.read(text + "\n"))
                .filter(profile -> isComplete(set, profile));
        if (stored.isEmpty()) {
            return Optional.of("the operator has not finished with " + set.name()
                    + set.resource()
                            .getStatus()
                            .condition(ConditionType.CONFIG_APPLIED)
                            .filter(condition -> !condition.holds())
                            .map(condition -> ": " + condition.message())
                            .orElse(""));
        }
        return set.children(Pod.class).stream()
                .filter(pod -> !confirmedUids.contains(pod.getMetadata().getUid()) && hasStarted(pod))
                .flatMap(pod -> pending(set, pod, stored.get(), linkPassword).stream())
                .findFirst();
    }

    private boolean isComplete(TargetSet.Single set, RuntimeConfig profile) {
        String internal = newPasswords.get(LeakedPasswords.internalOf(set.name()));
        return profile.setPasswords().size() == 1
                && (internal == null || profile.setPasswords().contains(internal))
                && users.stream()
                        .allMatch(user -> id.equals(profile.revocations().get(user)));
    }

    /// A pod without an address has no connections.
    private static boolean hasStarted(Pod pod) {
        return pod.getStatus() != null && pod.getStatus().getPodIP() != null;
    }

    private Optional<String> pending(
            TargetSet.Single set, Pod pod, RuntimeConfig stored, Optional<String> linkPassword) {
        String name = pod.getMetadata().getName();
        PodConnection.Login login =
                PodConnection.Login.of("replicaset", stored.setPasswords().getFirst());
        try (PortForwards forwards = new PortForwards(set.named());
                PodConnection node = PodConnection.open(forwards, set, name, login, TIMEOUT)) {
            if (node.call("REPLICASET", "PROFILE").number() < stored.serial()) {
                return Optional.of(name + " still has the earlier passwords");
            }
            if (node.call("REPLICASET", "PROFILE", "REVOKED") instanceof PodReply.Failure) {
                outdated.add(name);
            }
            if (linkPassword.isPresent()
                    && node.call("AUTH", "replicaset:shard", linkPassword.get()) instanceof PodReply.Failure) {
                return Optional.of(name + " still has the earlier password of the links between shards");
            }
            confirmedUids.add(pod.getMetadata().getUid());
            return Optional.empty();
        } catch (IOException | PluginException failed) {
            return Optional.of(name + " has not confirmed: " + PluginException.messageOf(failed));
        }
    }
}
