package io.redisreplicaset.operator.api;

import org.jspecify.annotations.Nullable;

/// Validates `spec.backup.restoreTest`.
record RestoreTestRules(SpecRules rules) {
    private static final String FIELD = "spec.backup.restoreTest";

    void check(@Nullable BackupPolicy policy) {
        RestoreTestSpec test = policy == null ? null : policy.restoreTest();
        if (policy == null || test == null) {
            return;
        }
        new BackupRules(rules).schedule(FIELD + ".schedule", test.schedule());
        if (test.source() == RestoreTestSource.ARCHIVE && policy.archive() == null) {
            rules.problem(FIELD + ".source", "Backup, since there is no spec.backup.archive", "Archive");
        }
        rules.range(
                FIELD + ".timeoutSeconds",
                (int) test.timeout().toSeconds(),
                BackupRules.MIN_TIMEOUT_SECONDS,
                BackupRules.MAX_TIMEOUT_SECONDS);
        rules.range(FIELD + ".parallelism", test.maxJobs(), 1, Bounds.MAX_SHARDS);
        if (test.resources() != null) {
            rules.quantities(FIELD + ".resources.requests", test.resources().requests());
            rules.quantities(FIELD + ".resources.limits", test.resources().limits());
        }
        RestoreTestSpec.ScratchVolume volume = test.volume();
        if (volume != null) {
            if (volume.size() == null || !QuantitySyntax.isQuantity(volume.size())) {
                rules.problem(FIELD + ".volume.size", "a quantity, for example 10Gi", String.valueOf(volume.size()));
            }
            rules.length(FIELD + ".volume.storageClassName", volume.storageClassName(), Bounds.OBJECT_NAME_CHARS);
        }
        new EncryptionRules(rules).decryption(FIELD + ".decryption", test.decryption());
    }
}
