package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.IngressSpec;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class RestoreCommandTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final BackupStore STORE = new BackupStore(null, "store");
    private static final BootstrapSpec BACKUP = new BootstrapSpec(new BackupChoice("nightly", null, null, null));

    private static final String ARCHIVE = """
            archive:
              path: shop/carts/archive-1
              windows: [{from: '2027-01-02T09:00:00Z', to: '2027-01-02T10:00:00Z'},
                        {from: '2027-01-02T10:05:00Z', to: '2027-01-02T12:00:00Z'}]
              flushes: [{id: 20270102T093000Z-7, time: '2027-01-02T09:30:00Z', command: FLUSHDB},
                        {id: 20270102T110000Z-9, time: '2027-01-02T11:00:00Z', command: FLUSHALL}]
              losses: [{restoreTo: '2027-01-02T10:00:00Z', kind: Reset}]
            """;

    private static final String SPEC = """
            {replicas: 5, durability: QuorumFsync, persistence: {enabled: true, size: 8Gi}, tls: {secretName: own},
             resources: {limits: {memory: 2Gi}}, config: {maxmemory-policy: allkeys-lru, min-replicas-to-write: '1'},
             auth: {secretRef: {name: password}}, networkPolicy: {enabled: true, clientNamespaces: [web]}}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --dry-run                              | expected one of --backup, --time
            --latest --before-flush                | got 2
            --time=2027-01-02T10:00:00             | --time: expected a time with a zone
            --latest --keys=* --in-place           | at most one of --into, --keys and --in-place
            --latest --keys=                       | --keys: expected a pattern
            --latest --replace                     | --replace needs --keys
            --latest --keys=* --no-backup          | --no-backup needs --in-place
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

    private static OriginStatus origin(OriginKind kind, String from, String request) {
        return new OriginStatus(kind, from, "", null, null, "", request);
    }

    private static ArchivePoints points() {
        RedisReplicaSetStatus status = YAML.unmarshal(ARCHIVE, RedisReplicaSetStatus.class);
        return new ArchivePoints(STORE, Objects.requireNonNull(status.archive()), status, null);
    }
}
