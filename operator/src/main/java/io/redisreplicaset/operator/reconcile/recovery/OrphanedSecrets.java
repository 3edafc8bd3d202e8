package io.redisreplicaset.operator.reconcile.recovery;

import io.fabric8.kubernetes.api.model.Secret;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.reconcile.secret.NamedSecrets;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;

/// The ownerless Secrets that the operator generated for an earlier set of the same name, found after a cluster restore
/// or an orphaning delete.
record OrphanedSecrets(
        RedisReplicaSet set, Optional<Secret> internal, Optional<Secret> profile, Optional<Secret> connection) {
    private static final SecureRandom RANDOM = new SecureRandom();

    static OrphanedSecrets none(RedisReplicaSet set) {
        return new OrphanedSecrets(set, Optional.empty(), Optional.empty(), Optional.empty());
    }

    static OrphanedSecrets read(NamedSecrets secrets, RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        return new OrphanedSecrets(
                set,
                orphan(secrets, set, Names.internalSecret(name)),
                orphan(secrets, set, Names.profileSecret(name)),
                orphan(secrets, set, Names.connectionSecret(name)));
    }

    private static Optional<Secret> orphan(NamedSecrets secrets, RedisReplicaSet set, String name) {
        return Optional.ofNullable(secrets.read(set, name)).filter(secret -> Ownership.isOrphan(set, secret));
    }

    boolean holdInternalPassword() {
        return internal.isPresent() || profile.isPresent();
    }

    /// Whether these Secrets were copied from another namespace, where the original set may still run. Detected
    /// from the host name in the connection Secret.
    boolean areFromOtherNamespace() {
        String domain = "." + set.getMetadata().getNamespace() + ".svc";
        return connection
                .flatMap(secret -> NodeSecret.password(secret, "host"))
                .filter(host -> !host.endsWith(domain))
                .isPresent();
    }

    /// Adopts the Secrets, with a new password for the operator and the data nodes. Only for a set without pods.
    ///
    /// A set restored from a cluster backup has the original set's ID, and its volumes store the original master's
    /// address. The new password keeps its data nodes, and the operator on its behalf, from logging in to the
    /// original. The runtime configuration Secret is emptied, and later rebuilt from the spec and the other
    /// Secrets.
    void replaceInternalPassword(NamedSecrets secrets) {
        profile.ifPresent(secret -> secrets.adopt(set, secret, Map.of()));
        internal.ifPresent(secret -> secrets.adopt(
                set,
                secret,
                NodeSecret.holding(set, NodeSecret.internalReference(set), NodeSecret.generate(RANDOM))
                        .getData()));
    }
}
