package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/// The custom resource for cluster mode: 16,384 hash slots spread over replica sets, its shards.
@Group(RedisReplicaSet.GROUP)
@Version(RedisReplicaSet.VERSION)
@Kind(RedisShardedSet.KIND)
@Singular("redisshardedset")
@Plural("redisshardedsets")
@ShortNames("rrsharded")
@Categories("all")
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
        value = "self.metadata.name.matches('" + SetName.REGEX + "') && size(self.metadata.name) <= "
                + Bounds.SHARDED_SET_NAME_CHARS + " && !self.metadata.name.matches('"
                + ShardedSetRules.RESERVED_NAME_REGEX + "')",
        message = "metadata.name must be " + ShardedSetRules.VALID_NAME)
@ValidationRule(
        value = "!has(self.spec.adopt) || self.spec.adopt != self.metadata.name",
        fieldPath = ".spec.adopt",
        message = "must differ from metadata.name, because each set has a Service with its name")
@ValidationRule(
        value = "!has(self.spec.source) || !(has(self.spec.adopt) || has(self.spec.bootstrap))",
        fieldPath = ".spec.source",
        message = "only an empty set can import a cluster")
@ValidationRule(
        value = "oldSelf.?status.?shardCount.orValue(0) == 0"
                + " || (has(self.spec.adopt) ? has(oldSelf.spec.adopt) && self.spec.adopt == oldSelf.spec.adopt"
                + " : !has(oldSelf.spec.adopt))",
        fieldPath = ".spec.adopt",
        message = "names the first shard, and cannot be changed once that exists")
@ValidationRule(
        value = RedisShardedSet.NEVER_STARTED_CEL
                + " || self.spec.template.persistence.enabled || !oldSelf.spec.template.persistence.enabled || "
                + RedisReplicaSet.ADDING_VOLUMES_CEL,
        fieldPath = ".spec.template.persistence.enabled",
        message = "persistence cannot be switched off once the members have volumes")
@ValidationRule(
        value = RedisShardedSet.NEVER_STARTED_CEL + " || !oldSelf.spec.template.hibernated"
                + " || self.spec.template.replicas >= oldSelf.spec.template.replicas",
        fieldPath = ".spec.template.replicas",
        message = "a hibernated set cannot be scaled down: resume it first")
@ValidationRule(
        value = RedisShardedSet.NEVER_STARTED_CEL + " || has(self.spec.template.tls) == has(oldSelf.spec.template.tls)"
                + " || self.spec.template.?tls.?allowPlain.orValue(false)"
                + " || oldSelf.spec.template.?tls.?allowPlain.orValue(false)",
        fieldPath = ".spec.template.tls",
        message = "can be added or removed only with allowPlain: true, because the shards change one at a time")
@ValidationRule(
        value = "!has(self.spec.bootstrap) || has(oldSelf.spec.bootstrap)",
        fieldPath = ".spec.bootstrap",
        message = "only a new set can be restored")
@ValidationRule(
        value = "!has(self.spec.bootstrap) || !has(self.spec.adopt)",
        fieldPath = ".spec.bootstrap",
        message = "a set can restore a backup or adopt a replica set, but not both")
@ValidationRule(
        value = "!(" + RedisShardedSet.NEVER_STARTED_CEL + ") || !has(oldSelf.spec.bootstrap)"
                + " || !has(oldSelf.spec.bootstrap.fromBackup)"
                + " || (has(self.spec.bootstrap) && has(self.spec.bootstrap.fromBackup)"
                + " && (!has(oldSelf.spec.bootstrap.fromBackup.name) || (has(self.spec.bootstrap.fromBackup.name)"
                + " && self.spec.bootstrap.fromBackup.name == oldSelf.spec.bootstrap.fromBackup.name))"
                + " && (!has(oldSelf.spec.bootstrap.fromBackup.path) || (has(self.spec.bootstrap.fromBackup.path)"
                + " && self.spec.bootstrap.fromBackup.path == oldSelf.spec.bootstrap.fromBackup.path)))",
        fieldPath = ".spec.bootstrap",
        message = "must keep its name or path until all shards are restored: restore another backup into a set of"
                + " another name")
@ValidationRule(
        value = "!(" + RedisShardedSet.NEVER_STARTED_CEL + ") || !oldSelf.spec.?bootstrap.?fromArchive.hasValue()"
                + " || (self.spec.?bootstrap.?fromArchive.hasValue() && (!oldSelf.?status.?restoredTo.hasValue()"
                + " || self.spec.bootstrap.fromArchive.path == oldSelf.spec.bootstrap.fromArchive.path))",
        fieldPath = ".spec.bootstrap",
        message = "must keep its archive until all shards are restored: restore another into a set of another name")
@AdditionalPrinterColumn(name = "SHARDS", jsonPath = ".spec.shards", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "READY", jsonPath = ".status.readyShards", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "AGE",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "MESSAGE",
        jsonPath = ".status.phaseReason",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
public final class RedisShardedSet extends CustomResource<RedisShardedSetSpec, RedisShardedSetStatus>
        implements Namespaced, BackupSubject {
    public static final String KIND = "RedisShardedSet";

    /// A CEL expression that is true until slots are first assigned. Until then even immutable fields may change.
    static final String NEVER_STARTED_CEL = "oldSelf.?status.?term.orValue(0) == 0";

    @Serial
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable BackupPolicy backupPolicy() {
        return getSpec().backup();
    }

    @Override
    public RedisReplicaSetSpec nodeSpec() {
        return getSpec().template();
    }

    @Override
    protected RedisShardedSetStatus initStatus() {
        return RedisShardedSetStatus.EMPTY;
    }

    /// Returns a copy of this resource with the given status.
    public RedisShardedSet withStatus(RedisShardedSetStatus other) {
        RedisShardedSet copy = new RedisShardedSet();
        copy.setMetadata(getMetadata());
        copy.setSpec(getSpec());
        copy.setStatus(other);
        return copy;
    }
}
