package io.redisreplicaset.operator.reconcile.secret;

import io.fabric8.kubernetes.api.model.Secret;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.ConnectionSecret;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.ObstacleException;
import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import io.redisreplicaset.operator.tls.ManagedCas;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The Secrets of one sharded set: the client password and the CA that its shards read, the password for the links
/// between them, and the connection Secret. Confined to the reconcile thread.
public final class SharedSecrets {
    private static final SecureRandom RANDOM = new SecureRandom();

    /// How long a new password waits for the slowest shard. The others retire the old password after their grace
    /// period, so waiting forever would lock applications out of all of them.
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final NamedSecrets secrets;
    private final InstantSource wallClock;
    private Optional<String> linkPassword = Optional.empty();
    private String passwordVersion = "";
    private Instant overdueAt = Instant.MAX;

    /// What a connection Secret tells applications to connect with.
    ///
    /// @param authorities the trusted CAs as PEM; empty without TLS
    private record Access(String password, Optional<String> authorities) {
        boolean has(String other) {
            return password.equals(other);
        }

        static Optional<Access> in(@Nullable Secret connection) {
            return Optional.ofNullable(connection)
                    .map(TlsSecret::files)
                    .flatMap(entries -> Optional.ofNullable(entries.get(NodeSecret.PASSWORD_KEY))
                            .map(text -> new Access(text, Optional.ofNullable(entries.get(TlsSecret.AUTHORITIES)))));
        }
    }

    /// The state of the connection Secret.
    public sealed interface Publication {
        record Current() implements Publication {}

        /// Some shard does not accept the desired password or CAs yet.
        ///
        /// @param passwordVersion the resourceVersion of the password's Secret
        /// @param isOverdue whether the wait is too long for frequent polling to be useful
        record Pending(String passwordVersion, boolean isOverdue) implements Publication {}
    }

    public SharedSecrets(NamedSecrets secrets, InstantSource wallClock) {
        this.secrets = secrets;
        this.wallClock = wallClock;
    }

    /// Returns the password of the user `replicaset:shard`; empty until [#refreshLinkPassword] has read it.
    public Optional<String> linkPassword() {
        return linkPassword;
    }

    /// Reads the password for links, and creates it if it is missing.
    ///
    /// @throws IllegalStateException if its Secret is invalid or has another owner
    public void refreshLinkPassword(RedisShardedSet set) {
        String internal = Names.internalSecret(set.getMetadata().getName());
        Secret link = Objects.requireNonNullElseGet(
                secrets.readOwned(set, internal), () -> create(set, internal, linkPassword));
        linkPassword = Optional.of(password(link, NodeSecret.PASSWORD_KEY));
    }

    /// Creates the client password if it is missing, and creates or renews the CA.
    ///
    /// @throws IllegalStateException if a Secret is invalid or has another owner
    public void refresh(RedisShardedSet set) {
        RedisReplicaSetSpec template = set.getSpec().template();
        String ofClients = ShardSets.passwordSecret(set).name();
        if (template.passwordSecret() == null && secrets.readGenerated(set, ofClients) == null) {
            // Reuse the published password, so that an accidental deletion does not change it.
            create(set, ofClients, Access.in(connection(set)).map(Access::password));
        }
        if (template.tls() != null && template.tls().secretName() == null) {
            renewAuthorities(set);
        }
    }

    /// Moves the generated client password of an adopted set to the sharded set, so that it outlives that shard.
    public void takeOverPassword(RedisShardedSet set, RedisReplicaSet adopted) {
        String name = ShardSets.passwordSecret(set).name();
        Secret present = secrets.read(set, name);
        if (present != null && present.hasOwnerReferenceFor(adopted)) {
            Secret released = present.edit()
                    .editMetadata()
                    .withOwnerReferences(List.of())
                    .removeFromLabels(Labels.SET)
                    .addToLabels(Labels.ofShardedSet(set.getMetadata().getName()))
                    .endMetadata()
                    .build();
            secrets.adopt(set, released, present.getData());
        }
    }

