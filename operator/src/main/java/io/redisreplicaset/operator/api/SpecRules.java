package io.redisreplicaset.operator.api;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Validates a spec in Java, repeating the rules of the CRD schema.
///
/// The API server may be too old to enforce the rules, or an object may predate them. An invalid spec is not applied,
/// and gets `Accepted=False` with these errors. Tests run one table of specs against both this class and a real API
/// server.
public final class SpecRules {
    private static final Problem VOLUMES_REMOVED =
            new Problem("spec.persistence.enabled", "true, since the members have volumes", "false");

    private final List<Problem> problems = new ArrayList<>();

    private SpecRules() {}

    /// Returns all validation errors of a replica set, in field order.
    ///
    /// @param old the last accepted spec, or null for a new replica set
    public static List<Problem> problems(RedisReplicaSet set, @Nullable RedisReplicaSetSpec old) {
        String name = set.getMetadata().getName();
        boolean hasStarted = set.getStatus().epoch() > 0;
        List<Problem> all = new ArrayList<>(hasStarted ? existingNameProblems(name) : nameProblems(name));
        all.addAll(problems(set.getSpec(), old));
        if (!hasStarted) {
            RestoreTimeRules.weekdayProblem(set.getSpec().bootstrap()).ifPresent(all::add);
        }
        if (set.getStatus().conditions().stream().anyMatch(each -> each.reason().equals(Reason.VOLUME_ADDING.word()))) {
            all.remove(VOLUMES_REMOVED);
        }
        ShardSpec shard = set.getSpec().shard();
        boolean isEdited = shard != null && old != null && old.shard() == null;
        boolean isRenamedCopy = shard != null && !hasStarted && !(shard.of() + "-s" + shard.index()).equals(name);
        if ((isEdited || isRenamedCopy) && !belongsToShardedSet(set)) {
            all.add(new Problem(
                    "spec.shard", "no value (name this set in spec.adopt of a RedisShardedSet)", "a shard"));
        }
        return List.copyOf(all);
    }

    /// Returns all validation errors of a spec.
    ///
    /// @param old the last accepted spec, or null for a new replica set
    public static List<Problem> problems(RedisReplicaSetSpec spec, @Nullable RedisReplicaSetSpec old) {
        if (!spec.unreadable().isEmpty()) {
            return spec.unreadable();
        }
        SpecRules rules = new SpecRules();
        rules.nodes(spec);
        rules.failover(spec.failover());
        rules.persistence(spec.persistence());
        rules.config(spec.config());
        rules.problems.addAll(AuthRules.problems(spec.auth()));
        rules.resources(spec.resources());
        rules.scheduling(spec);
        rules.shard(spec.shard());
        new BackupRules(rules).check(spec, old);
        new EncryptionRules(rules).check(spec.backup(), spec.bootstrap());
        new RestoreTestRules(rules).check(spec.backup());
        if (spec.verification() != null) {
            new BackupRules(rules)
                    .schedule("spec.verification.schedule", spec.verification().schedule());
        }
        new MetadataRules(rules).check(spec);
        new OperationalRules(rules).check(spec);
        new PlacementRules(rules).check(spec);
        new SourceRules(rules).check(spec.source());
        if (old != null && old.unreadable().isEmpty()) {
            rules.changes(spec, old);
        }
        return List.copyOf(rules.problems);
    }

    static List<Problem> externalProblems(@Nullable ExternalSpec external) {
        SpecRules rules = new SpecRules();
        if (external != null) {
            new OperationalRules(rules).external(external);
            new MetadataRules(rules)
                    .serviceMetadata("spec.external", new MetadataSpec(external.labels(), external.annotations()));
        }
        return List.copyOf(rules.problems);
    }

    static List<Problem> externalPortProblems(@Nullable PodOverrides pods) {
        SpecRules rules = new SpecRules();
        if (pods != null) {
            new PodRules(rules).checkExternal(pods);
        }
        return List.copyOf(rules.problems);
    }

    static List<Problem> backupProblems(RedisShardedSetSpec spec) {
        SpecRules rules = new SpecRules();
        new BackupRules(rules).check(spec);
        new EncryptionRules(rules).check(spec.backup(), spec.bootstrap());
        new RestoreTestRules(rules).check(spec.backup());
        return List.copyOf(rules.problems);
    }

