package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.ShardRollout;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import redis.clients.jedis.Jedis;

/// Carries out [UserOperation]s as the manual describes them, with `kubectl`, the plugin and a Redis client.
final class UserDriver {
    /// The Secret with every set's password, and the PVC with all backups and archives.
    private static final String SHARED = "shared";

    private static final String OTHER_SECRET = "other";
    private static final int FIRST_SIZE_MIB = 1_024;
    private static final String STORE = "store: {claimName: " + SHARED + "}";

    private final KubernetesCluster cluster;
    private final UserModel model = new UserModel();
    private final UserChecks checks;

    /// One for each of the model's points.
    private final List<Target> targets = new ArrayList<>();

    /// When each set last got its data or its archiver anew. A restorable window begins some time after that.
    private final Map<String, Instant> restartedAt = new HashMap<>();

    /// The volume size of each name. It only ever shrinks, because the cluster's StorageClass cannot expand a PVC.
    private final Map<String, Integer> sizesMib = new HashMap<>();

    /// Whether a set that the current operation creates gets an archive.
    private boolean archivesNewSet;

    /// @param path the backup's or archive's path in the store
    /// @param bootstrap the value of `spec.bootstrap` that restores it
    private record Target(String path, String bootstrap) {}

    UserDriver(KubernetesCluster cluster) {
        this.cluster = cluster;
        this.checks = new UserChecks(cluster, model, point -> targets.get(point).path());
    }

    /// Creates what all sets share.
    void prepare() throws IOException, InterruptedException {
        for (String secret : List.of(SHARED, OTHER_SECRET)) {
            cluster.kubectl("create", "secret", "generic", secret, "--from-literal=password=" + UserChecks.PASSWORD);
        }
        cluster.client()
                .resource("""
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: %s}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    """.formatted(SHARED))
                .inNamespace(cluster.namespace())
                .create();
    }

    /// Carries out the operation, and then checks all sets against the model.
    ///
    /// @param later the rest of the sequence
    void perform(UserOperation operation, List<UserOperation> later) throws IOException, InterruptedException {
        archivesNewSet = UserSequence.needsArchive(operation.set(), later);
        execute(operation, cluster.set(operation.set()));
        model.apply(operation);
        checks.all(operation.set());
    }

    private void execute(UserOperation operation, UserSet set) throws IOException, InterruptedException {
        switch (operation) {
            case UserOperation.Create create -> create(set, create.hasVolumes(), 1, "");
            case UserOperation.Write write -> {
                try (Jedis client = UserChecks.connect(set)) {
                    UserModel.keysOf(write).forEach(client::set);
                }
            }
            case UserOperation.Flush _ -> flush(set);
            case UserOperation.BackUp _ -> backUp(set);
            case UserOperation.NoteTime _ -> {
                Instant end = awaitArchivedPast(set, Instant.now());
                addArchiveTarget(set, "time: '" + end + "'");
            }
            case UserOperation.RestoreBackup restore -> create(set, true, 1, bootstrap(restore.point()));
            case UserOperation.RestoreArchive restore -> create(set, true, 1, bootstrap(restore.point()));
            case UserOperation.CorrectTarget corrected -> correctTarget(set, corrected);
            case UserOperation.RestoreKeys restore ->
                cluster.plugin("restore", set.name(), "--backup", backupName(restore.point()), "--keys", "*");
            case UserOperation.RestoreInPlace restore -> {
                assertThat(cluster.plugin(
                                "restore", set.name(), "--backup", backupName(restore.point()), "--in-place", "--yes"))
                        .contains("To go back");
                restartedAt.put(set.name(), Instant.now());
            }
            case UserOperation.CreateStandby create -> create(set, create.hasVolumes(), 1, source(create.source()));
            case UserOperation.Follow follow -> follow(set, follow.source());
            case UserOperation.CutOver _ -> {
                String source = model.set(set.name()).specSource().orElseThrow();
                assertThat(cluster.plugin("cutover", set.name())).contains(source, "no write was lost");
                restartedAt.put(set.name(), Instant.now());
            }
            case UserOperation.CutOverTooLate late ->
                assertThatThrownBy(() -> cluster.plugin("cutover", set.name()))
                        .hasMessageContaining(late.successor())
                        .hasMessageNotContaining("no write was lost");
            case UserOperation.FailBack back -> patch(set, source(back.successor()));
            case UserOperation.Resize resize -> patch(set, "replicas: " + resize.replicas());
            case UserOperation.ChangeVolumes _ -> {
                sizesMib.put(set.name(), sizeMib(set) - 1);
                update(set, "persistence: " + volumes(set));
            }
            case UserOperation.ChangeSecret _ -> {
                boolean hasShared =
                        NodeSecret.reference(set.resource().require()).name().equals(SHARED);
                update(set, "auth: {secretRef: {name: " + (hasShared ? OTHER_SECRET : SHARED) + "}}");
            }
            case UserOperation.Hibernate _ -> patch(set, "hibernated: true");
            case UserOperation.Wake _ -> {
                patch(set, "hibernated: false");
                restartedAt.put(set.name(), Instant.now());
            }
            case UserOperation.Delete _ -> {
                delete(set);
                cluster.kubectl("delete", "pvc", "--selector=redisreplicaset.io/set=" + set.name());
            }
            case UserOperation.Recreate _ -> {
                delete(set);
                create(set, true, model.set(set.name()).replicas(), "");
            }
        }
    }