    /// Updates the connection Secret once those of all shards agree. A shard publishes only what its data nodes
    /// accept, so applications get no password that a healthy shard refuses.
    ///
    /// @param shards the names of the shards' replica sets; not empty
    public Publication publish(RedisShardedSet set, List<String> shards) {
        AuthSpec.SecretRef reference = ShardSets.passwordSecret(set);
        Secret desired = secrets.read(set, reference.name());
        if (desired == null) {
            throw new ObstacleException(new Obstacle(
                    Obstacle.Cause.SECRET_INVALID,
                    "Secret " + reference.name() + " is missing: create it with the key " + reference.key()));
        }
        String password = password(desired, reference.key());
        String version = desired.getMetadata().getResourceVersion();
        if (!version.equals(passwordVersion)) {
            passwordVersion = version;
            overdueAt = wallClock.instant().plus(MAX_WAIT);
        }
        Secret present = connection(set);
        Optional<Access> first = accessTo(set, shards.getFirst()).filter(access -> access.has(password));
        if (first.isPresent()) {
            secrets.updateUnusedPassword(set, set.getSpec().template(), ShardSets.generatedSecret(set), password);
            Secret wanted = ConnectionSecret.of(set, password, first.get().authorities());
            if (present != null && wanted.getData().equals(present.getData())) {
                return new Publication.Current();
            }
            if (shards.stream().skip(1).allMatch(shard -> accessTo(set, shard).equals(first))) {
                secrets.write(set, wanted, present);
                return new Publication.Current();
            }
        }
        boolean isOverdue = present != null && wallClock.instant().isAfter(overdueAt);
        Optional<Access> outdated = Access.in(present).filter(access -> !access.has(password));
        if (isOverdue && outdated.isPresent() && isAcceptedByAny(set, shards, password)) {
            secrets.write(set, ConnectionSecret.of(set, password, outdated.get().authorities()), present);
        }
        return new Publication.Pending(version, isOverdue);
    }

    private boolean isAcceptedByAny(RedisShardedSet set, List<String> shards, String password) {
        return shards.stream().flatMap(shard -> accessTo(set, shard).stream()).anyMatch(access -> access.has(password));
    }

    private Optional<Access> accessTo(RedisShardedSet set, String shard) {
        return Access.in(secrets.read(set, Names.connectionSecret(shard)));
    }

    /// The first CA is that of the adopted set, if it has one, because its clients already trust it.
    private void renewAuthorities(RedisShardedSet set) {
        String name = Names.authoritySecret(set.getMetadata().getName());
        String adopted = set.getSpec().adopt();
        Secret present = secrets.readOwned(set, name);
        Secret origin =
                present == null && adopted != null ? secrets.read(set, Names.authoritySecret(adopted)) : present;
        try {
            ManagedCas before = origin == null
                    ? ManagedCas.NONE
                    : ManagedCas.read(origin.getMetadata().getName(), TlsSecret.files(origin));
            ManagedCas after = before.at(wallClock.instant(), set.getMetadata().getName(), RANDOM);
            if (present == null || !after.files().equals(before.files())) {
                secrets.write(set, NodeSecret.holding(set, name, after.files()), present);
            }
        } catch (InvalidTlsSecretException broken) {
            throw new IllegalStateException(broken.getMessage(), broken);
        }
    }

    private @Nullable Secret connection(RedisShardedSet set) {
        return secrets.readOwned(set, Names.connectionSecret(set.getMetadata().getName()));
    }

    private Secret create(RedisShardedSet set, String name, Optional<String> known) {
        String password = known.orElseGet(() -> NodeSecret.generate(RANDOM));
        return secrets.write(set, NodeSecret.holding(set, name, Map.of(NodeSecret.PASSWORD_KEY, password)), null);
    }

    private static String password(Secret secret, String key) {
        return NodeSecret.password(secret, key)
                .orElseThrow(() -> new ObstacleException(
                        Obstacle.missingPassword(secret.getMetadata().getName(), key)));
    }
}
