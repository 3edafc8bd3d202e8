package io.redisreplicaset.datanode.membership;

import static io.redisreplicaset.datanode.membership.NodeUnderTest.SECOND;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.SET;
import static io.redisreplicaset.datanode.membership.NodeUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Tests where a node routes a client that asks for the master.
final class MasterRouteTest {
    private static MasterRoute route(NodeUnderTest node) {
        return node.node.masterRoute(node.now);
    }

    @Test
    void the_master_routes_clients_to_itself() {
        assertThat(route(NodeUnderTest.async().asMasterOf(3))).isEqualTo(new MasterRoute.Here());
    }

    @Test
    void a_joining_node_knows_no_master_to_route_clients_to() {
        assertThat(route(NodeUnderTest.async())).isEqualTo(new MasterRoute.Nowhere());
    }

    @Test
    void a_demoted_master_routes_to_its_upstream() {
        NodeUnderTest node = NodeUnderTest.async().asMasterOf(3);

        node.accept(node.node.commands().follow(SET, 4, "10.0.0.9", 6379));

        assertThat(route(node)).isEqualTo(new MasterRoute.There(4, "10.0.0.9", 6379));
    }

    @Test
    void a_node_in_a_chain_routes_to_the_master_and_not_to_its_upstream() {
        NodeUnderTest node = NodeUnderTest.async().withTwoPeers().asReplicaIn(4);

        node.receiveMasterHeartbeat(4, 0);

        assertThat(route(node)).isEqualTo(new MasterRoute.There(4, "10.0.0.1", 6379));
    }

    @Test
    void clients_are_routed_to_the_master_named_by_follow_rather_than_by_an_older_heartbeat() {
        NodeUnderTest node = NodeUnderTest.async().withTwoPeers().asReplicaIn(3);
        node.receiveMasterHeartbeat(3, 0);

        node.accept(node.node.commands().follow(SET, 4, "10.0.0.2", 6379));

        assertThat(route(node)).isEqualTo(new MasterRoute.There(4, "10.0.0.2", 6379));
    }

    @Test
    void fencing_invalidates_the_route_to_the_old_master() {
        NodeUnderTest node = NodeUnderTest.async().withTwoPeers().asReplicaIn(3);
        node.receiveMasterHeartbeat(3, 0);

        node.fence(4);

        // This node may be about to be promoted, so the client waits.
        assertThat(route(node)).isEqualTo(new MasterRoute.Nowhere());
    }

    @Test
    void there_is_no_route_to_a_disconnected_master() {
        NodeUnderTest node = NodeUnderTest.async().withTwoPeers();
        node.receiveMasterHeartbeat(3, 0);
        assertThat(route(node)).isEqualTo(new MasterRoute.There(3, "10.0.0.1", 6379));

        node.execute(node.node.peerDisconnected("cache-1"));

        assertThat(route(node)).isEqualTo(new MasterRoute.Nowhere());
    }

    @Test
    void a_paused_master_still_routes_clients_to_itself() {
        NodeUnderTest node = NodeUnderTest.async().asMasterOf(3);

        node.accept(node.node.commands().pause(SET, 500, node.now));

        assertThat(route(node)).isEqualTo(new MasterRoute.Here());
    }

    @Test
    void an_isolated_master_does_not_route_clients_to_itself() {
        NodeUnderTest node = NodeUnderTest.closingWhenIsolated().withTwoPeers().asMasterOf(3);
        node.receiveHeartbeat("cache-1", NodeUnderTest.ONE, node.now, 3);
        assertThat(route(node)).isEqualTo(new MasterRoute.Here());

        node.pass(3 * SECOND);

        assertThat(route(node)).isEqualTo(new MasterRoute.Nowhere());
    }

    @Test
    void only_the_master_accepts_a_proxied_client() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(3);
        NodeUnderTest replica = NodeUnderTest.async().asReplicaIn(3);

        master.accept(master.node.acceptProxiedClient(SET, 3, master.now));

        assertThat(error(replica.node.acceptProxiedClient(SET, 3, replica.now)))
                .isEqualTo("NOTMASTER This node is replica of epoch 3, and the client asks for the master of"
                        + " epoch 3");
        assertThat(error(master.node.acceptProxiedClient("other", 3, master.now)))
                .startsWith("WRONGSET");
    }

    @Test
    void a_stale_master_rejects_clients_proxied_for_a_later_epoch() {
        NodeUnderTest master = NodeUnderTest.async().asMasterOf(3);

        assertThat(error(master.node.acceptProxiedClient(SET, 4, master.now))).startsWith("NOTMASTER");
    }
}
