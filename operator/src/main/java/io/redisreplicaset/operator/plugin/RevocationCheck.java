package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.redisreplicaset.operator.api.AuthSpec.SecretRef;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.profile.AclUser;
import io.redisreplicaset.operator.profile.ProfileText;
import io.redisreplicaset.operator.profile.RuntimeConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Asks each data node whether a revocation is in force there. A set's status may still describe the time before it.
final class RevocationCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String REPLY_OF_OLD_RELEASE = "ERR syntax error";

    private final Map<String, SecretRef> users;
    private final Map<String, RuntimeConfig> before;
    private final String id;
    private final Map<SecretRef, String> newPasswords;
    private final Set<String> confirmedUids = new HashSet<>();
    private final Set<String> outdated = new TreeSet<>();

    /// @param newPasswords what has been written to each Secret key
    /// @param before the result of [#profiles] before anything was changed
    RevocationCheck(
            Map<String, SecretRef> users,
            String id,
            Map<SecretRef, String> newPasswords,
            Map<String, RuntimeConfig> before) {
        this.users = users;
        this.before = before;
        this.id = id;
        this.newPasswords = newPasswords;
    }

    /// Reads the stored profile of the set, or of each shard, by name.
    static Map<String, RuntimeConfig> profiles(TargetSet target) {
        Map<String, RuntimeConfig> profiles = new TreeMap<>();
        target.replicaSets().stream()
                .map(target::single)
                .forEach(set -> profile(set).ifPresent(profile -> profiles.put(set.name(), profile)));
        return profiles;
    }

    private static Optional<RuntimeConfig> profile(TargetSet.Single set) {
        return set.named()
                .sibling(Names.profileSecret(set.name()))
                .find(Secret.class)
                .flatMap(secret -> NodeSecret.password(secret, NodeSecret.PROFILE_KEY))
                .flatMap(text -> ProfileText.read(text + "\n"));
    }

    /// Groups the users by what has happened to their passwords. Shards may differ, so a user can be in two groups.
    Map<PasswordChange, Set<String>> changes(TargetSet target) {
        Map<PasswordChange, Set<String>> changes = new EnumMap<>(PasswordChange.class);
        profiles(target)
                .forEach((set, after) -> users.forEach((user, secret) -> {
                    PasswordChange change = PasswordChange.of(
                            hashes(before.getOrDefault(set, after), user),
                            hashes(after, user),
                            Optional.ofNullable(newPasswords.get(secret)));
                    changes.computeIfAbsent(change, _ -> new TreeSet<>()).add(user);
                }));
        return changes;
    }

    private static List<String> hashes(RuntimeConfig profile, String user) {
        return Optional.ofNullable(profile.users().get(user)).stream()
                .flatMap(account -> account.passwords().stream())
                .map(AclUser.Password::hash)
                .toList();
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
        Optional<RuntimeConfig> stored = profile(set).filter(profile -> isComplete(set, profile));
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
                && users.keySet().stream()
                        .allMatch(user -> id.equals(profile.revocations().get(user)));
    }

    /// A pod without an address has no connections.
    private static boolean hasStarted(Pod pod) {
        return pod.getStatus() != null && pod.getStatus().getPodIP() != null;
    }

    private Optional<String> pending(
            TargetSet.Single set, Pod pod, RuntimeConfig stored, Optional<String> linkPassword) {
        String name = pod.getMetadata().getName();
        String internal = stored.setPasswords().getFirst();
        PodConnection.Login login = PodConnection.Login.of("replicaset", internal);
        try (PortForwards forwards = new PortForwards(set.named());
                PodConnection node = PodConnection.open(forwards, set, name, login, TIMEOUT)) {
            if (node.call("REPLICASET", "PROFILE").number() < stored.serial()) {
                return Optional.of(name + " still has the earlier passwords");
            }
            if (linkPassword.isPresent()) {
                if (node.call("AUTH", "replicaset:shard", linkPassword.get()) instanceof PodReply.Failure) {
                    return Optional.of(name + " still has the earlier password of the links between shards");
                }
                String _ = node.call("AUTH", "replicaset", internal).text();
            }
            // This comes last, because it covers only the passwords that the node has retired so far.
            if (node.call("REPLICASET", "PROFILE", "REVOKED") instanceof PodReply.Failure(String error)) {
                if (!error.startsWith(REPLY_OF_OLD_RELEASE)) {
                    return Optional.of(name + " has not confirmed: " + error);
                }
                outdated.add(name);
            }
            confirmedUids.add(pod.getMetadata().getUid());
            return Optional.empty();
        } catch (IOException | PluginException failed) {
            return Optional.of(name + " has not confirmed: " + PluginException.messageOf(failed));
        }
    }
}