    /// Returns the validation errors of a replica set's name.
    public static List<Problem> nameProblems(@Nullable String name) {
        if (name == null || !SetName.isValid(name)) {
            return List.of(new Problem(
                    "metadata.name",
                    "a DNS label of at most " + Bounds.SET_NAME_CHARS + " characters that starts with a letter",
                    String.valueOf(name)));
        }
        if (SetName.isReserved(name)) {
            return List.of(new Problem(
                    "metadata.name",
                    "a name that does not end in -ro, -nodes or -sentinel: these are the names of Services",
                    name));
        }
        return List.of();
    }

    static List<Problem> sourceProblems(RedisShardedSetSpec spec) {
        SpecRules rules = new SpecRules();
        new SourceRules(rules).check(spec.source());
        if (spec.source() != null && (spec.adopt() != null || spec.bootstrap() != null)) {
            rules.problem(
                    "spec.source",
                    "no value (only an empty set imports a cluster)",
                    spec.source().host());
        }
        return List.copyOf(rules.problems);
    }

    /// Validates the name of an existing set. Unlike [#nameProblems] it accepts the suffix `-sentinel`, which an
    /// earlier release allowed.
    static List<Problem> existingNameProblems(@Nullable String name) {
        boolean wasAllowed = name != null && SetName.isValid(name) && name.endsWith(SetName.SENTINEL_ENDING);
        return wasAllowed ? List.of() : nameProblems(name);
    }

    private void nodes(RedisReplicaSetSpec spec) {
        range("spec.replicas", spec.replicas(), Bounds.MIN_REPLICAS, Bounds.MAX_REPLICAS);
        length("spec.image", spec.image(), Bounds.IMAGE_CHARS);
        if (spec.durability().waitsForQuorum() && spec.replicas() < Bounds.MIN_REPLICAS_FOR_QUORUM) {
            problem(
                    "spec.durability",
                    "Async, or " + Bounds.MIN_REPLICAS_FOR_QUORUM + " replicas or more",
                    spec.durability().word() + " with " + spec.replicas());
        }
        if (spec.durability() == Durability.QUORUM_FSYNC && !spec.persistence().enabled()) {
            problem(
                    "spec.durability",
                    "Async or Quorum unless persistence.enabled is true",
                    "QuorumFsync without volumes");
        }
        if (!spec.durability().waitsForQuorum()
                && "yes".equalsIgnoreCase(spec.config().get(ConfigKeys.LINEARIZABLE_READS))) {
            problem(
                    entry("spec.config", ConfigKeys.LINEARIZABLE_READS),
                    "no, or spec.durability Quorum or QuorumFsync",
                    "yes with Async");
        }
        range(
                "spec.terminationGracePeriodSeconds",
                spec.terminationGracePeriodSeconds(),
                Bounds.MIN_GRACE_SECONDS,
                Bounds.MAX_GRACE_SECONDS);
    }

    private void failover(FailoverSpec failover) {
        range(
                "spec.failover.detectionTimeoutMillis",
                failover.detectionTimeoutMillis(),
                Bounds.MIN_TIMEOUT_MILLIS,
                Bounds.MAX_TIMEOUT_MILLIS);
        Integer busy = failover.busyTimeoutMillis();
        if (busy != null) {
            range(
                    "spec.failover.busyTimeoutMillis",
                    busy,
                    Bounds.MIN_BUSY_TIMEOUT_MILLIS,
                    Bounds.MAX_BUSY_TIMEOUT_MILLIS);
        }
        Integer lossDelay = failover.acceptDataLossAfterSeconds();
        if (lossDelay != null) {
            range("spec.failover.acceptDataLossAfterSeconds", lossDelay, 1, Bounds.MAX_DATA_LOSS_DELAY_SECONDS);
        }
        Integer isolation = failover.isolationTimeoutMillis();
        if (isolation != null) {
            range(
                    "spec.failover.isolationTimeoutMillis",
                    isolation,
                    Bounds.MIN_TIMEOUT_MILLIS,
                    Bounds.MAX_TIMEOUT_MILLIS);
        }
    }

    private void persistence(PersistenceSpec persistence) {
        Quantity size = persistence.size();
        if (size == null) {
            if (persistence.enabled()) {
                problem("spec.persistence.size", "a size, for example 10Gi", "nothing");
            }
        } else if (!QuantitySyntax.isQuantity(size)) {
            problem("spec.persistence.size", "a quantity, for example 10Gi", size.toString());
        } else if (size.getNumericalAmount().signum() <= 0) {
            problem("spec.persistence.size", "more than 0", size.toString());
        }
        length("spec.persistence.storageClassName", persistence.storageClassName(), Bounds.OBJECT_NAME_CHARS);
    }

