package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/// `spec.bootstrap`: the backup that a new replica set is restored from.
public record BootstrapSpec(
        @JsonPropertyDescription(
                "The backup to restore into a new set. The set has no master until the restore " + "completes.")
        @Required
        BackupChoice fromBackup) {}
