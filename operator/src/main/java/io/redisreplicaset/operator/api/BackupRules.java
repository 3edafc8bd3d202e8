package io.redisreplicaset.operator.api;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates `spec.backup` and `spec.bootstrap`, including their backup stores.
final class BackupRules {
    static final int WORD_CHARS = 63;
    static final int PREFIX_CHARS = 256;
    static final int PATH_CHARS = 1_024;
    static final int SHA256_CHARS = 64;
    static final int SCHEDULE_CHARS = 128;
    static final int MAX_KEEP = 365;
    static final int MIN_TIMEOUT_SECONDS = 30;
    static final int MAX_TIMEOUT_SECONDS = 86_400;

    /// A path segment. It cannot start with a dot, which prevents directory traversal.
    private static final String WORD = "[A-Za-z0-9_][-A-Za-z0-9_.]*";

    static final String WORD_REGEX = "^" + WORD + "$";
    static final String PATH_REGEX = "^" + WORD + "(/" + WORD + ")*$";
    static final String FLUSH_REGEX = "^[0-9]{8}T[0-9]{6}Z-[0-9]+$";
    static final String SHA256_REGEX = "^[0-9a-f]{64}$";

    /// A valid S3 endpoint URL. Credentials are not allowed in it, because they would be visible in a pod's arguments.
    static final String ENDPOINT_REGEX = "^https?://[A-Za-z0-9][-A-Za-z0-9.]*(:[0-9]{1,5})?/?$";

    static final String PROXY_REGEX = "^http://[A-Za-z0-9][-A-Za-z0-9.]*:[0-9]{1,5}/?$";

    /// The prefix of the S3 server-side encryption algorithms that accept a `kmsKeyId`.
    static final String KMS = "aws:kms";

    static final String ENCRYPTION_REGEX = "^(AES256|aws:kms|aws:kms:dsse)$";
    static final String KMS_KEY_REGEX = "^[A-Za-z0-9][-A-Za-z0-9_.:/]*$";

    /// Checks only that a cron expression has five fields. Invalid values are reported in the `BackedUp` condition
    /// instead, because a wrong hour should not make the operator reject the whole spec.
    static final String SCHEDULE_REGEX = "^[-0-9A-Za-z*,/]+( +[-0-9A-Za-z*,/]+){4}$";

    private final SpecRules rules;

    BackupRules(SpecRules rules) {
        this.rules = rules;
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
        store("spec.backup.store", policy.store());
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
        store(field + ".store", choice.store());
        text(field + ".path", Objects.toString(choice.path(), ""), PATH_CHARS, PATH_REGEX, "a relative path");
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
        if (until.time() != null && choice.time().isEmpty()) {
            rules.problem(field + ".until.time", TimeSyntax.EXPECTED, "'" + until.time() + "'");
        }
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
            store(field + ".store", choice.store());
        }
        name(field + ".name", choice.name());
        text(field + ".path", choice.path(), PATH_CHARS, PATH_REGEX, "a relative path");
        text(field + ".sha256", choice.sha256(), SHA256_CHARS, SHA256_REGEX, "64 hex digits in lower case");
    }

    private void store(String field, @Nullable BackupStore store) {
        if (store == null || (store.s3() == null) == (store.claimName() == null)) {
            rules.problem(field, "either s3 or claimName", store == null || store.s3() == null ? "neither" : "both");
            return;
        }
        name(field + ".claimName", store.claimName());
        if (store.s3() != null) {
            bucket(field + ".s3", store.s3());
            login(field + ".s3", store.s3());
            encryption(field + ".s3", store.s3());
        }
    }

    private void bucket(String field, S3Spec s3) {
        text(field + ".bucket", Objects.toString(s3.bucket(), ""), WORD_CHARS, WORD_REGEX, "the name of a bucket");
        text(field + ".prefix", s3.prefix(), PREFIX_CHARS, PATH_REGEX, "a relative path");
        endpoint(field + ".endpoint", s3.endpoint());
        text(field + ".region", s3.region(), WORD_CHARS, WORD_REGEX, "the name of a region");
        text(field + ".proxy", s3.proxy(), Bounds.OBJECT_NAME_CHARS, PROXY_REGEX, "http://host:port");
    }

    private void login(String field, S3Spec s3) {
        name(field + ".secretName", s3.secretName());
        name(field + ".serviceAccountName", s3.serviceAccountName());
        endpoint(field + ".stsEndpoint", s3.stsEndpoint());
        if (s3.serviceAccountName() == null && s3.secretName() == null) {
            rules.problem(field + ".secretName", "the name of a Secret, or serviceAccountName", "neither");
        }
        if (s3.serviceAccountName() == null && s3.stsEndpoint() != null) {
            rules.problem(field + ".stsEndpoint", "nothing without serviceAccountName", "'" + s3.stsEndpoint() + "'");
        }
    }

    private void encryption(String field, S3Spec s3) {
        String algorithm = s3.serverSideEncryption();
        text(
                field + ".serverSideEncryption",
                algorithm,
                WORD_CHARS,
                ENCRYPTION_REGEX,
                "AES256, aws:kms or aws:kms:dsse");
        text(field + ".kmsKeyId", s3.kmsKeyId(), PATH_CHARS, KMS_KEY_REGEX, "the ID, ARN or alias of a KMS key");
        if (s3.kmsKeyId() != null && (algorithm == null || !algorithm.startsWith(KMS))) {
            rules.problem(
                    field + ".kmsKeyId",
                    "no value without serverSideEncryption aws:kms or aws:kms:dsse",
                    "'" + s3.kmsKeyId() + "'");
        }
    }

    private void endpoint(String field, @Nullable String value) {
        text(field, value, Bounds.OBJECT_NAME_CHARS, ENDPOINT_REGEX, "http(s)://host:port");
    }

    private void name(String field, @Nullable String value) {
        text(field, value, Bounds.OBJECT_NAME_CHARS, NameSyntax.OBJECT_REGEX, "the name of an object");
    }

    private void text(String field, @Nullable String value, int maxChars, String regex, String wanted) {
        if (value != null && value.length() > maxChars) {
            rules.length(field, value, maxChars);
        } else if (value != null && !Pattern.matches(regex, value)) {
            rules.problem(field, wanted, "'" + value + "'");
        }
    }
}
