package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The progress and location of a backup. Every update carries the resourceVersion, so two operators cannot each start
/// an attempt.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupStatus(
        @JsonPropertyDescription("The backup's lifecycle phase.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        BackupPhase phase,

        @JsonPropertyDescription("One sentence that explains the phase.") @Size(max = SetCondition.MAX_MESSAGE_CHARS)
        String message,

        @JsonPropertyDescription("Number of attempts started. Each has its own Job and file.")
        int attempts,

        @JsonPropertyDescription(
                "When the last attempt began. A completed backup holds every write that was acknowledged"
                        + " before that, unless a failover lost it.")
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        @Nullable
        Instant startedAt,

        @JsonPropertyDescription("UID of the set that is backed up.") @Size(max = 64) @Nullable
        String setUid,

        @JsonPropertyDescription("The data node that the backup is taken from.") @Size(max = 63) @Nullable
        String node,

        @JsonPropertyDescription("The bucket or PVC that stores the backup.") @Nullable
        BackupStore store,

        @JsonPropertyDescription("Path of the RDB file in the bucket or PVC. Set once the file is complete.")
        @Size(max = BackupRules.PATH_CHARS)
        @Nullable
        String path,

        @JsonPropertyDescription("Size of the RDB file in bytes.") @Nullable
        Long bytes,

        @JsonPropertyDescription("SHA-256 checksum of the RDB file, also stored in <path>.sha256.")
        @Size(max = BackupRules.SHA256_CHARS)
        @Nullable
        String sha256,

        @JsonPropertyDescription("The Completed condition, for kubectl wait.")
        @Size(max = RedisReplicaSetStatus.MAX_CONDITIONS)
        List<BackupCondition> conditions,

        @JsonPropertyDescription("For a RedisShardedSet, the data node of each shard that the backup is taken from."
                + " path and sha256 are then those of the manifest, and bytes is the total of all RDB files.")
        @Size(max = Bounds.MAX_SHARDS)
        List<String> shardNodes,

        @JsonPropertyDescription(
                "The age public keys for which the backup is encrypted. A restore needs the private key"
                        + " of one of them. Absent if it is not encrypted.")
        @Size(max = EncryptionSpec.MAX_RECIPIENTS)
        List<@Size(max = RecipientSyntax.MAX_CHARS) String> recipients) {

    /// The status of a backup that has not been reconciled yet.
    public static final BackupStatus NEW =
            new BackupStatus(null, "", 0, null, null, null, null, null, null, null, List.of());

    public BackupStatus {
        message = MessageText.abbreviate(message, SetCondition.MAX_MESSAGE_CHARS);
        conditions = Absent.orEmpty(conditions);
        shardNodes = Absent.orEmpty(shardNodes);
        recipients = Absent.orEmpty(recipients);
    }

    /// The status of a backup that is not encrypted.
    public BackupStatus(
            @Nullable BackupPhase phase,
            String message,
            int attempts,
            @Nullable Instant startedAt,
            @Nullable String setUid,
            @Nullable String node,
            @Nullable BackupStore store,
            @Nullable String path,
            @Nullable Long bytes,
            @Nullable String sha256,
            List<BackupCondition> conditions,
            List<String> shardNodes) {
        this(
                phase,
                message,
                attempts,
                startedAt,
                setUid,
                node,
                store,
                path,
                bytes,
                sha256,
                conditions,
                shardNodes,
                List.of());
    }

    /// The status of a replica set's backup.
    public BackupStatus(
            @Nullable BackupPhase phase,
            String message,
            int attempts,
            @Nullable Instant startedAt,
            @Nullable String setUid,
            @Nullable String node,
            @Nullable BackupStore store,
            @Nullable String path,
            @Nullable Long bytes,
            @Nullable String sha256,
            List<BackupCondition> conditions) {
        this(phase, message, attempts, startedAt, setUid, node, store, path, bytes, sha256, conditions, List.of());
    }

    /// When the phase last changed; empty before the first one.
    public Optional<Instant> phaseSince() {
        return conditions.stream().map(BackupCondition::lastTransitionTime).findFirst();
    }

    /// Returns a copy with the given phase and message. The copy equals this status if both are unchanged.
    public BackupStatus in(BackupPhase next, String why, Instant now) {
        BackupCondition completed = new BackupCondition(
                "Completed",
                ConditionStatus.of(next == BackupPhase.COMPLETED),
                next.word(),
                MessageText.abbreviate(why, SetCondition.MAX_MESSAGE_CHARS),
                phaseSince().filter(_ -> next == phase).orElse(now.truncatedTo(ChronoUnit.SECONDS)));
        return new BackupStatus(
                next,
                why,
                attempts,
                startedAt,
                setUid,
                node,
                store,
                path,
                bytes,
                sha256,
                List.of(completed),
                shardNodes,
                recipients);
    }

    public BackupStatus withNextAttempt(String ofSetUid, String fromNode, BackupStore to, Instant now) {
        Instant begin = now.truncatedTo(ChronoUnit.SECONDS);
        return new BackupStatus(
                phase, message, attempts + 1, begin, ofSetUid, fromNode, to, null, null, null, conditions);
    }

    public BackupStatus withNextShardedAttempt(String ofSetUid, List<String> fromNodes, BackupStore to, Instant now) {
        Instant begin = now.truncatedTo(ChronoUnit.SECONDS);
        return new BackupStatus(
                phase, message, attempts + 1, begin, ofSetUid, null, to, null, null, null, conditions, fromNodes);
    }

    public BackupStatus encryptedFor(List<String> publicKeys) {
        return new BackupStatus(
                phase,
                message,
                attempts,
                startedAt,
                setUid,
                node,
                store,
                path,
                bytes,
                sha256,
                conditions,
                shardNodes,
                publicKeys);
    }

    public BackupStatus withFile(String filePath, long fileBytes, String fileSha256) {
        return new BackupStatus(
                phase,
                message,
                attempts,
                startedAt,
                setUid,
                node,
                store,
                filePath,
                fileBytes,
                fileSha256,
                conditions,
                shardNodes,
                recipients);
    }
}
