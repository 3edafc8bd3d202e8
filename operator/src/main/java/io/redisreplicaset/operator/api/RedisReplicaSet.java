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
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The custom resource for one master and its replicas, which all hold the same data.
///
/// Printer columns are declared in the order in which `kubectl get` shows them.
@Group(RedisReplicaSet.GROUP)
@Version(RedisReplicaSet.VERSION)
@Kind("RedisReplicaSet")
@Singular("redisreplicaset")
@Plural("redisreplicasets")
@ShortNames("rrs")
@Categories("all")
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
        value = "self.metadata.name.matches('" + SetName.REGEX + "')",
        message = "metadata.name must be a DNS label of at most 50 characters that starts with a letter")
@ValidationRule(
        value = SetName.RESERVED_CEL,
        message = "metadata.name must not end in -ro, -nodes or -sentinel: these are the names of Services")
@ValidationRule(
        value = RedisReplicaSet.NEVER_STARTED_CEL
                + " || self.spec.persistence.enabled || !oldSelf.spec.persistence.enabled || "
                + RedisReplicaSet.ADDING_VOLUMES_CEL,
        fieldPath = ".spec.persistence.enabled",
        message = "persistence cannot be switched off once the members have volumes")
@ValidationRule(
        value = RedisReplicaSet.NEVER_STARTED_CEL
                + " || !oldSelf.spec.hibernated || self.spec.replicas >= oldSelf.spec.replicas",
        fieldPath = ".spec.replicas",
        message = "a hibernated set cannot be scaled down: resume it first")
@AdditionalPrinterColumn(name = "REPLICAS", jsonPath = ".spec.replicas", type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(
        name = "READY",
        jsonPath = ".status.readyReplicas",
        type = AdditionalPrinterColumn.Type.INTEGER)
@AdditionalPrinterColumn(name = "MASTER", jsonPath = ".status.master", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "PHASE", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "AGE",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
@AdditionalPrinterColumn(
        name = "EPOCH",
        jsonPath = ".status.epoch",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
@AdditionalPrinterColumn(
        name = "DURABILITY",
        jsonPath = ".status.durability",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "TOPOLOGY",
        jsonPath = ".spec.topology.type",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "LAST-FAILOVER",
        jsonPath = ".status.lastFailover.at",
        type = AdditionalPrinterColumn.Type.DATE,
        priority = 1)
@AdditionalPrinterColumn(
        name = "SOURCE",
        jsonPath = ".status.source.state",
        type = AdditionalPrinterColumn.Type.STRING,
        priority = 1)
@AdditionalPrinterColumn(
        name = "SOURCE-LAG",
        jsonPath = ".status.source.lagSeconds",
        type = AdditionalPrinterColumn.Type.INTEGER,
        priority = 1)
public final class RedisReplicaSet extends CustomResource<RedisReplicaSetSpec, RedisReplicaSetStatus>
        implements Namespaced, BackupSubject {
    public static final String GROUP = "redisreplicaset.io";
    public static final String VERSION = "v1alpha1";

    /// Internal annotation with the id of an earlier replica set whose PVCs or pods this one reuses.
    public static final String SET_ID = GROUP + "/set-id";

    /// Internal annotation on a new replica set that is restored from a VolumeSnapshot, until it has a master.
    public static final String RESTORING = GROUP + "/restoring";

    /// A CEL expression that is true until the replica set holds its first election. Until then the spec has had no
    /// effect, so even immutable fields may be changed.
    static final String NEVER_STARTED_CEL = "oldSelf.?status.?epoch.orValue(0) == 0";

    /// A CEL expression that is true while a data node has yet to get its first volume. Until then the user can take
    /// that change back, for example because the cluster provisions no volumes.
    static final String ADDING_VOLUMES_CEL = "(has(oldSelf.status) && has(oldSelf.status.conditions)"
            + " && oldSelf.status.conditions.exists(each, each.reason == 'VolumeAdding'))";

    @Serial
    private static final long serialVersionUID = 1L;

    @Override
    protected RedisReplicaSetSpec initSpec() {
        return RedisReplicaSetSpec.defaults();
    }

    @Override
    public @Nullable BackupPolicy backupPolicy() {
        return getSpec().backup();
    }

    @Override
    public RedisReplicaSetSpec nodeSpec() {
        return getSpec();
    }

    @Override
    protected RedisReplicaSetStatus initStatus() {
        return RedisReplicaSetStatus.empty();
    }

    /// Returns a copy of this resource with the given spec and `metadata.generation`.
    public RedisReplicaSet withSpec(RedisReplicaSetSpec other, long generation) {
        RedisReplicaSet copy = new RedisReplicaSet();
        copy.setMetadata(getMetadata().edit().withGeneration(generation).build());
        copy.setSpec(other);
        copy.setStatus(getStatus());
        return copy;
    }

    /// Whether this replica set is being restored from a VolumeSnapshot: its `restoring` annotation holds its own
    /// UID. A copied resource has another UID, so it keeps its volumes and does not restore again.
    public boolean restoresVolumeSnapshot() {
        Map<String, String> annotations = getMetadata().getAnnotations();
        String uid = getMetadata().getUid();
        return uid != null && annotations != null && uid.equals(annotations.get(RESTORING));
    }
}
