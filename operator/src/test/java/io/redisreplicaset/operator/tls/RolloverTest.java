package io.redisreplicaset.operator.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.tls.Rollover.Step;
import io.redisreplicaset.operator.topology.model.NodeStatus.Certificates;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RolloverTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final TestCertificates authority = new TestCertificates(NOW);
    private final Credentials old = authority.issue();
    private final Credentials foreign = new TestCertificates(NOW).issue();
    private final List<X509Certificate> both =
            List.of(foreign.authorities().getFirst(), old.authorities().getFirst());

    private static Optional<Certificates> having(Credentials files) {
        return Optional.of(new Certificates(
                Pem.fingerprint(files.leaf()),
                files.authorities().stream().map(Pem::fingerprint).toList()));
    }

    private static Step next(
            Credentials given, Credentials wanted, Optional<Certificates> first, Optional<Certificates> second) {
        return new Rollover(given, wanted, Map.of("cache-0", first, "cache-1", second), NOW).next();
    }

    private static void assertDeploys(Step step, Credentials files) {
        assertThat(step)
                .isInstanceOfSatisfying(
                        Step.Deploy.class, give -> assertThat(give.next()).isEqualTo(files));
    }

    @Test
    void a_certificate_from_the_same_ca_is_deployed_immediately() {
        Credentials renewed = authority.issue();

        assertDeploys(next(old, renewed, having(old), Optional.empty()), renewed);
    }

    @Test
    void a_renewal_is_done_when_all_reachable_nodes_have_the_certificate() {
        Credentials renewed = authority.issue();

        assertThat(next(renewed, renewed, having(renewed), having(old)))
                .isEqualTo(new Step.Wait("Waiting for cache-1 to read the new files"));
        assertThat(next(renewed, renewed, having(renewed), Optional.empty())).isEqualTo(new Step.Done());
    }

    @Test
    void all_nodes_must_trust_a_new_ca_before_a_certificate_from_it_is_deployed() {
        Credentials trusting = old.trusting(both);
        Step waiting = new Step.Wait("Waiting for cache-1 to trust the new CA");

        assertDeploys(next(old, foreign, having(old), having(old)), trusting);
        assertThat(next(trusting, foreign, having(trusting), having(old))).isEqualTo(waiting);
        assertThat(next(trusting, foreign, having(trusting), Optional.empty())).isEqualTo(waiting);
        assertDeploys(next(trusting, foreign, having(trusting), having(trusting)), foreign.trusting(both));
    }

    @Test
    void the_old_ca_is_trusted_until_no_node_may_present_a_certificate_from_it() {
        Credentials showing = foreign.trusting(both);
        Step waiting = new Step.Wait("Waiting for cache-1 to present the new certificate");

        assertThat(next(showing, foreign, having(showing), having(old.trusting(both))))
                .isEqualTo(waiting);
        assertThat(next(showing, foreign, having(showing), Optional.empty())).isEqualTo(waiting);
        assertDeploys(next(showing, foreign, having(showing), having(showing)), foreign);
    }

    /// Each step is planned from the Secret and the nodes alone, so the operator may restart after any step.
    @Test
    void nodes_trust_each_other_in_every_order_of_secret_updates_and_kubelet_syncs() {
        assertThat(explore(new Files(old, old, old), new HashSet<>()))
                .containsExactly(new Files(foreign, foreign, foreign));
    }

    /// The credentials in the Secret, and those that each of two nodes has loaded.
    private record Files(Credentials given, Credentials first, Credentials second) {}

    /// @return the reachable terminal states
    private Set<Files> explore(Files now, Set<Files> seen) {
        Set<Files> ends = new HashSet<>();
        if (!seen.add(now)) {
            return ends;
        }
        assertThat(now.first().trusting(now.second().authorities()).isValid(NOW))
                .isTrue();
        assertThat(now.second().trusting(now.first().authorities()).isValid(NOW))
                .isTrue();
        List<Files> following = new ArrayList<>(List.of(
                new Files(now.given(), now.given(), now.second()), new Files(now.given(), now.first(), now.given())));
        if (next(now.given(), foreign, having(now.first()), having(now.second())) instanceof Step.Deploy give) {
            following.add(new Files(give.next(), now.first(), now.second()));
        }
        following.forEach(each -> ends.addAll(explore(each, seen)));
        return following.stream().allMatch(now::equals) ? Set.of(now) : ends;
    }

    @Test
    void an_unreachable_node_stops_blocking_a_ca_rollover_shortly_before_expiry() {
        Instant late = old.notAfter().minus(Rollover.EXPIRY_MARGIN).plusSeconds(1);

        Step step = new Rollover(old.trusting(both), foreign, Map.of("cache-0", Optional.empty()), late).next();

        assertDeploys(step, foreign.trusting(both));
    }

    @Test
    void an_expired_certificate_stays_trusted_until_all_nodes_have_loaded_its_replacement() {
        Instant late = old.notAfter().plusSeconds(1);
        Credentials renewed = new TestCertificates(late).issue();
        Credentials trusting = old.trusting(renewed.authorities());
        Credentials showing = renewed.trusting(List.of(renewed.authorities().getFirst(), old.leaf()));

        assertDeploys(new Rollover(trusting, renewed, Map.of("cache-0", having(old)), late).next(), showing);
        assertThat(new Rollover(showing, renewed, Map.of("cache-0", having(old)), late).next())
                .isInstanceOf(Step.Wait.class);
        assertDeploys(new Rollover(showing, renewed, Map.of("cache-0", having(showing)), late).next(), renewed);
    }
}
