package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.DecryptionSpec;
import io.redisreplicaset.operator.api.IngressSpec;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.ReclaimPolicy;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardedSetRules;
import io.redisreplicaset.operator.api.SpecRules;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.api.TlsSpec;
import io.redisreplicaset.operator.desired.Labels;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class RestoreCommandTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final BackupStore STORE = new BackupStore(null, "store");
    private static final BootstrapSpec BACKUP = new BootstrapSpec(new BackupChoice("nightly", null, null, null));

    private static final InPlaceRecord RECORD = new InPlaceRecord("carts-tmp-1", "", List.of("first"));

    private static final String ARCHIVE = """
        archive:
          path: shop/carts/archive-1
          windows: [{from: '2027-01-02T09:00:00Z', to: '2027-01-02T10:00:00Z'},
                    {from: '2027-01-02T10:05:00Z', to: '2027-01-02T12:00:00Z'}]
          flushes: [{id: 20270102T093000Z-7, time: '2027-01-02T09:30:00Z', command: FLUSHDB},
                    {id: 20270102T110000Z-9, time: '2027-01-02T11:00:00Z', command: FLUSHALL, shards: [0, 1]}]
          losses: [{restoreTo: '2027-01-02T10:00:00Z', kind: Reset}]
          idleUntil: '2027-01-02T12:10:00Z'
        """;

    private static final String SPEC = """
        {replicas: 5, durability: QuorumFsync, persistence: {enabled: true, size: 8Gi}, tls: {secretName: own},
         resources: {limits: {memory: 2Gi}}, config: {maxmemory-policy: allkeys-lru, min-replicas-to-write: '1'},
         auth: {secretRef: {name: password}}, networkPolicy: {enabled: true, clientNamespaces: [web]}}\
        """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --dry-run                              | expected one of --backup, --time
        --latest --before-flush                | got 2
        --time=2027-01-02T10:00:00             | --time: expected a time with a zone
        --latest --keys=* --in-place           | at most one of --into, --keys and --in-place
        --latest --keys=                       | --keys: expected a pattern
        --latest --replace                     | --replace needs --keys
        --latest --keys=* --no-backup          | --no-backup needs --in-place
        --latest --keys=* --allow-empty        | --allow-empty needs --in-place
        --latest --allow-evictions             | --allow-evictions needs --keys or --in-place
        --latest --timeout=0                   | --timeout: expected 1 or more
        """)
    void contradictory_or_invalid_options_are_refused(String options, String error) {
        RestoreCommand command = CommandLine.populateCommand(new RestoreCommand(), ("carts " + options).split(" ", -1));

        assertThatThrownBy(command::checkOptions).hasMessageContaining(error);
    }

    @Test
    void the_last_flush_and_the_last_loss_are_resolved_to_fixed_points() throws PluginException {
        assertThat(points().beforeLastFlush().bootstrap().request()).endsWith("before the flush 20270102T110000Z-9");
        assertThat(points().beforeLastLoss().bootstrap().request()).endsWith("at 2027-01-02T10:00:00Z");
        assertThat(points().latest().bootstrap().request()).endsWith("at 2027-01-02T12:00:00Z");
    }

    @Test
    void a_time_at_which_the_set_was_still_idle_restores_the_end_of_the_archive_without_waiting()
            throws PluginException {
        Instant idleUntil = Instant.parse("2027-01-02T12:10:00Z");

        assertThat(points().reaches(idleUntil)).isTrue();
        assertThat(points().at(idleUntil).bootstrap().request()).endsWith("at 2027-01-02T12:00:00Z");
        assertThatThrownBy(() -> points().at(idleUntil.plusMillis(1))).hasMessageContaining("cannot restore");
    }

    @Test
    void a_time_in_a_gap_and_an_unknown_flush_are_refused_with_what_the_archive_has() {
        assertThatThrownBy(() -> points().at(Instant.parse("2027-01-02T10:01:00Z")))
                .hasMessageContaining("It covers 2027-01-02T09:00:00Z to 2027-01-02T10:00:00Z, ");
        assertThatThrownBy(() -> points().beforeFlush("typo")).hasMessageContaining("20270102T093000Z-7");
    }

    @Test
    void the_record_of_another_point_or_of_an_import_is_not_taken_for_the_request() throws PluginException {
        RestorePoint point = points().beforeLastFlush();
        String request = point.bootstrap().request();

        assertThat(point.isRecordedIn(origin(OriginKind.ARCHIVE, point.path(), request)))
                .isTrue();
        assertThat(List.of(
                        origin(
                                OriginKind.ARCHIVE,
                                point.path(),
                                points().latest().bootstrap().request()),
                        origin(OriginKind.ARCHIVE, point.path() + "2", request),
                        origin(OriginKind.CUT_OVER, point.path(), request)))
                .noneMatch(point::isRecordedIn);
    }

    @Test
    void a_temporary_set_is_valid_with_one_data_node_and_leaves_no_pvc() {
        RedisReplicaSet temporary = YAML.convertValue(
                RestoreManifest.ofTemporary(SpecYaml.set("carts", SPEC), "carts-tmp-1", BACKUP, /* mayEvict= */ false),
                RedisReplicaSet.class);

        assertThat(SpecRules.problems(temporary, null)).isEmpty();
        RedisReplicaSetSpec spec = temporary.getSpec();
        assertThat(spec.replicas()).isOne();
        assertThat(spec.persistence().reclaimPolicy()).isEqualTo(ReclaimPolicy.DELETE);
        assertThat(spec.config()).isEqualTo(Map.of("maxmemory-policy", "noeviction"));
        assertThat(spec.auth()).isNull();
        assertThat(spec.tls()).isEqualTo(TlsSpec.DEFAULT);
        assertThat(spec.networkPolicy())
                .isEqualTo(new IngressSpec(true, List.of(), Labels.selector("carts"), List.of()));
    }

    @Test
    void the_copy_of_a_sharded_set_has_neither_its_archive_nor_its_node_ports() {
        RedisShardedSet original = SpecYaml.shardedSet(
                "carts",
                "{shards: 3, backup: {store: {claimName: store}, archive: {}},"
                        + " external: {type: NodePort, announcedHost: example.com, basePort: 31000}, template: " + SPEC
                        + "}");

        RedisShardedSet copy =
                YAML.convertValue(RestoreManifest.ofCopy(original, "copy", BACKUP), RedisShardedSet.class);

        assertThat(ShardedSetRules.problems(copy, null)).isEmpty();
        assertThat(copy.getSpec().backup()).isNull();
        assertThat(copy.getSpec().external()).isNull();
        assertThat(copy.getSpec().template().resources())
                .isEqualTo(original.nodeSpec().resources());
    }

    /// The slots are those of `CLUSTER KEYSLOT`.
    @ParameterizedTest
    @CsvSource({
        "123456789, 12739",
        "foo, 12182",
        "a{bar}{foo}, 5061",
        "foo{}{bar}, 8363",
        "foo{{bar}}zap, 4015",
        "'', 0"
    })
    void a_key_has_the_slot_of_its_first_hash_tag(String key, int slot) {
        assertThat(ShardMasters.slot(key.getBytes(StandardCharsets.UTF_8))).isEqualTo(slot);
    }

    @Test
    void a_key_in_a_message_cannot_control_the_terminal() {
        assertThat(KeyCopy.quote(new byte[] {'a', 0x1b, '"', (byte) 0x9b})).isEqualTo("\"a\\x1b\\x22\\x9b\"");
    }

    @Test
    void the_backup_of_a_run_that_touched_nothing_is_not_the_way_back() throws PluginException {
        TargetSet writable = unfinished("source: {state: HoldsData}");
        TargetSet readOnly = unfinished("source: {state: Failing}");
        TargetSet replaced = unfinished("source: {state: Following}, origin: {kind: Import, from: carts-tmp-1.shop}");

        assertThat(LiveRestore.wayBack(writable, Optional.of("second"))).containsExactly("second");
        assertThat(LiveRestore.wayBack(writable, Optional.empty())).isEmpty();
        assertThat(LiveRestore.wayBack(readOnly, Optional.of("second"))).containsExactly("second");
        assertThat(LiveRestore.wayBack(readOnly, Optional.empty())).containsExactly("first");
        assertThat(LiveRestore.wayBack(replaced, Optional.of("second"))).containsExactly("first", "second");
    }

    @Test
    void an_unfinished_restore_is_not_continued_on_a_set_that_has_yielded_or_become_a_standby() throws PluginException {
        LiveRestore.checkSource(
                unfinished("source: {state: Detached}, origin: {kind: Import, from: carts-tmp-0.shop}"), true);

        for (String status : List.of(
                "source: {state: Yielded}", "source: {state: Detached}, origin: {kind: Import, from: primary.shop}")) {
            assertThatThrownBy(() -> LiveRestore.checkSource(unfinished(status), true))
                    .hasMessageContaining("carts is read-only");
        }
    }

    @Test
    void the_way_back_repeats_the_options_of_the_connection() {
        assertThat(RECORD.wayBackText(unfinished(""), List.of("--context=Jo's cluster", "--user=admin")))
                .endsWith("restore '--context=Jo'\\''s cluster' --user=admin -n shop rrs/carts --in-place --backup"
                        + " first");
    }

    @Test
    void a_backup_that_reuses_a_name_is_another_point() {
        assertThat(new RestorePoint(BACKUP, "shop/carts/1.rdb", "").identity())
                .isNotEqualTo(new RestorePoint(BACKUP, "shop/carts/2.rdb", "").identity());
    }

    @Test
    void the_latest_point_is_repeated_by_its_time() throws PluginException {
        assertThat(points().latest().option()).isEqualTo("--time=2027-01-02T12:00:00Z");
    }

    @Test
    void a_flush_of_one_database_or_of_some_shards_is_partial() throws PluginException {
        RestorePoint flushAll = points().beforeLastFlush();

        assertThat(points().partialFlush(points().beforeFlush("20270102T093000Z-7"), 0))
                .contains("The FLUSHDB emptied only one database");
        assertThat(points().partialFlush(flushAll, 3)).contains("The FLUSHALL emptied only the shards [0, 1]");
        assertThat(points().partialFlush(flushAll, 2)).isEmpty();
        assertThat(points().partialFlush(flushAll, 0)).isEmpty();
        assertThat(points().partialFlush(points().latest(), 3)).isEmpty();
    }

    @Test
    void a_shard_needs_memory_for_its_share_of_each_source() {
        List<ShardMemory> sources = List.of(memory(0, 100, 600, 0), memory(100, 200, 800, 0));

        assertThat(memory(0, 150, 0, 999).shortage(sources))
                .contains("the restored data needs about 1000 bytes in shard, whose maxmemory is 999");
        assertThat(memory(0, 150, 900, 1000).shortage(sources)).isEmpty();
        assertThat(memory(0, 200, 0, 0).shortage(sources)).isEmpty();
    }

    @Test
    void a_wait_outlasts_transient_api_errors() throws Exception {
        Deque<Integer> codes = new ArrayDeque<>(List.of(-1, 503, 409));

        new RestoreProgress(_ -> {}, Duration.ofHours(1), () -> 0).await(() -> {
            if (codes.isEmpty()) {
                return Optional.empty();
            }
            throw new KubernetesClientException("failed", codes.remove(), null);
        });

        assertThat(codes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"403, 1", "503, 3"})
    void a_wait_ends_with_a_refusal_or_a_long_outage(int code, long polls) {
        AtomicLong minutes = new AtomicLong();
        RestoreProgress progress =
                new RestoreProgress(_ -> {}, Duration.ofHours(1), () -> TimeUnit.MINUTES.toNanos(minutes.get()));

        assertThatThrownBy(() -> progress.await(() -> {
                    minutes.incrementAndGet();
                    throw new KubernetesClientException("failed", code, null);
                }))
                .isInstanceOf(KubernetesClientException.class);
        assertThat(minutes).hasValue(polls);
    }

    @Test
    void a_new_set_gets_the_size_to_which_the_volumes_have_grown() {
        PersistenceSpec spec = SpecYaml.spec("{persistence: {enabled: true, size: 8Gi, autoGrow: {maxSize: 20Gi}}}")
                .persistence();
        List<PersistentVolumeClaim> pvcs = Stream.of("8Gi", "12288Mi", "9Gi", "50Gi")
                .map(size -> YAML.unmarshal(
                        "spec: {resources: {requests: {storage: " + size + "}}}", PersistentVolumeClaim.class))
                .toList();

        assertThat(RestoreManifest.grownSize(spec, pvcs).map(Object::toString)).contains("12288Mi");
        assertThat(RestoreManifest.grownSize(spec, pvcs.subList(0, 1))).isEmpty();
    }

    private static ShardMemory memory(int firstSlot, int endSlot, long usedBytes, long maxBytes) {
        BitSet slots = new BitSet();
        slots.set(firstSlot, endSlot);
        return new ShardMemory("shard", slots, usedBytes, maxBytes);
    }

    /// A set with [#RECORD], whose client is closed.
    private static TargetSet unfinished(String status) {
        RedisReplicaSet set = SpecYaml.set("carts", "{}");
        set.getMetadata().setAnnotations(Map.of(InPlaceRecord.ANNOTATION, RECORD.json()));
        set.setStatus(YAML.convertValue(SpecYaml.tree("{" + status + "}"), RedisReplicaSetStatus.class));
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(Config.empty()).build()) {
            return new TargetSet.Single(new NamedSet(client, "shop", "carts"), set);
        }
    }

    private static OriginStatus origin(OriginKind kind, String from, String request) {
        return new OriginStatus(kind, from, "", null, null, "", request);
    }

    private static ArchivePoints points() {
        RedisReplicaSetStatus status = YAML.unmarshal(ARCHIVE, RedisReplicaSetStatus.class);
        return new ArchivePoints(STORE, Objects.requireNonNull(status.archive()), status, null);
    }

    @Test
    void encrypted_data_needs_a_secret_which_changes_neither_the_data_nor_its_request() throws PluginException {
        RestorePoint backup = new RestorePoint(BACKUP, "a.rdb", "the backup nightly");
        RestorePoint archive =
                new RestorePoint(new BootstrapSpec(null, new ArchiveChoice(STORE, "a", null)), "a", "the archive");
        List<String> recipients = List.of("age1new");

        assertThatThrownBy(() -> backup.decryptedWith(Optional.empty(), recipients))
                .hasMessageContainingAll("the backup nightly is encrypted for age1new", "--decryption-secret");
        assertThatThrownBy(() -> archive.decryptedWith(Optional.empty(), recipients))
                .hasMessageContaining("now encrypted for age1new, and an earlier time needs the key of that time");
        RestorePoint keyed = backup.decryptedWith(Optional.of("age"), recipients);
        assertThat(keyed.bootstrap().decryption()).isEqualTo(new DecryptionSpec("age"));
        assertThat(keyed.identity()).isEqualTo(backup.identity());
    }
}
