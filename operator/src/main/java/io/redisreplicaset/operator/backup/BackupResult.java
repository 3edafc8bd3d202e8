package io.redisreplicaset.operator.backup;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The final status of a backup, repeated in an annotation. Backup tools restore annotations and drop the status, and
/// a backup without a status would run again.
///
/// @param name of the backup. A manifest that is reused under another name requests a new backup
/// @param uid of the object that ran
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupResult(
        @Nullable String name,
        @Nullable String uid,
        @Nullable BackupStatus status) {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/result";

    private static final JsonMapper JSON =
            JsonMapper.builder().addModule(new JavaTimeModule()).build();

    /// Returns the result annotation to add, or empty if the status is not final or is already recorded.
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

    /// Whether this resource is a restored copy of the backup that wrote the file: its annotation has another UID.
    static boolean isRestored(RedisReplicaSetBackup backup) {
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
        Map<String, String> annotations = backup.getMetadata().getAnnotations();
        return Optional.ofNullable(annotations == null ? null : annotations.get(ANNOTATION));
    }

    private static Optional<BackupResult> parse(String text) {
        try {
            return Optional.ofNullable(JSON.readValue(text, BackupResult.class));
        } catch (JsonProcessingException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isFinal(BackupStatus status) {
        return status.phase() == BackupPhase.COMPLETED || status.phase() == BackupPhase.FAILED;
    }
}
