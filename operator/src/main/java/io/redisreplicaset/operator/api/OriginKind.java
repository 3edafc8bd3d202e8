package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// How a set got data that it did not write itself.
public enum OriginKind {
    @JsonProperty("Backup")
    BACKUP("Restored from the backup"),

    @JsonProperty("Archive")
    ARCHIVE("Restored from the archive"),

    /// The set has copied a source, and has not taken over its writes.
    @JsonProperty("Import")
    IMPORT("Imported from"),

    @JsonProperty("CutOver")
    CUT_OVER("Cut over from");

    private final String phrase;

    OriginKind(String phrase) {
        this.phrase = phrase;
    }

    /// The words that precede [OriginStatus#from] in a sentence.
    public String phrase() {
        return phrase;
    }
}
