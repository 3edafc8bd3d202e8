package io.redisreplicaset.operator.api;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates `spec.backup` and `spec.bootstrap`. [StoreRules] does so for their backup stores.
final class BackupRules {
    static final int PREFIX_CHARS = 256;
    static final int PATH_CHARS = 1_024;
    static final int SHA256_CHARS = 64;
    static final int SCHEDULE_CHARS = 128;
    static final int MAX_KEEP = 365;
    static final int MIN_TIMEOUT_SECONDS = 30;
    static final int MAX_TIMEOUT_SECONDS = 86_400;

    /// A path, which may be pasted with quotes, stray slashes, and its store's URL or PVC in front.
    static final String PATH_REGEX = "^\\s*[\"']?(\\w+://[-\\w.:]+/|PVC [-\\w.]+: *)?/*" + StoreRules.WORD + "(/+"
            + StoreRules.WORD + ")*/*[\"']?\\s*$";

    static final String FLUSH_REGEX = "^[0-9]{8}T[0-9]{6}Z-[0-9]+$";
    static final String SHA256_REGEX = "^[0-9a-f]{64}$";

    /// Checks only that a cron expression has five fields. Invalid values are reported in the `BackedUp` condition
    /// instead, because a wrong hour should not make the operator reject the whole spec.
    static final String SCHEDULE_REGEX = "^[-0-9A-Za-z*,/]+( +[-0-9A-Za-z*,/]+){4}$";

    private final SpecRules rules;
    private final StoreRules stores;

    BackupRules(SpecRules rules) {
        this.rules = rules;
        this.stores = new StoreRules(rules);
    }

    /// Reports the problems in the spec's backup and bootstrap settings.
    ///
    /// @param old the last accepted spec; null for a new replica set
    void check(RedisReplicaSetSpec spec, @Nullable RedisReplicaSetSpec old) {
        if (spec.backup() != null) {
            policy(spec.backup());
        }
        if (spec.bootstrap() == null) {
            return;
        }
        bootstrap(spec.bootstrap());
        if (spec.persistence().fromVolumeSnapshot() != null) {
            rules.problem("spec.bootstrap", "no value, since the set is restored from a VolumeSnapshot", "a backup");
        }
        if (old != null && old.unreadable().isEmpty() && old.bootstrap() == null) {
            rules.problem("spec.bootstrap", "no value, since only a new set is restored", "a backup");
        }
    }

    /// Reports the problems in a sharded set's backup and bootstrap settings.
    void check(RedisShardedSetSpec spec) {
        if (spec.backup() != null) {
            policy(spec.backup());
        }
        if (spec.bootstrap() != null) {
            bootstrap(spec.bootstrap());
            if (spec.adopt() != null) {
                rules.problem("spec.bootstrap", "no value, since the set adopts " + spec.adopt(), "a backup");
            }
        }
    }

    void schedule(String field, @Nullable String cron) {
        text(field, cron, SCHEDULE_CHARS, SCHEDULE_REGEX, "a five-field cron expression");
    }

    private void policy(BackupPolicy policy) {
        stores.store("spec.backup.store", policy.store());
        schedule("spec.backup.schedule", policy.schedule());
        new MetadataRules(rules).metadata("spec.backup.jobMetadata", policy.jobMetadata());
        rules.range("spec.backup.keep", policy.kept(), 1, MAX_KEEP);
        int seconds = (int) BackupPolicy.timeout(policy).toSeconds();
        rules.range("spec.backup.timeoutSeconds", seconds, MIN_TIMEOUT_SECONDS, MAX_TIMEOUT_SECONDS);
        if (policy.resources() != null) {
            rules.quantities(
                    "spec.backup.resources.requests", policy.resources().requests());
            rules.quantities("spec.backup.resources.limits", policy.resources().limits());
        }
        ArchivePolicy archive = policy.archive();
        if (archive != null) {
            int interval = (int) archive.interval().toSeconds();
            rules.range("spec.backup.archive.intervalSeconds", interval, 1, ArchivePolicy.MAX_INTERVAL_SECONDS);
            int hours = (int) archive.retention().toHours();
            rules.range("spec.backup.archive.retentionHours", hours, 1, ArchivePolicy.MAX_RETENTION_HOURS);
            if (archive.spoolVolume() != null) {
                spool(archive.spoolVolume());
            }
        }
    }

    private void spool(SpoolVolumeSpec spool) {
        String field = "spec.backup.archive.spoolVolume";
        if (spool.size() != null && !QuantitySyntax.isQuantity(spool.size())) {
            rules.problem(
                    field + ".size", "a quantity, for example 1Gi", spool.size().toString());
        }
        rules.length(field + ".storageClassName", spool.storageClassName(), Bounds.OBJECT_NAME_CHARS);
    }

    private void bootstrap(BootstrapSpec bootstrap) {
        if (bootstrap.fromArchive() == null) {
            choice(bootstrap.fromBackup());
        } else if (bootstrap.fromBackup() == null) {
            choice(bootstrap.fromArchive());
        } else {
            rules.problem("spec.bootstrap", "either fromBackup or fromArchive", "both");
        }
    }

    private void choice(ArchiveChoice choice) {
        String field = "spec.bootstrap.fromArchive";
        stores.store(field + ".store", choice.store());
        stores.path(field + ".path", Objects.toString(choice.path(), ""), PATH_CHARS, choice.store());
        ArchiveChoice.Until until = choice.until();
        if (until == null) {
            return;
        }
        long given = Stream.of(until.time() != null, until.beforeFlush() != null, Boolean.TRUE.equals(until.latest()))
                .filter(isGiven -> isGiven)
                .count();
        if (given != 1) {
            rules.problem(field + ".until", "exactly one of time, beforeFlush and latest: true", given + " of them");
        }
        RestoreTimeRules.problem(until.time())
                .ifPresent(found -> rules.problem(found.field(), found.wanted(), found.got()));
        text(
                field + ".until.beforeFlush",
                until.beforeFlush(),
                ArchiveStatus.MAX_FLUSH_ID_CHARS,
                FLUSH_REGEX,
                "an id from kubectl rrs archive");
    }

    private void choice(@Nullable BackupChoice choice) {
        String field = "spec.bootstrap.fromBackup";
        if (choice == null) {
            rules.problem(field, "a backup", "nothing");
            return;
        }
        boolean isClear = choice.name() == null
                ? choice.store() != null && choice.path() != null
                : choice.store() == null && choice.path() == null && choice.sha256() == null;
        if (!isClear) {
            rules.problem(field, "either name alone, or store and path", "another combination");
        }
        if (choice.store() != null) {
            stores.store(field + ".store", choice.store());
        }
        TextRule.OBJECT_NAME.check(rules, field + ".name", choice.name());
        stores.path(field + ".path", choice.path(), PATH_CHARS, choice.store());
        text(field + ".sha256", choice.sha256(), SHA256_CHARS, SHA256_REGEX, "64 hex digits in lower case");
    }

    private void text(String field, @Nullable String value, int maxChars, String regex, String wanted) {
        new TextRule(maxChars, regex, wanted).check(rules, field, value);
    }
}
