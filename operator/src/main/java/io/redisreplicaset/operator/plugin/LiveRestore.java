package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.SourceState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Restores into the live set, by way of a temporary set: some keys, or all data in place.
///
/// @param user the ACL user that writes the keys; empty for `default`
record LiveRestore(
        TargetSet live,
        RestorePoint point,
        boolean isInPlace,
        Optional<String> user,
        boolean acceptsWarning,
        RestoreProgress progress) {
    /// Sorts before the names of temporary sets.
    private static final String LIVE = "";

    TemporarySets temporaries() {
        return new TemporarySets(live, isInPlace && live instanceof TargetSet.Single, progress);
    }

    /// Fails if the restore could not finish. Changes nothing.
    void check() throws PluginException {
        ImportingSet set = ImportingSet.of(live);
        Optional<InPlaceRecord> unfinished = InPlaceRecord.of(live);
        if (unfinished.isPresent() && !isInPlace && !isCutOver(unfinished.get())) {
            throw new PluginException("a restore in place of " + live.name() + " is unfinished. Run it again first. "
                    + unfinished.get().wayBackText(live));
        }
        Optional<String> own =
                unfinished.map(record -> InPlaceImport.address(live.named().sibling(record.from())));
        if (isInPlace
                && live instanceof TargetSet.Single
                && set.wantedSource().isPresent()
                && !set.wantedSource().equals(own)) {
            throw new PluginException(live.name() + " has a spec.source, which a restore in place would replace."
                    + " Finish that import, and remove spec.source");
        }
        if (unfinished.isEmpty() && set.source() != null && !set.isIn(SourceState.CUT_OVER, SourceState.HOLDS_DATA)) {
            throw new PluginException(live.name() + " is read-only. " + set.sourceMessage());
        }
        Optional<String> obstacle = InPlaceRecord.isReadOnly(live) ? Optional.empty() : obstacle();
        if (obstacle.isPresent()) {
            throw new PluginException(obstacle.get() + ". Try again later, or restore into a new set");
        }
        if (!temporaries().isImported()) {
            ShardMasters.login(live.single(live.replicaSets().getFirst()), user);
        }
        RestoredSet.create(live.named(), temporaries().manifest(point), /* isDryRun= */ true);
    }

    private Optional<String> obstacle() {
        ImportingSet set = ImportingSet.of(live);
        boolean cannotImport = isInPlace
                && live instanceof TargetSet.Single single
                && (set.phase() == Phase.PAUSED
                        || set.phase() == Phase.INVALID
                        || !InPlaceImport.hasMajority(single.resource()));
        return cannotImport
                ? Optional.of(live.name() + " cannot import now: " + set.phaseReason())
                : ShardMasters.obstacle(live);
    }

    private RestoredSet restoreTemporary() throws PluginException, InterruptedException {
        RestoredSet restored = new RestoredSet(temporaries().obtain(point), point, acceptsWarning);
        OriginStatus origin = restored.await(progress);
        progress.report((restored.set().name() + ": " + origin.sentence() + ". " + origin.warning()).strip());
        return restored;
    }

    void restoreKeys(String pattern, boolean replaces) throws PluginException, IOException, InterruptedException {
        Optional<InPlaceRecord> earlier = InPlaceRecord.of(live);
        if (earlier.isPresent()) {
            cleanUp(earlier.get());
        }
        RestoredSet restored = restoreTemporary();
        KeyCopy.Counts counts = withCopy(restored, copy -> {
            progress.leave(
                    LIVE, live.name() + " may have only some of the keys. To copy the rest, run the command again");
            return copy.copy(pattern, replaces);
        });
        progress.clear(LIVE);
        temporaries().delete(restored.set());
        if (counts.total() == 0) {
            throw new PluginException(
                    "nothing was restored: no unexpired key in " + point.description() + " matches " + pattern);
        }
        progress.report("Restored " + KeyCopy.keys(counts.written()) + " into " + live.name()
                + (counts.kept() == 0
                        ? ""
                        : ". Kept " + KeyCopy.keys(counts.kept())
                                + " that it already had; --replace overwrites such keys")
                + (counts.expired() == 0 ? "" : ". " + KeyCopy.keys(counts.expired()) + " expired meanwhile"));
    }

    /// @param store where to back up the set's data first; empty to take no backup
    void restoreInPlace(Optional<BackupStore> store) throws PluginException, IOException, InterruptedException {
        Optional<InPlaceRecord> earlier = InPlaceRecord.of(live);
        if (earlier.isPresent() && isCutOver(earlier.get())) {
            OriginStatus cutover = Objects.requireNonNull(live.status().origin());
            boolean isDone = earlier.get().request().equals(point.bootstrap().request())
                    && cutover.warning().isEmpty()
                    && live.sibling(earlier.get().from())
                            .filter(RestoredSet::hasLostData)
                            .isEmpty();
            cleanUp(earlier.get());
            if (isDone) {
                progress.report("Nothing was restored now, because an interrupted run restored this data at "
                        + cutover.time() + ". " + live.name() + " keeps its writes since then. "
                        + earlier.get().wayBackText(live));
                return;
            }
            progress.report("Cleaned up after an earlier restore in place. "
                    + earlier.get().wayBackText(live));
            earlier = Optional.empty();
        }
        earlier.ifPresent(this::leaveUnfinished);
        RestoredSet restored = restoreTemporary();
        if (Objects.equals(restored.verify().keys(), 0L) && !acceptsWarning) {
            temporaries().delete(restored.set());
            throw new PluginException(point.description() + " has no keys. Choose an earlier point, or add"
                    + " --accept-warning to empty " + live.name());
        }
        List<String> wayBack =
                new ArrayList<>(earlier.map(InPlaceRecord::wayBack).orElse(List.of()));
        if (store.isPresent() && !isReplaced(live.reread())) {
            wayBack.add(backUp(store.get()));
        }
        InPlaceRecord record =
                new InPlaceRecord(restored.set().name(), point.bootstrap().request(), wayBack);
        switch (live) {
            case TargetSet.Single single -> {
                leaveUnfinished(record);
                new InPlaceImport(single, restored).run(record, progress);
            }
            // A sharded set that owns slots cannot import.
            case TargetSet.Sharded _ ->
                withCopy(restored, copy -> {
                    copy.checkMayMirror();
                    leaveUnfinished(record);
                    live.annotate(Map.of(InPlaceRecord.ANNOTATION, record.json()));
                    return copy.mirror();
                });
        }
        cleanUp(record);
        progress.report(live.name() + " is restored in place, and accepts writes. " + record.wayBackText(live));
    }

    /// The operator completes a requested cut-over even if the command has ended.
    private boolean isCutOver(InPlaceRecord record) {
        return InPlaceImport.hasOrigin(
                live, OriginKind.CUT_OVER, InPlaceImport.address(live.named().sibling(record.from())));
    }

    /// Whether an earlier run has begun to overwrite the set's data, so that a backup would not be of its own.
    private static boolean isReplaced(TargetSet set) {
        ImportingSet importing = ImportingSet.of(set);
        return importing.isIn(SourceState.COPYING)
                || importing
                        .origin()
                        .filter(origin -> origin.kind() == OriginKind.IMPORT)
                        .isPresent();
    }

    private void leaveUnfinished(InPlaceRecord record) {
        progress.leave(
                LIVE,
                live.name()
                        + (live instanceof TargetSet.Single
                                ? " may be read-only, with its data replaced"
                                : " may have a mix of old and restored keys")
                        + ". To finish, run the command again. " + record.wayBackText(live));
    }

    private String backUp(BackupStore store) throws PluginException, InterruptedException {
        KubernetesClient client = live.named().client();
        RedisReplicaSetBackup request = RedisReplicaSetBackup.of(
                new ObjectMetaBuilder()
                        .withNamespace(live.named().namespace())
                        .withGenerateName(live.name() + "-before-restore-")
                        .build(),
                live.name());
        if (live.subject().backupPolicy() == null) {
            request.setSpec(new BackupSpec(live.name(), store));
        }
        RedisReplicaSetBackup backup = client.resource(request).create();
        String name = backup.getMetadata().getName();
        progress.leave(name, "The backup " + name);
        progress.report("Backing up " + live.name() + " as " + name);
        try {
            BackupCommand.await(client.resource(backup), progress::report);
        } catch (PluginException failed) {
            throw new PluginException("the backup of the present data failed: " + failed.getMessage()
                    + ". To restore without a way back, add --no-backup");
        }
        return name;
    }

    /// Removes the annotation last, so that a later run finishes an interrupted clean-up.
    private void cleanUp(InPlaceRecord record) throws PluginException {
        progress.leave(
                LIVE,
                live.name() + " has the restored data. To clean up, run the command again. "
                        + record.wayBackText(live));
        String own = InPlaceImport.address(live.named().sibling(record.from()));
        if (ImportingSet.of(live.reread()).wantedSource().equals(Optional.of(own))) {
            live.merge(Map.of("spec", Collections.singletonMap("source", null)));
        }
        temporaries().deleteAllExcept(Optional.empty());
        live.annotate(Collections.singletonMap(InPlaceRecord.ANNOTATION, null));
        progress.clear(LIVE);
        record.wayBack().forEach(progress::clear);
    }

    @FunctionalInterface
    private interface Copying {
        KeyCopy.Counts run(KeyCopy copy) throws PluginException, IOException;
    }

    private KeyCopy.Counts withCopy(RestoredSet restored, Copying copying)
            throws PluginException, IOException, InterruptedException {
        progress.await(() -> ShardMasters.obstacle(live.reread()));
        try (PortForwards forwards = new PortForwards(live.named());
                ShardMasters from = ShardMasters.open(forwards, restored.set().reread(), Optional.empty());
                ShardMasters to = ShardMasters.open(forwards, live.reread(), user)) {
            // A data node that restarts from here on breaks its connection.
            restored.verify();
            KeyCopy.Counts counts = copying.run(new KeyCopy(from, to, acceptsWarning, progress));
            to.awaitReplicas();
            to.checkUnchanged();
            from.checkUnchanged();
            restored.verify();
            return counts;
        }
    }
}
