package io.redisreplicaset.operator.desired;

import static io.redisreplicaset.operator.api.TlsMode.ALLOWED;
import static io.redisreplicaset.operator.api.TlsMode.NO;
import static io.redisreplicaset.operator.api.TlsMode.PREFERRED;
import static io.redisreplicaset.operator.api.TlsMode.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.ClientAuth;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.api.TlsMode;
import io.redisreplicaset.operator.api.TlsSpec;
import io.redisreplicaset.operator.api.TlsStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TlsSetupTest {
    private static final RedisReplicaSet SET = SpecYaml.set("cache", "tls: {}");

    private static TlsSetup in(TlsMode mode) {
        return new TlsSetup(mode, ClientAuth.NONE);
    }

    private static List<TlsSetup> pods(TlsMode... modes) {
        return Stream.of(modes).map(TlsSetupTest::in).toList();
    }

    private static Pod pod(TlsSetup setup) {
        return NodePods.pod(SET, 0, NodeRole.MASTER, "image", setup);
    }

    @Test
    void a_new_set_starts_directly_in_the_desired_tls_mode() {
        assertThat(in(REQUIRED).nextFrom(List.of(), true)).isEqualTo(in(REQUIRED));
        assertThat(TlsSetup.wantedBy(SpecYaml.spec("tls: {allowPlain: true}"))).isEqualTo(in(PREFERRED));
    }

    @Test
    void the_tls_modes_of_any_two_pods_differ_by_at_most_one_migration_step() {
        Random random = new Random(13);
        List<TlsSetup> goals = pods(NO, PREFERRED, REQUIRED);
        List<TlsSetup> present = new ArrayList<>(pods(NO, NO, NO));
        for (int change = 0; change < 500; change++) {
            TlsSetup goal = goals.get(random.nextInt(goals.size()));
            boolean isCertified = random.nextInt(4) > 0;
            int replacements = random.nextInt(12);
            for (int i = 0; i < replacements; i++) {
                present.removeFirst();
                TlsSetup next = goal.nextFrom(present, isCertified);
                assertThat(present).allMatch(other -> other.mode().towards(next.mode()) == next.mode());
                present.add(next);
            }
            if (isCertified && replacements >= 9) {
                assertThat(present).containsOnly(goal);
            }
        }
    }

    @Test
    void without_a_valid_certificate_the_tls_migration_stops_after_its_current_step() {
        TlsSetup asking = new TlsSetup(REQUIRED, ClientAuth.REQUIRED);

        assertThat(in(REQUIRED).nextFrom(pods(NO, NO), false)).isEqualTo(TlsSetup.PLAIN);
        assertThat(in(REQUIRED).nextFrom(pods(ALLOWED, PREFERRED), false)).isEqualTo(in(PREFERRED));
        assertThat(asking.nextFrom(pods(REQUIRED), false)).isEqualTo(in(REQUIRED));
        assertThat(asking.nextFrom(List.of(in(REQUIRED), asking), false)).isEqualTo(asking);
        assertThat(TlsSetup.PLAIN.nextFrom(pods(REQUIRED), false)).isEqualTo(in(PREFERRED));
    }

    @Test
    void a_plaintext_set_that_loses_all_pods_does_not_wait_for_a_certificate() {
        RedisReplicaSetStatus begun =
                RedisReplicaSetStatus.empty().toBuilder().rootEpoch(1).build();

        assertThat(TlsSetup.present(List.of(), begun, false)).containsExactly(TlsSetup.PLAIN);
        TlsStatus ofEarlierDays = new TlsStatus(NO, "fingerprint", Instant.EPOCH);
        assertThat(TlsSetup.present(
                        List.of(), begun.toBuilder().tls(ofEarlierDays).build(), false))
                .containsExactly(TlsSetup.PLAIN);
        assertThat(TlsSetup.present(List.of(), begun, true)).isEmpty();
        assertThat(TlsSetup.present(List.of(), RedisReplicaSetStatus.empty(), false))
                .isEmpty();
    }

    @Test
    void clients_are_told_to_use_tls_or_plaintext_only_when_every_pod_accepts_it() {
        assertThat(in(REQUIRED).isOfferedBy(pods(NO, ALLOWED))).isFalse();
        assertThat(in(REQUIRED).isOfferedBy(pods(ALLOWED, PREFERRED))).isTrue();
        assertThat(TlsSetup.PLAIN.isOfferedBy(pods(REQUIRED, PREFERRED))).isTrue();
        assertThat(TlsSetup.PLAIN.isOfferedBy(pods(PREFERRED, ALLOWED))).isFalse();
    }

    @Test
    void each_tls_setup_round_trips_through_the_pod_spec_and_has_a_distinct_revision() {
        List<TlsSetup> all = Stream.of(TlsMode.values())
                .flatMap(mode -> Stream.of(ClientAuth.values()).map(auth -> new TlsSetup(mode, auth)))
                .distinct()
                .toList();

        assertThat(all).allSatisfy(setup -> assertThat(TlsSetup.of(pod(setup))).isEqualTo(setup));
        assertThat(all.stream().map(setup -> PodRevision.of(SET.getSpec(), "image", setup)))
                .doesNotHaveDuplicates();
    }

    @Test
    void before_the_tls_migration_a_pod_equals_that_of_a_set_without_tls() {
        assertThat(pod(TlsSetup.PLAIN))
                .isEqualTo(SampleObjectsTest.pod(SpecYaml.set("cache", "{}"), 0, NodeRole.MASTER, "image"));
    }

    @Test
    void changing_the_tls_secret_name_does_not_change_the_pod() {
        RedisReplicaSet other = SpecYaml.set("cache", "tls: {secretName: mine, caSecretName: ours}");

        assertThat(SampleObjectsTest.pod(other, 0, NodeRole.MASTER, "image")).isEqualTo(pod(in(REQUIRED)));
    }

    @Test
    void the_certificate_and_the_connection_secret_name_the_same_host() {
        Map<String, String> published =
                TlsSecret.files(ConnectionSecret.of(SET, "secret", Optional.of("the CA"), Optional.empty()));

        assertThat(published).containsEntry("ca.crt", "the CA").containsEntry("ssl", "true");
        assertThat(published.get("uri")).startsWith("rediss://default:secret@");
        assertThat(TlsSecret.dnsNames(SET, TlsSpec.DEFAULT))
                .contains(published.get("host"), "cache-ro", Names.host(SET, 0).replace("cache-0", "*"));
    }
}