    /// @param more further fields of the spec, in YAML's block style
    private void create(UserSet set, boolean hasVolumes, int replicas, String more)
            throws IOException, InterruptedException {
        restartedAt.put(set.name(), Instant.now());
        set.apply(String.join(
                "\n",
                "replicas: " + replicas,
                "auth: {secretRef: {name: " + SHARED + "}}",
                "persistence: " + (hasVolumes ? volumes(set) : "{enabled: false}"),
                "backup: {" + (archivesNewSet ? "archive: {intervalSeconds: 1}, " : "") + STORE + "}",
                more));
    }

    private int sizeMib(UserSet set) {
        return sizesMib.getOrDefault(set.name(), FIRST_SIZE_MIB);
    }

    private String volumes(UserSet set) {
        return "{enabled: true, size: " + sizeMib(set) + "Mi}";
    }

    /// Makes an edit, and waits until it has replaced every pod. A set of one moves its data through a temporary
    /// pod, which is the only one for a while.
    private void update(UserSet set, String field) throws IOException, InterruptedException {
        List<Pod> before = set.pods();
        patch(set, field);
        UserChecks.eventually(() -> {
            List<Pod> after = set.pods();
            assertThat(metadata(after, ObjectMeta::getName))
                    .containsExactlyInAnyOrderElementsOf(metadata(before, ObjectMeta::getName));
            assertThat(metadata(after, ObjectMeta::getUid))
                    .doesNotContainAnyElementsOf(metadata(before, ObjectMeta::getUid));
            assertThat(ShardRollout.isSettled(set.resource().require())
                            || !model.set(set.name()).takesWrites())
                    .isTrue();
        });
        restartedAt.put(set.name(), Instant.now());
    }

    private static List<String> metadata(List<Pod> pods, Function<ObjectMeta, String> field) {
        return pods.stream().map(Pod::getMetadata).map(field).toList();
    }

    private void patch(UserSet set, String field) throws IOException, InterruptedException {
        cluster.kubectl("patch", "rrs", set.name(), "--type=merge", "--patch=spec: {" + field + "}");
    }

    private void delete(UserSet set) throws IOException, InterruptedException {
        cluster.kubectl("delete", "rrs", set.name());
        UserChecks.eventually(() -> assertThat(set.pods()).isEmpty());
    }

    private static String source(String host) {
        return "source: {host: " + host + ", secretRef: {name: " + SHARED + "}}";
    }

    private String bootstrap(int point) {
        return "bootstrap: " + targets.get(point).bootstrap();
    }

    private static String backupName(int point) {
        return "point-" + point;
    }

    private void backUp(UserSet set) throws IOException, InterruptedException {
        String name = backupName(targets.size());
        assertThat(cluster.plugin("backup", set.name(), "--name", name)).contains("Completed");
        String path = cluster.client()
                .resources(RedisReplicaSetBackup.class)
                .inNamespace(cluster.namespace())
                .withName(name)
                .require()
                .getStatus()
                .path();
        targets.add(new Target(Objects.requireNonNull(path), "{fromBackup: {name: " + name + "}}"));
    }

    private void flush(UserSet set) throws IOException, InterruptedException {
        Instant _ = awaitArchivedPast(set, Objects.requireNonNull(restartedAt.get(set.name())));
        List<ArchiveStatus.FlushStatus> earlier = archive(set).flushes();
        Instant sent = Instant.now();
        try (Jedis client = UserChecks.connect(set)) {
            client.flushAll();
        }
        UserChecks.eventually(() -> assertThat(archive(set).flushes())
                .anyMatch(flush -> !earlier.contains(flush) && flush.time().isAfter(sent.minusSeconds(1))));
        String id = archive(set).flushes().getLast().id();
        assertThat(cluster.plugin("archive", set.name())).contains(id);
        addArchiveTarget(set, "beforeFlush: " + id);
    }

    /// Returns the end of the last window, once that is after `time`.
    private static Instant awaitArchivedPast(UserSet set, Instant time) {
        UserChecks.eventually(
                () -> assertThat(Optional.ofNullable(set.status().archive()).flatMap(ArchiveStatus::end))
                        .hasValueSatisfying(end -> assertThat(end).isAfter(time)));
        return archive(set).end().orElseThrow();
    }

    private static ArchiveStatus archive(UserSet set) {
        return Objects.requireNonNull(set.status().archive());
    }

    private void addArchiveTarget(UserSet set, String until) {
        String path = archive(set).path();
        targets.add(new Target(path, "{fromArchive: {" + STORE + ", path: " + path + ", until: {" + until + "}}}"));
    }

    /// The keys are not in database 0, so a set with one database downloads the backup and cannot load it.
    private void correctTarget(UserSet set, UserOperation.CorrectTarget corrected)
            throws IOException, InterruptedException {
        create(set, true, 1, "config: {databases: '1'}\n" + bootstrap(corrected.wrongPoint()));
        UserChecks.eventually(() -> assertThat(Optional.ofNullable(set.status())
                        .flatMap(status -> status.condition(ConditionType.RESTORED))
                        .map(SetCondition::reason))
                .contains("RestoreBlocked"));
        create(set, true, 1, bootstrap(corrected.point()));
    }

    /// A set that has never had data needs no approval.
    private void follow(UserSet set, String source) throws IOException, InterruptedException {
        patch(set, source(source));
        UserChecks.eventually(() -> assertThat(UserChecks.sourceState(set))
                .isIn(SourceState.HOLDS_DATA, SourceState.DIVERGED, SourceState.FOLLOWING));
        SourceStatus status = Objects.requireNonNull(set.status().source());
        if (status.state() == SourceState.HOLDS_DATA || status.state() == SourceState.DIVERGED) {
            checks.keys(set.name());
            set.annotate("redisreplicaset.io/replace-data=" + status.dataName());
        } else {
            assertThat(model.set(set.name()).keys())
                    .as("keys replaced without approval")
                    .isEmpty();
        }
    }
}
