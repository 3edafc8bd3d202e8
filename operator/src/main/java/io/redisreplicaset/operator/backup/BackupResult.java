package io.redisreplicaset.operator.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.desired.Annotations;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A copy of a backup's final status, kept in an annotation. Tools such as Velero restore annotations but drop the
/// status. Without this copy, a restored backup resource would run again.
///
/// @param name the backup's name; the copy is ignored on a resource with another name, which runs as a new backup
/// @param uid the UID of the resource that took the backup
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupResult(
        @Nullable String name,
        @Nullable String uid,
        @Nullable BackupStatus status) {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/result";

    private static final JsonMapper JSON =
            JsonMapper.builder().addModule(new JavaTimeModule()).build();

    /// Returns the backup's final status as JSON, to be saved in an annotation. Returns empty if the backup has not
    /// finished or already has that annotation.
    public static Optional<String> missing(RedisReplicaSetBackup backup, BackupStatus status) {
        if (!isFinal(status) || finalStatus(backup).isPresent()) {
            return Optional.empty();
        }
        try {
            return Optional.of(JSON.writeValueAsString(new BackupResult(
                    backup.getMetadata().getName(), backup.getMetadata().getUid(), status)));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot serialize the backup status as JSON", e);
        }
    }

    static Optional<BackupStatus> finalStatus(RedisReplicaSetBackup backup) {
        return on(backup).map(BackupResult::status).filter(BackupResult::isFinal);
    }

    /// Whether this backup resource was re-created, for example by Velero. Its result annotation then holds the
    /// original resource's UID, not its own.
    public static boolean isRestored(RedisReplicaSetBackup backup) {
        return on(backup)
                .filter(result -> !backup.getMetadata().getUid().equals(result.uid()))
                .isPresent();
    }

    static boolean isUnreadable(RedisReplicaSetBackup backup) {
        return text(backup).isPresent()
                && text(backup)
                        .flatMap(BackupResult::parse)
                        .map(BackupResult::status)
                        .filter(BackupResult::isFinal)
                        .isEmpty();
    }

    private static Optional<BackupResult> on(RedisReplicaSetBackup backup) {
        return text(backup)
                .flatMap(BackupResult::parse)
                .filter(result -> backup.getMetadata().getName().equals(result.name()));
    }

    private static Optional<String> text(RedisReplicaSetBackup backup) {
        return Annotations.get(backup, ANNOTATION);
    }

    private static Optional<BackupResult> parse(String text) {
        try {
            return Optional.ofNullable(JSON.readValue(text, BackupResult.class))
                    .filter(BackupResult::hasPossibleAttempts);
        } catch (JsonProcessingException unreadable) {
            return Optional.empty();
        }
    }

    /// The creator of a backup can write the annotation, and a deletion Job gets one argument for each attempt.
    private static boolean hasPossibleAttempts(BackupResult result) {
        return result.status == null || result.status.attempts() <= BackupMachine.MAX_ATTEMPTS;
    }

    public static boolean isFinal(BackupStatus status) {
        return status.phase() == BackupPhase.COMPLETED || status.phase() == BackupPhase.FAILED;
    }
}
