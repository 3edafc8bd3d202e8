package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// How far a backup is.
public enum BackupPhase {
    /// It waits for its set, or between two attempts.
    @JsonProperty("Pending")
    PENDING("Pending"),

    @JsonProperty("Running")
    RUNNING("Running"),

    /// File and checksum are in the store.
    @JsonProperty("Completed")
    COMPLETED("Completed"),

    /// For good.
    @JsonProperty("Failed")
    FAILED("Failed"),

    /// Retention removes its files, and then the object.
    @JsonProperty("Expiring")
    EXPIRING("Expiring");

    private final String word;

    BackupPhase(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }
}
