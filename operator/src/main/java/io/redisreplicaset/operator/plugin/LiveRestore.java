package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.SourceOrigin;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Restores into the live set, by way of a temporary set: some keys, or all data in place.
///
/// @param user the ACL user that writes the keys; empty for `default`
/// @param wayBackOptions the options that the printed way back repeats
record LiveRestore(
        TargetSet live,
        RestorePoint point,
        boolean isInPlace,
        Optional<String> user,
        Consent consent,
        List<String> wayBackOptions,
        RestoreProgress progress) {
    /// The subject of the line `Left behind:` about the live set. It is empty so that this line is printed first.
    private static final String LIVE = "";

    /// The guards that the user has turned off, each with its own option.
    record Consent(boolean acceptsWarning, boolean allowsEmpty, boolean allowsEvictions) {}

    TemporarySets temporaries() {
        return new TemporarySets(live, isInPlace && live instanceof TargetSet.Single, progress);
    }

    /// Fails if the restore could not finish. Changes nothing.
    void check() throws PluginException {
        Optional<InPlaceRecord> unfinished = InPlaceRecord.of(live);
        if (unfinished.isPresent() && !isInPlace && !unfinished.get().isCutOver(live)) {
            throw new PluginException("a restore in place of " + live.name() + " is unfinished. Run it again first. "
                    + earlierWayBack(unfinished.get()));
        }
        checkSource(live, isInPlace);
        Optional<String> obstacle = InPlaceRecord.isReadOnly(live) ? Optional.empty() : obstacle();
        if (obstacle.isPresent()) {
            throw new PluginException(obstacle.get() + ". Try again later, or restore into a new set");
        }
        if (!temporaries().willBeImported()) {
            ShardMasters.login(live.single(live.replicaSets().getFirst()), user);
        }
        RestoredSet.create(live.named(), temporaries().manifest(point), /* isDryRun= */ true);
    }

    /// Fails if the set imports from, or has yielded to, anything but a temporary set of its own.
    static void checkSource(TargetSet target, boolean isInPlace) throws PluginException {
        ImportingSet set = ImportingSet.of(target);
        Optional<InPlaceRecord> unfinished = InPlaceRecord.of(target);
        if (isInPlace
                && target instanceof TargetSet.Single
                && set.wantedSource().isPresent()
                && !set.wantedSource().equals(unfinished.map(record -> record.address(target)))) {
            throw new PluginException(target.name() + " has a spec.source, which a restore in place would replace."
                    + " Finish that import, and remove spec.source");
        }
        boolean isOwnImport = unfinished.isPresent()
                && target instanceof TargetSet.Single
                && !set.isIn(SourceState.YIELDED)
                && SourceOrigin.address(set.origin(), OriginKind.IMPORT).stream()
                        .allMatch(from -> from.startsWith(TemporarySets.prefix(target.name())));
        if (!isOwnImport && set.source() != null && !set.isIn(SourceState.CUT_OVER, SourceState.HOLDS_DATA)) {
            throw new PluginException(target.name() + " is read-only. " + set.sourceMessage());
        }
    }

    /// Repeats the checks that the confirmation, the temporary set and the backup may have outlasted.
    private void checkUnchanged(TargetSet now, Optional<InPlaceRecord> earlier) throws PluginException {
        checkSource(now, isInPlace);
        if (!InPlaceRecord.of(now).equals(earlier)
                || earlier.filter(record -> record.isCutOver(now)).isPresent()) {
            throw new PluginException("another restore in place of " + live.name() + " has begun or ended meanwhile."
                    + " Check the set, and run the command again");
        }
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
        RestoredSet restored = new RestoredSet(temporaries().obtain(point), point, consent.acceptsWarning());
        OriginStatus origin = restored.await(progress);
        progress.report((restored.set().name() + ": " + origin.sentence() + ". " + origin.caveats()).strip());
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
        if (earlier.isPresent() && earlier.get().isCutOver(live)) {
            OriginStatus cutover = Objects.requireNonNull(live.status().origin());
            boolean isDone = earlier.get().request().equals(point.identity())
                    && cutover.warning().isEmpty()
                    && live.sibling(earlier.get().from())
                            .filter(RestoredSet::hasLostData)
                            .isEmpty();
            cleanUp(earlier.get());
            if (isDone) {
                progress.report("Nothing was restored now, because an interrupted run restored this data at "
                        + cutover.time() + ". " + live.name() + " keeps its writes since then. "
                        + wayBackText(earlier.get()));
                return;
            }
            progress.report("Cleaned up after an earlier restore in place. " + wayBackText(earlier.get()));
            earlier = Optional.empty();
        }
        replace(earlier, store);
    }

    /// @param earlier the record of an unfinished run
    private void replace(Optional<InPlaceRecord> earlier, Optional<BackupStore> store)
            throws PluginException, IOException, InterruptedException {
        earlier.ifPresent(record -> leaveUnfinished(earlierWayBack(record)));
        RestoredSet restored = restoreTemporary();
        if (Objects.equals(restored.verify().keys(), 0L) && !consent.allowsEmpty()) {
            temporaries().delete(restored.set());
            throw new PluginException(point.description() + " has no keys. Choose an earlier point, or add"
                    + " --allow-empty to empty " + live.name());
        }
        TargetSet before = live.reread();
        checkUnchanged(before, earlier);
        Optional<String> backup = store.isPresent() && !InPlaceRecord.isReplaced(before)
                ? Optional.of(backUp(store.get()))
                : Optional.empty();
        InPlaceRecord record =
                new InPlaceRecord(restored.set().name(), point.identity(), wayBack(live.reread(), backup));
        switch (live) {
            case TargetSet.Single single -> importData(new InPlaceImport(single, restored), record, earlier);
            // A sharded set that owns slots cannot import.
            case TargetSet.Sharded _ ->
                withCopy(restored, copy -> {
                    copy.checkMayMirror();
                    copy.checkFits();
                    checkUnchanged(live.reread(), earlier);
                    leaveUnfinished(wayBackText(record));
                    live.annotate(Map.of(InPlaceRecord.ANNOTATION, record.json()));
                    return copy.mirror();
                });
        }
        cleanUp(record);
        progress.report(live.name() + " is restored in place, and accepts writes. " + wayBackText(record));
    }

    /// Returns the backups for a new record. Those of an earlier run that never touched the data lack the writes since
    /// then, so they give way to a new backup, and count without one only while the set is read-only.
    ///
    /// @param now the set after the backup, during which an earlier run's import may have begun
    static List<String> wayBack(TargetSet now, Optional<String> backup) throws PluginException {
        boolean mayBeStale = backup.isPresent() || !InPlaceRecord.isReadOnly(now);
        return Stream.concat(
                        InPlaceRecord.of(now).filter(earlier -> !(mayBeStale && earlier.isUntouched(now))).stream()
                                .flatMap(earlier -> earlier.wayBack().stream()),
                        backup.stream())
                .toList();
    }

    private void importData(InPlaceImport importer, InPlaceRecord record, Optional<InPlaceRecord> earlier)
            throws PluginException, InterruptedException {
        importer.start(
                record,
                now -> {
                    checkUnchanged(now, earlier);
                    leaveUnfinished(wayBackText(record));
                },
                progress);
        leaveUnfinished(wayBackText(record));
        try {
            importer.finish(progress);
        } catch (PluginException failed) {
            progress.report("Giving up: " + failed.getMessage());
            if (importer.withdraw(record, progress)) {
                progress.clear(LIVE);
                progress.report(live.name() + " has its own data, and accepts writes");
            }
            throw failed;
        }
    }

    private String wayBackText(InPlaceRecord record) {
        return record.wayBackText(live, wayBackOptions);
    }

    /// The backup of an earlier run is no way back for a set that has kept its data, and may have taken writes.
    private String earlierWayBack(InPlaceRecord earlier) {
        return earlier.isUntouched(live) ? "The earlier run had not replaced any data" : wayBackText(earlier);
    }

    /// The line of the plan that says which backup is the way back.
    String wayBackPlan(boolean hasStore) throws PluginException {
        Optional<InPlaceRecord> earlier = InPlaceRecord.of(live).filter(record -> !record.isCutOver(live));
        if (hasStore && !InPlaceRecord.isReplaced(live)) {
            return earlier.filter(record ->
                            !record.isUntouched(live) && !record.wayBack().isEmpty())
                    .map(record ->
                            "A backup is taken first, but an earlier run has changed the data. " + wayBackText(record))
                    .orElse("A backup is taken first, as the way back");
        }
        return earlier.isEmpty() || wayBack(live, Optional.empty()).isEmpty()
                ? "No backup is taken, so there is no way back"
                : "No new backup is taken. " + wayBackText(earlier.get());
    }

    private void leaveUnfinished(String wayBack) {
        progress.leave(
                LIVE,
                live.name()
                        + (live instanceof TargetSet.Single
                                ? " may be read-only, with its data replaced"
                                : " may have a mix of old and restored keys")
                        + ". To finish, run the command again. " + wayBack);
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
        long began = System.nanoTime();
        try {
            progress.await(() -> {
                BackupStatus status = BackupCommand.poll(client.resource(backup), began);
                BackupPhase phase = status.phase();
                return phase == BackupPhase.COMPLETED
                        ? Optional.empty()
                        : Optional.of(name + ": " + (phase == null ? "Waiting for the operator" : status.message()));
            });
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
                live.name() + " has the restored data. To clean up, run the command again. " + wayBackText(record));
        String own = record.address(live);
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
            KeyCopy.Counts counts = copying.run(new KeyCopy(from, to, consent.allowsEvictions(), progress));
            to.awaitReplicas();
            to.checkUnchanged();
            from.checkUnchanged();
            restored.verify();
            return counts;
        }
    }
}
