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

    /// Whether these Secrets were copied from another namespace, where the original replica set may still run.
    /// Detected from the Service host name stored in the Secret for applications.
    boolean areFromOtherNamespace() {
        String domain = "." + set.getMetadata().getNamespace() + ".svc";
        return connection
                .flatMap(secret -> NodeSecret.password(secret, "host"))
                .filter(host -> !host.endsWith(domain))
                .isPresent();
    }

    /// Adopts the Secrets and generates a new internal password, with which the operator and the data nodes
    /// authenticate to each other. Call only if there are no pods.
    ///
    /// A replica set restored from a cluster backup still has the original's ID and master address. The new
    /// password keeps the copy from logging in to the original. The Secret with the runtime configuration is
    /// emptied, and rebuilt later from the spec and the other Secrets.
    void replaceInternalPassword(NamedSecrets secrets) {
        profile.ifPresent(secret -> secrets.adopt(set, secret, Map.of()));
        internal.ifPresent(secret -> secrets.adopt(
                set,
                secret,
                NodeSecret.holding(set, NodeSecret.internalReference(set), NodeSecret.generate(RANDOM))
                        .getData()));
    }
}
