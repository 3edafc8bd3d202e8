package io.redisreplicaset.operator.reconcile.secret;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.FakeSecrets;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.tls.Credentials;
import io.redisreplicaset.operator.tls.TestCertificates;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TlsSecretsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final RedisReplicaSet OWN = SpecYaml.set("cache", "tls: {}");
    private static final RedisReplicaSet THEIRS = SpecYaml.set("cache", "tls: {secretName: mine}");
    private static final RedisReplicaSet LABELLED =
            SpecYaml.set("cache", "{tls: {}, inheritedMetadata: {labels: {team: shop}, annotations: {cost: center}}}");

    private final FakeSecrets api = new FakeSecrets();
    private final Credentials mine = new TestCertificates(NOW).issue();

    private TlsSecrets readByANewOperator(RedisReplicaSet set, Instant now) {
        TlsSecrets secrets =
                new TlsSecrets(new NamedSecrets(api.client(), new OperatorMetrics(new SimpleMeterRegistry())));
        secrets.read(set, false, now);
        return secrets;
    }

    private TlsSecrets runningWithMine() {
        api.stored.put("mine", NodeSecret.holding(THEIRS, "mine", mine.files()));
        return readByANewOperator(THEIRS, NOW);
    }

    @Test
    void a_second_operator_reuses_the_existing_secrets_and_writes_nothing() {
        TlsSecrets first = readByANewOperator(OWN, NOW);
        api.refusesWrites = true;

        TlsSecrets second = readByANewOperator(OWN, NOW.plusSeconds(60));

        assertThat(api.stored).containsOnlyKeys("cache-tls-ca", "cache-tls-nodes");
        assertThat(second.isUsable()).isTrue();
        assertThat(second.wanted()).isEqualTo(first.deployed());
    }

    @Test
    void a_set_adopted_as_a_shard_keeps_its_ca_and_gets_a_new_certificate_only_for_a_new_ip() {
        Credentials before = readByANewOperator(OWN, NOW).deployed().orElseThrow();
        RedisShardedSet parent = SpecYaml.shardedSet("orders", "{shards: 1, adopt: cache, template: {tls: {}}}");
        NamedSecrets named = new NamedSecrets(api.client(), new OperatorMetrics(new SimpleMeterRegistry()));
        new SharedSecrets(named, InstantSource.fixed(NOW)).refresh(parent);
        RedisReplicaSet shard = OWN.withSpec(ShardSets.set(parent, 0).getSpec(), 2);

        Credentials issued = certified(shard, "10.0.0.7", "fd00::7");

        assertThat(issued.authorities()).isEqualTo(before.authorities());
        assertThat(certified(shard, "fd00::7").leaf()).isEqualTo(issued.leaf());
        assertThat(certified(shard, "fd00::8").leaf()).isNotEqualTo(issued.leaf());
    }

    private Credentials certified(RedisReplicaSet shard, String... addresses) {
        TlsSecrets secrets = readByANewOperator(shard, NOW);
        secrets.certify(TlsSecret.ipNames(List.of(addresses), List.of()));
        secrets.read(shard, false, NOW);
        Credentials wanted = secrets.wanted().orElseThrow();
        secrets.deploy(shard, wanted);
        return wanted;
    }

    @Test
    void inherited_metadata_changes_are_applied_to_tls_secrets_without_changing_the_keys() {
        TlsSecrets secrets = readByANewOperator(OWN, NOW);
        Optional<Credentials> before = secrets.deployed();

        secrets.read(LABELLED, false, NOW);

        assertThat(api.stored.values()).hasSize(2).allSatisfy(secret -> {
            assertThat(secret.getMetadata().getLabels()).containsEntry("team", "shop");
            assertThat(secret.getMetadata().getAnnotations()).containsEntry("cost", "center");
        });

        secrets.read(OWN, false, NOW);

        assertThat(api.stored.values()).allSatisfy(secret -> {
            assertThat(secret.getMetadata().getLabels()).doesNotContainKey("team");
            assertThat(secret.getMetadata().getAnnotations()).isEmpty();
        });
        assertThat(secrets.deployed()).isEqualTo(before);
    }

    @Test
    void a_rejected_secret_metadata_update_is_reported_and_the_certificate_stays_in_use() {
        Optional<Credentials> before = readByANewOperator(OWN, NOW).deployed();
        api.refusesWrites = true;

        TlsSecrets secrets = readByANewOperator(LABELLED, NOW);

        assertThat(secrets.refusal().orElseThrow().failure())
                .contains("did not get spec.inheritedMetadata", "exceeded quota");
        assertThat(secrets.deployed()).isEqualTo(before);
    }

    @Test
    void a_secret_that_is_missing_from_the_start_is_reported_and_nothing_is_written() {
        TlsSecrets secrets = readByANewOperator(THEIRS, NOW);

        assertThat(secrets.refusal())
                .contains(new Obstacle(
                        Obstacle.Cause.SECRET_INVALID, "spec.tls.secretName: expected a Secret mine, got none"));
        assertThat(secrets.isUsable()).isFalse();
        assertThat(api.stored).isEmpty();
    }

    @Test
    void a_corrupted_secret_is_not_deployed_and_a_new_operator_can_still_connect_to_the_nodes() {
        runningWithMine();
        api.stored.put("mine", NodeSecret.holding(THEIRS, "mine", Map.of("tls.crt", "oops")));

        TlsSecrets secrets = readByANewOperator(THEIRS, NOW);

        assertThat(secrets.refusal()).isPresent();
        assertThat(secrets.deployed()).contains(mine);
        assertThat(secrets.context()).isPresent();
        assertThat(secrets.isUsable()).isFalse();
    }

    @Test
    void a_deleted_node_tls_secret_is_recreated_with_the_same_content() {
        TlsSecrets secrets = runningWithMine();
        api.stored.clear();

        secrets.read(THEIRS, false, NOW);

        assertThat(TlsSecret.files(api.stored.getOrDefault("cache-tls-nodes", new Secret())))
                .isEqualTo(mine.files());
    }

    @Test
    void an_unowned_secret_with_the_same_name_is_not_modified() {
        Secret foreign = NodeSecret.holding(OWN, "cache-tls-ca", Map.of());
        foreign.getMetadata().setOwnerReferences(List.of());
        foreign.getMetadata().setLabels(Map.of());
        api.stored.put("cache-tls-ca", foreign);

        assertThat(readByANewOperator(OWN, NOW).refusal())
                .contains(new Obstacle(
                        Obstacle.Cause.NAME_CONFLICT,
                        "Secret cache-tls-ca already exists and is not owned by this set"));
        assertThat(api.stored).containsOnly(Map.entry("cache-tls-ca", foreign));
    }

    @Test
    void an_orphaned_ca_is_adopted_with_its_key() {
        readByANewOperator(OWN, NOW);
        Secret orphan = Objects.requireNonNull(api.stored.get("cache-tls-ca"));
        orphan.getMetadata().setOwnerReferences(List.of());

        assertThat(readByANewOperator(OWN, NOW).refusal()).isEmpty();
        Secret adopted = Objects.requireNonNull(api.stored.get("cache-tls-ca"));
        assertThat(adopted.hasOwnerReferenceFor(OWN)).isTrue();
        assertThat(adopted.getData()).isEqualTo(orphan.getData());
    }

    @Test
    void disabling_tls_keeps_a_valid_certificate_and_replaces_an_expired_one() {
        RedisReplicaSet plain = SpecYaml.set("cache", "{}");
        Instant later = mine.notAfter().plusSeconds(1);
        runningWithMine();

        assertThat(readByANewOperator(plain, NOW).wanted()).contains(mine);
        assertThat(readByANewOperator(plain, later).wanted().orElseThrow().isValid(later))
                .isTrue();
    }
}
