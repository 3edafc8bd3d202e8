package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// The backup or the point that a restore test restores.
public enum RestoreTestSource {
    /// The newest completed backup in the set's store.
    @JsonProperty("Backup")
    BACKUP,

    /// The latest point of the set's archive.
    @JsonProperty("Archive")
    ARCHIVE
}
