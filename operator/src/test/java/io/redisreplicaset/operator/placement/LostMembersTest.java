package io.redisreplicaset.operator.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.NodeFailureSpec;
import io.redisreplicaset.operator.placement.LostMembers.Decision;
import io.redisreplicaset.operator.topology.NodeFixture;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LostMembersTest {
    private static final NodeFailureSpec DEFAULTS = new NodeFailureSpec(60, 600, true);

    private final LostMembers lostMembers = new LostMembers();

    private static Member onLostHost(int ordinal, Optional<String> pvc) {
        Optional<String> host = Optional.of("worker");
        return new Member(SetFixture.name(ordinal), "uid", host, Optional.empty(), pvc, host, Member.Mobility.POD);
    }

    private static SetFixture withSilentReplica(int seconds) {
        SetFixture set = SetFixture.running(3).with(2, NodeFixture::silent);
        set.node(0).reportsPeer(2, false, seconds * 1000L);
        set.node(1).reportsPeer(2, false, seconds * 1000L);
        return set;
    }

    private Decision decide(SetFixture set, Member member, NodeFailureSpec spec) {
        return lostMembers.decide(set.view(), List.of(member), spec).getFirst();
    }

    @Test
    void the_replacement_delay_counts_from_the_last_heartbeat_and_is_longer_with_a_volume() {
        Member cache = onLostHost(2, Optional.empty());
        Member durable = onLostHost(2, Optional.of("data-cache-2"));

        assertThat(decide(withSilentReplica(59), cache, DEFAULTS))
                .isInstanceOfSatisfying(
                        Decision.Wait.class, wait -> assertThat(wait.until()).contains(SetFixture.NOW.plusSeconds(1)));
        assertThat(decide(withSilentReplica(60), cache, DEFAULTS)).isInstanceOf(Decision.Replace.class);
        assertThat(decide(withSilentReplica(599), durable, DEFAULTS)).isInstanceOf(Decision.Wait.class);
        assertThat(decide(withSilentReplica(600), durable, DEFAULTS)).isInstanceOf(Decision.Replace.class);
    }

    @Test
    void a_pod_on_a_lost_kubernetes_node_is_not_replaced_while_the_operator_or_a_peer_reaches_it() {
        Member member = onLostHost(2, Optional.empty());
        SetFixture heardByOne = withSilentReplica(900).with(1, node -> node.reportsPeer(2, true, 100));

        assertThat(decide(SetFixture.running(3), member, DEFAULTS)).isInstanceOf(Decision.Wait.class);
        assertThat(decide(heardByOne, member, DEFAULTS)).isInstanceOf(Decision.Wait.class);
    }

    @Test
    void a_lost_pod_is_not_replaced_while_no_master_serves_in_the_latest_epoch() {
        Member member = onLostHost(2, Optional.empty());
        SetFixture masterless = withSilentReplica(900).with(0, NodeFixture::silent);
        SetFixture staleRecord = withSilentReplica(900).with(1, node -> node.promised(5));

        assertThat(decide(masterless, member, DEFAULTS).message()).contains("not replaced while no master");
        assertThat(decide(staleRecord, member, DEFAULTS).message()).contains("not replaced while no master");
    }

    @Test
    void a_lost_pod_is_not_replaced_while_the_api_server_would_reject_its_replacement() {
        SetFixture set = withSilentReplica(900);
        set.rolloutGates = MaintenanceIntent.DEFAULT
                .withUpdateHeld(new RolloutGates.Hold.Refused("minDomains is invalid"))
                .rolloutGates();

        assertThat(decide(set, onLostHost(2, Optional.of("data-cache-2")), DEFAULTS))
                .isInstanceOfSatisfying(
                        Decision.Wait.class, wait -> assertThat(wait.message()).contains("minDomains is invalid"));
    }

    @Test
    void the_pvc_of_a_lost_pod_is_not_replaced_until_another_node_has_saved_the_data() {
        Member member = onLostHost(2, Optional.of("data-cache-2"));
        SetFixture set = withSilentReplica(900);
        set.node(0).awaitsSave = true;
        assertThat(decide(set, member, DEFAULTS)).isInstanceOf(Decision.Replace.class);

        set.node(1).awaitsSave = true;
        assertThat(decide(set, member, DEFAULTS).message()).contains("until another data node has saved");
    }

    @Test
    void a_lost_pod_is_never_replaced_if_replace_pod_after_seconds_is_0() {
        assertThat(decide(withSilentReplica(900), onLostHost(2, Optional.empty()), new NodeFailureSpec(0, 600, true)))
                .isInstanceOf(Decision.Wait.class)
                .matches(wait -> wait.message().endsWith("replacePodAfterSeconds is 0"));
    }

    @Test
    void the_lost_pod_of_a_single_node_set_is_replaced_only_if_it_has_no_pvc() {
        SetFixture set = SetFixture.running(1).async().with(0, NodeFixture::silent);
        Member cache = onLostHost(0, Optional.empty());

        assertThat(decide(set, cache, DEFAULTS)).isInstanceOf(Decision.Wait.class);
        assertThat(decide(set.later(Duration.ofSeconds(60)), cache, DEFAULTS)).isInstanceOf(Decision.Replace.class);

        Member successor = new Member(
                cache.name(),
                "next",
                cache.kubernetesNode(),
                cache.zone(),
                cache.pvc(),
                cache.lostKubernetesNode(),
                cache.mobility());
        assertThat(decide(set, successor, DEFAULTS))
                .as("a new pod gets the full wait")
                .isInstanceOf(Decision.Wait.class);

        Member durable = onLostHost(0, Optional.of("data-cache-0"));
        assertThat(decide(set, durable, DEFAULTS)).isInstanceOf(Decision.Wait.class);
        assertThat(decide(set.later(Duration.ofDays(1)), durable, DEFAULTS)).isInstanceOf(Decision.Wait.class);
    }
}
