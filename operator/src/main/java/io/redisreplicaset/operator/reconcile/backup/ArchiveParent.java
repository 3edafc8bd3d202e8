package io.redisreplicaset.operator.reconcile.backup;

import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.backup.RestoreReport;
import java.util.Optional;

/// The archive that a set was restored from, which its own archive records when it begins.
///
/// @param isPending whether the status has yet to name it, so that no archiver may start
record ArchiveParent(Optional<String> path, boolean isPending) {
    static ArchiveParent of(BackupSubject set, SetStatus stored) {
        BootstrapSpec bootstrap = switch (set) {
            case RedisReplicaSet single -> single.getSpec().bootstrap();
            case RedisShardedSet sharded -> sharded.getSpec().bootstrap();
        };
        Optional<OriginStatus> origin = Optional.ofNullable(stored.origin());
        boolean isRestoring = bootstrap != null
                && bootstrap.fromArchive() != null
                && stored.condition(ConditionType.RESTORED)
                        .filter(RestoreReport::isUnderWay)
                        .isPresent();
        return new ArchiveParent(
                origin.filter(its -> its.kind() == OriginKind.ARCHIVE).map(OriginStatus::from),
                isRestoring && origin.isEmpty());
    }
}
