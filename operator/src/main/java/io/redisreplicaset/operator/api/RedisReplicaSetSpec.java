package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The desired state of a replica set. [SpecReader] always applies the schema's defaults, even without an API server.
///
/// Unknown fields from a newer release are dropped. A spec that cannot be parsed is replaced by the defaults, with the
/// error in `unreadable`, and [SpecRules] rejects it. Both are safe because the operator never writes a spec back.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonDeserialize(using = SpecReader.class)
@ValidationRule(
        value = "self.durability == 'Async' || self.replicas >= " + Bounds.MIN_REPLICAS_FOR_QUORUM,
        fieldPath = ".durability",
        message = "Quorum needs 3 replicas or more")
@ValidationRule(
        value = "self.durability != 'QuorumFsync' || (has(self.persistence) && self.persistence.enabled)",
        fieldPath = ".durability",
        message = "QuorumFsync needs persistence.enabled")
@ValidationRule(
        value = "!has(self.nodeSelector) || self.nodeSelector.all(k, " + LabelSyntax.KEY_CEL
                + " && self.nodeSelector[k].matches('" + LabelSyntax.VALUE_REGEX + "'))",
        fieldPath = ".nodeSelector",
        message = "must be valid labels")
@ValidationRule(
        value = "!has(self.podLabels) || self.podLabels.all(k, " + LabelSyntax.USER_KEY_CEL
                + " && self.podLabels[k].matches('" + LabelSyntax.VALUE_REGEX + "'))",
        fieldPath = ".podLabels",
        message = "must be valid labels whose keys are not reserved for the operator")
@ValidationRule(
        value = "!has(self.podAnnotations) || self.podAnnotations.all(k, " + LabelSyntax.USER_KEY_CEL + ")",
        fieldPath = ".podAnnotations",
        message = "must have valid annotation keys that are not reserved for the operator")
@ValidationRule(
        value = "!self.hibernated || self.persistence.enabled",
        fieldPath = ".hibernated",
        message = "hibernation needs persistence.enabled")
@ValidationRule(
        value = "!self.hibernated || !" + ConfigKeys.MAP_CEL + "[?'shutdown-on-sigterm'].hasValue()",
        fieldPath = ".hibernated",
        message = "hibernation needs the default of shutdown-on-sigterm, which saves")
@ValidationRule(
        value = "!has(self.bootstrap) || has(oldSelf.bootstrap)",
        fieldPath = ".bootstrap",
        message = "only a new set can be restored")
@ValidationRule(
        value = "!has(self.bootstrap) || !has(self.persistence.fromVolumeSnapshot)",
        fieldPath = ".bootstrap",
        message = "a set can be restored from a backup or from a VolumeSnapshot, but not both")
@ValidationRule(
        value = "self.podDisruptionBudget.maxUnavailable == 1"
                + " || 2 * self.podDisruptionBudget.maxUnavailable < self.replicas",
        fieldPath = ".podDisruptionBudget.maxUnavailable",
        message = "must be 1, or leave a majority of the replicas available")
@ValidationRule(
        value = "!has(self.topologySpreadConstraints) || self.topologySpreadConstraints.all(c,"
                + " has(c.topologyKey) && c.topologyKey != '' && has(c.maxSkew) && c.maxSkew >= 1"
                + " && has(c.whenUnsatisfiable) && c.whenUnsatisfiable in ['DoNotSchedule', 'ScheduleAnyway'])",
        fieldPath = ".topologySpreadConstraints",
        message = "each needs a topologyKey, a maxSkew of 1 or more, and whenUnsatisfiable DoNotSchedule or"
                + " ScheduleAnyway")
