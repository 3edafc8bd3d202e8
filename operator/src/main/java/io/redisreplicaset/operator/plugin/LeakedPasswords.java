package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.AuthSpec.SecretRef;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.profile.AclUser;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The passwords that `kubectl rrs revoke` replaces, and the Secrets that hold them.
///
/// @param users the ACL users to revoke, with the Secret key of each
/// @param internal the Secret keys with internal passwords; empty if those stay
record LeakedPasswords(Map<String, SecretRef> users, List<SecretRef> internal) {
    /// Also selects each user that shares its Secret key with a named one, since it has the same password.
    static LeakedPasswords of(TargetSet target, Predicate<String> isNamed, boolean includesInternal) {
        Map<String, SecretRef> users = usersOf(target);
        List<SecretRef> leaked = users.entrySet().stream()
                .filter(user -> isNamed.test(user.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        users.values().retainAll(leaked);
        return new LeakedPasswords(users, includesInternal ? internalOf(target) : List.of());
    }

    /// All ACL users of the spec, including `default`.
    static Map<String, SecretRef> usersOf(TargetSet target) {
        Map<String, SecretRef> users = new TreeMap<>();
        users.put(
                AclUser.DEFAULT,
                switch (target) {
                    case TargetSet.Single single -> NodeSecret.reference(single.resource());
                    case TargetSet.Sharded sharded -> ShardSets.passwordSecret(sharded.resource());
                });
        Objects.requireNonNullElse(target.subject().nodeSpec().auth(), AuthSpec.UNSAID)
                .users()
                .forEach(user -> users.put(user.name(), user.secretRef()));
        return users;
    }

    /// A sharded set's own Secret has the password of the links between its shards.
    private static List<SecretRef> internalOf(TargetSet target) {
        return Stream.concat(
                        Stream.of(target.name()),
                        target.replicaSets().stream()
                                .map(set -> set.getMetadata().getName()))
                .distinct()
                .map(LeakedPasswords::internalOf)
                .toList();
    }

    static SecretRef internalOf(String set) {
        return new SecretRef(Names.internalSecret(set), NodeSecret.PASSWORD_KEY);
    }

    /// The Secret keys that the spec names. Another tool may manage them, or another set share them.
    List<SecretRef> userSupplied(TargetSet target) {
        boolean isDefaultGenerated = target.subject().nodeSpec().passwordSecret() == null;
        SecretRef generated = isDefaultGenerated ? users.get(AclUser.DEFAULT) : null;
        return users.values().stream()
                .filter(reference -> !reference.equals(generated))
                .distinct()
                .toList();
    }

    /// Returns the namespace's other sets in which a user has one of these passwords, such as a restored copy.
    ///
    /// @throws KubernetesClientException if the user may not list sets
    List<TargetSet> otherHolders(TargetSet target) {
        NamedSet named = target.named();
        Stream<TargetSet> single =
                named
                        .client()
                        .resources(RedisReplicaSet.class)
                        .inNamespace(named.namespace())
                        .list()
                        .getItems()
                        .stream()
                        .filter(set -> set.getSpec().shard() == null)
                        .map(target::single);
        Stream<TargetSet> sharded =
                named
                        .client()
                        .resources(RedisShardedSet.class)
                        .inNamespace(named.namespace())
                        .list()
                        .getItems()
                        .stream()
                        .map(set -> new TargetSet.Sharded(
                                named.sibling(set.getMetadata().getName()), set));
        String uid = target.resource().getMetadata().getUid();
        return Stream.concat(single, sharded)
                .filter(other -> !other.resource().getMetadata().getUid().equals(uid))
                .filter(other -> usersOf(other).values().stream().anyMatch(users::containsValue))
                .toList();
    }

    List<SecretRef> all() {
        return Stream.concat(users.values().stream(), internal.stream())
                .distinct()
                .toList();
    }
}