    private void config(Map<String, String> config) {
        entries("spec.config", config, Bounds.CONFIG_ENTRIES);
        config.forEach((key, value) -> {
            String field = entry("spec.config", key);
            if (!ConfigKeys.isDirective(key)) {
                problem(field, "a redis.conf directive in lower case", "'" + key + "'");
            } else if (ConfigKeys.isOwned(key)) {
                problem(field, "a key that the operator does not own", "'" + key + "'");
            } else if (value.length() > Bounds.CONFIG_VALUE_CHARS) {
                problem(field, "at most " + Bounds.CONFIG_VALUE_CHARS + " characters", value.length() + " characters");
            } else if (!ConfigKeys.isGoodValue(value)) {
                problem(field, "one line that does not start with --", "'" + value.strip() + "'");
            }
        });
    }

    private void resources(@Nullable ResourcesSpec resources) {
        if (resources == null) {
            return;
        }
        quantities("spec.resources.requests", resources.requests());
        quantities("spec.resources.limits", resources.limits());
    }

    void quantities(String field, Map<String, Quantity> amounts) {
        entries(field, amounts, Bounds.RESOURCE_ENTRIES);
        amounts.forEach((name, amount) -> {
            if (!QuantitySyntax.isQuantity(amount)) {
                problem(entry(field, name), "a quantity, for example 500m or 1Gi", amount.toString());
            }
        });
    }

    private void scheduling(RedisReplicaSetSpec spec) {
        entries("spec.nodeSelector", spec.nodeSelector(), Bounds.LABEL_ENTRIES);
        spec.nodeSelector().forEach((key, value) -> {
            if (!LabelSyntax.isKey(key) || !LabelSyntax.isValue(value)) {
                problem(entry("spec.nodeSelector", key), "a label", key + "=" + value);
            }
        });
        if (spec.tolerations().size() > Bounds.TOLERATIONS) {
            problem(
                    "spec.tolerations",
                    "at most " + Bounds.TOLERATIONS,
                    String.valueOf(spec.tolerations().size()));
        }
    }

    private static boolean belongsToShardedSet(RedisReplicaSet set) {
        return set.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> RedisShardedSet.KIND.equals(owner.getKind()));
    }

    private void shard(@Nullable ShardSpec shard) {
        if (shard == null) {
            return;
        }
        if (!ShardedSetRules.isValidName(shard.of())) {
            problem("spec.shard.of", "the name of a RedisShardedSet", Objects.toString(shard.of(), "nothing"));
        }
        range("spec.shard.index", shard.index(), 0, Bounds.MAX_SHARDS - 1);
    }

    private void changes(RedisReplicaSetSpec spec, RedisReplicaSetSpec old) {
        ShardSpec shard = old.shard();
        if (shard != null && !shard.isSameShard(spec.shard())) {
            problem("spec.shard", "shard " + shard.index() + " of " + shard.of() + " as before", "a change");
        }
        if (old.hibernated() && spec.replicas() < old.replicas()) {
            problem(
                    "spec.replicas",
                    old.replicas() + " or more while the set is hibernated",
                    String.valueOf(spec.replicas()));
        }
        if (!spec.persistence().enabled() && old.persistence().enabled()) {
            problems.add(VOLUMES_REMOVED);
        }
    }

    static @Nullable BigDecimal amount(@Nullable Quantity size) {
        return size == null || !QuantitySyntax.isQuantity(size) ? null : size.getNumericalAmount();
    }

    /// Formats the field path of a map entry, as Kubernetes does.
    static String entry(String map, String key) {
        return map + "[" + key + "]";
    }

    void range(String field, int value, int min, int max) {
        if (value < min || value > max) {
            problem(field, min + " to " + max, String.valueOf(value));
        }
    }

    /// Validates the length of an optional string. Null means omitted and is valid.
    void length(String field, @Nullable String value, int maxChars) {
        if (value != null && (value.isEmpty() || value.length() > maxChars)) {
            problem(field, "1 to " + maxChars + " characters", value.length() + " characters");
        }
    }

    void entries(String field, Map<String, ?> map, int max) {
        if (map.size() > max) {
            problem(field, "at most " + max + " entries", String.valueOf(map.size()));
        }
    }

    void problem(String field, String wanted, String got) {
        problems.add(new Problem(field, wanted, got));
    }
}
