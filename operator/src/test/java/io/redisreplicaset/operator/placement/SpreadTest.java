package io.redisreplicaset.operator.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.NodeFailureSpec;
import io.redisreplicaset.operator.placement.Member.Mobility;
import io.redisreplicaset.operator.placement.Rebalancer.Destination;
import io.redisreplicaset.operator.placement.Rebalancer.Move;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// [FaultDomains] and [Rebalancer]. A Kubernetes node is written as its zone's letter and a digit.
final class SpreadTest {
    private static final NodeFailureSpec DEFAULTS = new NodeFailureSpec(60, 600, true);

    private final Rebalancer rebalancer = new Rebalancer();
    private final SetFixture set = SetFixture.running(3);
    private List<Mobility> mobility = List.of(Mobility.POD, Mobility.POD, Mobility.POD);
    private int generation;

    private FaultDomains domains(SetFixture sketch, String hosts, boolean isMultiZone) {
        List<Member> members = new ArrayList<>();
        for (String host : hosts.split(" ", -1)) {
            int ordinal = members.size();
            members.add(new Member(
                    SetFixture.name(ordinal),
                    "uid-" + generation,
                    Optional.of(host),
                    Optional.of(host.substring(0, 1)),
                    Optional.empty(),
                    Optional.empty(),
                    mobility.get(ordinal % mobility.size())));
        }
        return new FaultDomains(sketch.view(), members, isMultiZone);
    }

    /// Each call sees new pods.
    private Optional<Move> next(String hosts, String destinations, boolean overZones) {
        generation++;
        List<Destination> places = Stream.of(destinations.split(" ", -1))
                .map(host -> new Destination(host, Optional.of(host.substring(0, 1))))
                .toList();
        return rebalancer.next(domains(set, hosts, overZones), places, overZones, DEFAULTS);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            a1 b1 c1,       true,  VotersSpread
            a1 a1 b1,       false, VotersConcentrated
            a1 a2 b1,       true,  VotersConcentrated
            a1 a2 a3,       false, VotersSpread
            a1 a1 b1 b1 c1, true,  VotersSpread
            a1 a1 b1 c1,    false, VotersConcentrated
            a1 b1,          true,  VotersSpread
            a1 a1,          false, VotersConcentrated
            a1,             false, SingleReplica
            """)
    void the_condition_reports_whether_losing_one_kubernetes_node_or_zone_would_block_the_set(
            String hosts, boolean isMultiZone, String reason) {
        SetFixture sized = SetFixture.running(hosts.split(" ", -1).length);

        assertThat(domains(sized, hosts, isMultiZone).condition(1).reason()).isEqualTo(reason);
    }

    @Test
    void a_set_with_an_unreachable_voter_is_reported_as_not_fault_tolerant() {
        assertThat(domains(set.with(2, NodeFixture::silent), "a1 b1 c1", true)
                        .condition(1)
                        .reason())
                .isEqualTo("VotersMissing");
    }

    @Test
    void a_replica_moves_only_to_a_kubernetes_node_with_fewer_pods_of_the_set() {
        assertThat(next("a1 a1 b1", "a1 b1", false)).isEmpty();
        assertThat(next("a1 a1 b1", "a1 b1 c1", false).map(move -> move.member().name()))
                .contains("cache-1");
    }

    @Test
    void a_replica_is_moved_to_another_zone_only_with_zone_spread_and_an_unused_zone() {
        assertThat(next("a1 a2 b1", "a1 a2 b1 c1", false)).isEmpty();
        assertThat(next("a1 a2 b1", "a1 a2 a3 b1", true)).isEmpty();
        assertThat(next("a1 a2 b1", "a1 a2 b1 c1", true)).isPresent();
    }

    @Test
    void a_failed_pod_move_is_retried_after_a_backoff_or_when_a_kubernetes_node_is_added() {
        assertThat(next("a1 a1 b1", "c1", false)).isPresent();
        assertThat(next("a1 a1 b1", "c1", false)).isEmpty();
        assertThat(next("a1 b1 b1", "c1", false))
                .as("it landed beside the other one")
                .isEmpty();
        set.later(Rebalancer.FIRST_BACKOFF);
        assertThat(next("a1 a1 b1", "c1", false)).isPresent();
        assertThat(next("a1 a1 b1", "c1", false)).isEmpty();
        assertThat(next("a1 a1 b1", "c1 c2", false)).isPresent();
    }

    @Test
    void the_next_pod_is_moved_without_a_backoff_after_a_successful_move() {
        assertThat(next("a1 a1 a1", "b1 c1", false)).isPresent();
        assertThat(next("a1 a1 b1", "b1 c1", false)).isPresent();
    }

    @Test
    void a_pod_is_moved_with_a_new_pvc_only_after_moving_it_with_its_current_pvc_failed() {
        mobility = List.of(Mobility.POD, Mobility.POD, Mobility.POD_AND_VOLUME);

        assertThat(next("a1 b1 b1", "c1", false).map(Move::replacesVolume)).contains(false);
        assertThat(next("a1 b1 b1", "c1", false).map(Move::replacesVolume)).contains(true);
    }

    @Test
    void the_volume_of_the_master_is_never_discarded() {
        mobility = List.of(Mobility.POD_AND_VOLUME, Mobility.POD, Mobility.POD);

        assertThat(next("a1 a1 b1", "c1", false).map(Move::replacesVolume)).contains(false);
        assertThat(next("a1 a1 b1", "c1", false)).isEmpty();
    }

    @Test
    void pods_of_an_earlier_release_are_not_moved() {
        mobility = List.of(Mobility.NONE);

        assertThat(next("a1 a1 a1", "b1 c1", false)).isEmpty();
    }
}