public record RedisReplicaSetSpec(
        @JsonPropertyDescription("Number of data nodes, the master included. `kubectl scale` changes it.")
        @Default("3")
        @Min(Bounds.MIN_REPLICAS)
        @Max(Bounds.MAX_REPLICAS)
        @SpecReplicas
        int replicas,

        @JsonPropertyDescription("Image of the data node. Default: the one that the operator is configured with,"
                + " so an upgrade of the operator brings a rolling update.")
        @Size(min = 1, max = Bounds.IMAGE_CHARS)
        @Nullable
        String image,

        @JsonPropertyDescription("When the image is pulled. Default: IfNotPresent.") @Nullable
        ImagePullPolicy imagePullPolicy,

        @JsonPropertyDescription("When a write is acknowledged. Async: at once, as Redis does. Quorum: once a "
                + "majority of the nodes holds the"
                + " write, so that no failover can lose it; needs three replicas. QuorumFsync: once a majority"
                + " has it on disk, so that no power cut can lose it either; needs persistence too.")
        @Default("Async")
        Durability durability,

        @JsonPropertyDescription("The replication topology.") @Default("{}")
        TopologySpec topology,

        @JsonPropertyDescription("Failure detection and automatic failover.") @Default("{}")
        FailoverSpec failover,

        @JsonPropertyDescription("Persistent storage of the data nodes.") @Default("{}")
        PersistenceSpec persistence,

        @JsonPropertyDescription(
                "Directives of redis.conf, key to value, for example repl-backlog-size: 64mb. A value is a string, a"
                        + " number or a boolean, and a size may be a quantity such as 2Gi. Keys that the operator owns,"
                        + " such as port, dir and requirepass, are refused by name. A change is tried on one replica and"
                        + " applied without a restart, except for the few keys that are read only at startup.")
        @Size(max = Bounds.CONFIG_ENTRIES)
        Map<String, @Size(max = Bounds.CONFIG_VALUE_CHARS) String> config,

        @JsonPropertyDescription("Passwords and users.") @Nullable
        AuthSpec auth,

        @JsonPropertyDescription("TLS for clients, between the nodes and from the operator; {} is enough. Enabling"
                + " or disabling it on a running set takes three rolling updates. Certificates "
                + "change without a restart.")
        @Nullable
        TlsSpec tls,

        @JsonPropertyDescription("A Redis, a Valkey or another set to replicate from. This set is read-only until "
                + "the annotation redisreplicaset.io/cutover. Existing data is replaced only after " + "approval.")
        @Nullable
        SourceSpec source,

        @JsonPropertyDescription("Requests and limits of each data node. A set that is created without any gets"
                + " status.defaultResources.")
        @Nullable
        ResourcesSpec resources,

        @JsonPropertyDescription("Labels that a Kubernetes node must have to run a data node.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.LABEL_VALUE_CHARS) String> nodeSelector,

        @JsonPropertyDescription("Tolerations of the data nodes, as in a pod.") @Size(max = Bounds.TOLERATIONS)
        List<Toleration> tolerations,

        @JsonPropertyDescription(
                "Scheduling constraints, as in a pod. They apply in addition to the spread over Kubernetes nodes.")
        @Nullable
        Affinity affinity,

        @JsonPropertyDescription("Additional labels of the pods. A change is applied without a restart.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.LABEL_VALUE_CHARS) String> podLabels,

        @JsonPropertyDescription("Additional annotations of the pods. A change is applied without a restart.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.ANNOTATION_VALUE_CHARS) String> podAnnotations,

        @JsonPropertyDescription("How long a terminating data node may take to switch over and save its data.")
        @Default("30")
        @Min(Bounds.MIN_GRACE_SECONDS)
        @Max(Bounds.MAX_GRACE_SECONDS)
        int terminationGracePeriodSeconds,

        @JsonPropertyDescription("Suspends reconciliation: no failover, no repair and no other change.")
        @Default("false")
        boolean paused,

        @JsonPropertyDescription("When true all data nodes save and shut down, the master first; PVCs, Services "
                + "and Secrets are kept. False restarts the set with its data. Requires " + "persistence.")
        @Default("false")
        boolean hibernated,

        @JsonPropertyDescription("Where backups go, when they are taken, and how many are kept.") @Nullable
        BackupPolicy backup,

        @JsonPropertyDescription(
                "Initial data of a new set. Once the set has started, it is not restored again and may be removed.")
        @Nullable
        BootstrapSpec bootstrap,

        @JsonPropertyDescription("The pace of a rolling update.") @Default("{}")
        UpdateSpec update,

        @JsonPropertyDescription("The Services that clients connect to.") @Default("{}")
        ServicesSpec services,

        @JsonPropertyDescription("A NetworkPolicy that restricts access to the data nodes.") @Default("{}")
        IngressSpec networkPolicy,

        @JsonPropertyDescription("How many nodes may be evicted at a time.") @Default("{}")
        DisruptionBudgetSpec podDisruptionBudget,

        @JsonPropertyDescription("Additional fields of the pods. A change is a rolling update.") @Nullable
        PodOverrides podTemplate,

        @JsonPropertyDescription("What the operator does when a Kubernetes node is lost.") @Default("{}")
        NodeFailureSpec nodeFailure,

        @JsonPropertyDescription(
                "How the pods are spread, as in a pod. A constraint without a labelSelector selects the"
                        + " pods of this set. One for kubernetes.io/hostname replaces the default spread over Kubernetes nodes,"
                        + " and one for topology.kubernetes.io/zone replaces topology.zoneSpread. A change is a rolling update.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<TopologySpreadConstraint> topologySpreadConstraints,

        @JsonPropertyDescription(
                "Labels and annotations of every object that the operator creates for the set. A change"
                        + " is applied without a restart.")
        @Nullable
        MetadataSpec inheritedMetadata,

        @JsonPropertyDescription(
                "Labels and annotations of the PVCs, existing ones too. They override inheritedMetadata.")
        @Nullable
        MetadataSpec pvcMetadata,

        @JsonPropertyDescription(
                "Set by the operator on the shards of a RedisShardedSet. Only shard.external can change.")
        @Nullable
        ShardSpec shard,

        @JsonPropertyDescription("When the operator checks that the replicas have the master's data.") @Nullable
        VerificationSpec verification,

        @JsonIgnore List<Problem> unreadable) {

    public RedisReplicaSetSpec {
        config = Absent.orEmpty(config);
        nodeSelector = Absent.orEmpty(nodeSelector);
        tolerations = Absent.orEmpty(tolerations);
        podLabels = Absent.orEmpty(podLabels);
        podAnnotations = Absent.orEmpty(podAnnotations);
        topologySpreadConstraints = Absent.orEmpty(topologySpreadConstraints);
        unreadable = Absent.orEmpty(unreadable);
    }

    /// Convenience constructor for a spec without `verification`.
    public RedisReplicaSetSpec(
            int replicas,
            @Nullable String image,
            @Nullable ImagePullPolicy imagePullPolicy,
            Durability durability,
            TopologySpec topology,
            FailoverSpec failover,
            PersistenceSpec persistence,
            Map<String, String> config,
            @Nullable AuthSpec auth,
            @Nullable TlsSpec tls,
            @Nullable SourceSpec source,
            @Nullable ResourcesSpec resources,
            Map<String, String> nodeSelector,
            List<Toleration> tolerations,
            @Nullable Affinity affinity,
            Map<String, String> podLabels,
            Map<String, String> podAnnotations,
            int terminationGracePeriodSeconds,
            boolean paused,
            boolean hibernated,
            @Nullable BackupPolicy backup,
            @Nullable BootstrapSpec bootstrap,
            UpdateSpec update,
            ServicesSpec services,
            IngressSpec networkPolicy,
            DisruptionBudgetSpec podDisruptionBudget,
            @Nullable PodOverrides podTemplate,
            NodeFailureSpec nodeFailure,
            List<TopologySpreadConstraint> topologySpreadConstraints,
            @Nullable MetadataSpec inheritedMetadata,
            @Nullable MetadataSpec pvcMetadata,
            @Nullable ShardSpec shard,
            List<Problem> unreadable) {
        this(
                replicas,
                image,
                imagePullPolicy,
                durability,
                topology,
                failover,
                persistence,
                config,
                auth,
                tls,
                source,
                resources,
                nodeSelector,
                tolerations,
                affinity,
                podLabels,
                podAnnotations,
                terminationGracePeriodSeconds,
                paused,
                hibernated,
                backup,
                bootstrap,
                update,
                services,
                networkPolicy,
                podDisruptionBudget,
                podTemplate,
                nodeFailure,
                topologySpreadConstraints,
                inheritedMetadata,
                pvcMetadata,
                shard,
                null,
                unreadable);
    }

    /// Convenience constructor for a replica set that is not a shard.
    public RedisReplicaSetSpec(
            int replicas,
            @Nullable String image,
            @Nullable ImagePullPolicy imagePullPolicy,
            Durability durability,
            TopologySpec topology,
            FailoverSpec failover,
            PersistenceSpec persistence,
            Map<String, String> config,
            @Nullable AuthSpec auth,
            @Nullable TlsSpec tls,
            @Nullable SourceSpec source,
            @Nullable ResourcesSpec resources,
            Map<String, String> nodeSelector,
            List<Toleration> tolerations,
            @Nullable Affinity affinity,
            Map<String, String> podLabels,
            Map<String, String> podAnnotations,
            int terminationGracePeriodSeconds,
            boolean paused,
            boolean hibernated,
            @Nullable BackupPolicy backup,
            @Nullable BootstrapSpec bootstrap,
            UpdateSpec update,
            ServicesSpec services,
            IngressSpec networkPolicy,
            DisruptionBudgetSpec podDisruptionBudget,
            @Nullable PodOverrides podTemplate,
            NodeFailureSpec nodeFailure,
            List<TopologySpreadConstraint> topologySpreadConstraints,
            @Nullable MetadataSpec inheritedMetadata,
            @Nullable MetadataSpec pvcMetadata,
            List<Problem> unreadable) {
        this(
                replicas,
                image,
                imagePullPolicy,
                durability,
                topology,
                failover,
                persistence,
                config,
                auth,
                tls,
                source,
                resources,
                nodeSelector,
                tolerations,
                affinity,
                podLabels,
                podAnnotations,
                terminationGracePeriodSeconds,
                paused,
                hibernated,
                backup,
                bootstrap,
                update,
                services,
                networkPolicy,
                podDisruptionBudget,
                podTemplate,
                nodeFailure,
                topologySpreadConstraints,
                inheritedMetadata,
                pvcMetadata,
                null,
                unreadable);
    }

    /// Convenience constructor that leaves `nodeFailure`, `topologySpreadConstraints` and extra metadata at defaults.
    public RedisReplicaSetSpec(
            int replicas,
            @Nullable String image,
            @Nullable ImagePullPolicy imagePullPolicy,
            Durability durability,
            TopologySpec topology,
            FailoverSpec failover,
            PersistenceSpec persistence,
            Map<String, String> config,
            @Nullable AuthSpec auth,
            @Nullable TlsSpec tls,
            @Nullable SourceSpec source,
            @Nullable ResourcesSpec resources,
            Map<String, String> nodeSelector,
            List<Toleration> tolerations,
            @Nullable Affinity affinity,
            Map<String, String> podLabels,
            Map<String, String> podAnnotations,
            int terminationGracePeriodSeconds,
            boolean paused,
            boolean hibernated,
            @Nullable BackupPolicy backup,
            @Nullable BootstrapSpec bootstrap,
            UpdateSpec update,
            ServicesSpec services,
            IngressSpec networkPolicy,
            DisruptionBudgetSpec podDisruptionBudget,
            @Nullable PodOverrides podTemplate,
            List<Problem> unreadable) {
        this(
                replicas,
                image,
                imagePullPolicy,
                durability,
                topology,
                failover,
                persistence,
                config,
                auth,
                tls,
                source,
                resources,
                nodeSelector,
                tolerations,
                affinity,
                podLabels,
                podAnnotations,
                terminationGracePeriodSeconds,
                paused,
                hibernated,
                backup,
                bootstrap,
                update,
                services,
                networkPolicy,
                podDisruptionBudget,
                podTemplate,
                defaults().nodeFailure(),
                List.of(),
                null,
                null,
                unreadable);
    }

    /// Returns the spec with every field at its default.
    public static RedisReplicaSetSpec defaults() {
        return SpecReader.DEFAULT_SPEC;
    }

    /// Returns what a master does when it cannot reach a majority.
    ///
    /// By default it refuses writes if the replica set has three or more nodes. A smaller one cannot elect a new
    /// master, so refusing writes there would turn one failure into an outage.
    public Isolation isolation() {
        if (failover.isolation() != null) {
            return failover.isolation();
        }
        return replicas >= Bounds.MIN_REPLICAS_FOR_QUORUM ? Isolation.CLOSE_WRITES : Isolation.KEEP_WRITING;
    }

    /// How long a partitioned master still accepts writes.
    public int isolationTimeoutMillis() {
        Integer written = failover.isolationTimeoutMillis();
        return written == null ? failover.detectionTimeoutMillis() : written;
    }

    /// How long one command or script may run.
    public int busyTimeoutMillis() {
        Integer written = failover.busyTimeoutMillis();
        return written == null ? FailoverSpec.DEFAULT_BUSY_TIMEOUT_MILLIS : written;
    }

    /// Whether clients may be the user `default` without a password.
    public boolean allowsPasswordless() {
        return auth != null
                && auth.defaultUser() != null
                && Boolean.TRUE.equals(auth.defaultUser().passwordless());
    }

    /// The Secret that the user named for the password, if any.
    public AuthSpec.@Nullable SecretRef passwordSecret() {
        return auth == null ? null : auth.secretRef();
    }
}
