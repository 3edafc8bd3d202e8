package io.redisreplicaset.operator.desired;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.ExternalSpec;
import io.redisreplicaset.operator.api.ExternalStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.api.TlsSpec;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Builds the RedisReplicaSet of each shard from a sharded set's template.
public final class ShardSets {
    private static final JsonMapper JSON = new JsonMapper();

    private ShardSets() {}

    /// The name of a shard's replica set: `<name>-s<index>`, except that an adopted set keeps its name.
    public static String name(RedisShardedSet parent, int index) {
        String adopted = parent.getSpec().adopt();
        return index == 0 && adopted != null
                ? adopted
                : generatedName(parent.getMetadata().getName(), index);
    }

    static String generatedName(String shardedSet, int index) {
        return shardedSet + "-s" + index;
    }

    public static boolean isAdopted(RedisShardedSet parent, int index) {
        return index == 0 && parent.getSpec().adopt() != null;
    }

    /// Whether a shard should be paused, alone or with all others.
    public static boolean isPaused(RedisShardedSet parent, int index) {
        return parent.getSpec().template().paused()
                || parent.getSpec().pausedShards().contains(name(parent, index));
    }

    /// The Secret key with the client password of all shards.
    public static AuthSpec.SecretRef passwordSecret(RedisShardedSet parent) {
        return Objects.requireNonNullElse(
                parent.getSpec().template().passwordSecret(),
                new AuthSpec.SecretRef(generatedSecret(parent), NodeSecret.PASSWORD_KEY));
    }

    /// The name of the password Secret of a sharded set whose template names none.
    public static String generatedSecret(RedisShardedSet parent) {
        return Names.generatedSecret(Objects.requireNonNullElse(
                parent.getSpec().adopt(), parent.getMetadata().getName()));
    }

    /// The host to which clients are redirected for a shard; empty until its Service exists. With the user's own
    /// certificate it is the Service's DNS name, because that certificate cannot name IPs that are assigned later.
    public static Optional<String> announcedHost(RedisReplicaSet shard, List<String> serviceIps) {
        TlsSpec tls = shard.getSpec().tls();
        boolean isByName = tls != null && tls.secretName() != null;
        return serviceIps.stream().findFirst().map(ip -> isByName ? Names.masterHost(shard) : ip);
    }

    /// The master of the Redis Cluster in `spec.source` that a shard follows; null if there is none.
    static @Nullable SourceSpec source(RedisShardedSet parent, int index) {
        SourceSpec cluster = parent.getSpec().source();
        ClusterSourceStatus status = parent.getStatus().source();
        return cluster == null || status == null || index >= status.masters().size()
                ? null
                : cluster.at(status.masters().get(index));
    }

    /// The host is omitted unless a certificate needs it, because each change of it is rolled out.
    private static ShardSpec.@Nullable External external(RedisShardedSet parent) {
        ExternalSpec spec = parent.getSpec().external();
        if (spec == null) {
            return null;
        }
        TlsSpec tls = parent.getSpec().template().tls();
        return new ShardSpec.External(Optional.ofNullable(parent.getStatus().external())
                .map(ExternalStatus::host)
                .or(() -> Optional.ofNullable(spec.announcedHost()))
                .filter(_ -> tls != null && tls.secretName() == null)
                .orElse(null));
    }

    /// Builds a shard's replica set, without UID and generation.
    public static RedisReplicaSet set(RedisShardedSet parent, int index) {
        ObjectNode spec = JSON.valueToTree(parent.getSpec().template());
        spec.set("shard", JSON.valueToTree(new ShardSpec(parent.getMetadata().getName(), index, external(parent))));
        putPasswordSecret(parent, index, spec);
        // A shard that is created after the first round gets its slots by migration, and must start empty.
        if (parent.getSpec().bootstrap() != null && parent.getStatus().term() == 0) {
            spec.set(
                    "bootstrap",
                    JSON.valueToTree(bootstrap(parent, parent.getSpec().bootstrap(), index)));
        }
        return withSpec(parent, index, spec);
    }

    /// A shard's `auth.secretRef`. An adopted set already uses the generated Secret, and naming it would restart its
    /// pods.
    static AuthSpec.@Nullable SecretRef passwordSecret(RedisShardedSet parent, int index) {
        return isAdopted(parent, index) ? parent.getSpec().template().passwordSecret() : passwordSecret(parent);
    }

    private static void putPasswordSecret(RedisShardedSet parent, int index, ObjectNode spec) {
        AuthSpec.SecretRef secret = passwordSecret(parent, index);
        if (secret != null) {
            spec.withObjectProperty("auth").set("secretRef", JSON.valueToTree(secret));
        } else if (spec.get("auth") instanceof ObjectNode auth) {
            auth.remove("secretRef");
        }
    }

    /// Builds a replica set that differs from its current spec only in `auth.secretRef`.
    static RedisReplicaSet withPasswordSecret(RedisShardedSet parent, int index, RedisReplicaSetSpec current) {
        ObjectNode spec = JSON.valueToTree(current);
        putPasswordSecret(parent, index, spec);
        return withSpec(parent, index, spec);
    }

    /// The latest point of an archive may move, so the other shards restore the one that shard 0 has found.
    private static BootstrapSpec bootstrap(RedisShardedSet parent, BootstrapSpec wanted, int index) {
        ArchiveChoice archive = wanted.fromArchive();
        Instant found = parent.getStatus().restoredTo();
        return archive != null && archive.wantsLatest() && found != null && index > 0
                ? new BootstrapSpec(null, archive.at(found), wanted.decryption())
                : wanted;
    }

    /// Builds a replica set that differs from its current spec only in `paused`, `hibernated` and `source`.
    static RedisReplicaSet suspended(
            RedisShardedSet parent, int index, RedisReplicaSetSpec current, boolean hibernated) {
        ObjectNode spec = JSON.valueToTree(current);
        spec.put("hibernated", hibernated);
        return withSpec(parent, index, spec);
    }

    /// Builds a shard's replica set with `tls.allowPlain`. If the template has no TLS, it keeps its current settings.
    static RedisReplicaSet withTlsAndPlaintext(RedisShardedSet parent, int index, RedisReplicaSetSpec current) {
        ObjectNode spec = JSON.valueToTree(set(parent, index).getSpec());
        if (!spec.hasNonNull("tls")) {
            spec.set("tls", JSON.valueToTree(current.tls()));
        }
        spec.withObjectProperty("tls").put("allowPlain", true);
        return withSpec(parent, index, spec);
    }

    private static RedisReplicaSet withSpec(RedisShardedSet parent, int index, ObjectNode spec) {
        spec.put("paused", isPaused(parent, index));
        spec.set("source", JSON.valueToTree(source(parent, index)));
        RedisReplicaSet set = new RedisReplicaSet();
        set.setMetadata(Metadata.owned(parent, name(parent, index)).build());
        set.setSpec(JSON.convertValue(spec, RedisReplicaSetSpec.class));
        return set;
    }
}
