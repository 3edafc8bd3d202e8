package io.redisreplicaset.datanode.engine.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests `maxclients`, and the extra connection slots reserved for the operator and other data nodes.
final class ConnectionLimitTest {
    private static final String REFUSAL = "-ERR max number of clients reached";

    private static List<ClientUnderTest> clients(EngineUnderTest node, int count) {
        return Stream.generate(node::client).limit(count).toList();
    }

    private static void assertIsServed(ClientUnderTest coordinator) {
        assertThat(coordinator.isRefused()).isFalse();
        assertThat(coordinator.send("AUTH replicaset between-nodes")).isEqualTo("+OK");
        assertThat(coordinator.send("PING")).isEqualTo("+PONG");
    }

    @Test
    void a_client_beyond_maxclients_gets_an_error_and_is_closed() {
        EngineUnderTest small = new EngineUnderTest("maxclients 1");
        ClientUnderTest first = small.client();

        ClientUnderTest second = small.client();

        assertThat(second.isRefused()).isTrue();
        assertThat(second.received()).isEqualTo("-ERR max number of clients reached");
        assertThat(second.connection.closesAfterFlush).isTrue();
        assertThat(small.core.diagnostics().stats().connectionsRejected).isEqualTo(1);
        first.disconnect();
        assertThat(small.client().isRefused()).isFalse();
    }

    @Test
    void the_internal_user_gets_a_reserved_connection_at_maxclients() {
        EngineUnderTest small = new EngineUnderTest(true, "maxclients 1");
        small.client();
        ClientUnderTest peer = small.client();
        ClientUnderTest application = small.client();
        ClientUnderTest mute = small.client();

        assertThat(peer.send("AUTH replicaset between-nodes")).isEqualTo("+OK");
        assertThat(peer.send("PING")).isEqualTo("+PONG");
        assertThat(application.send("PING")).isEqualTo("-ERR max number of clients reached");
        assertThat(application.connection.closesAfterFlush).isTrue();
        small.advanceTime(ConnectionLimit.AUTH_TIMEOUT_MILLIS + 100);
        assertThat(mute.received()).isEqualTo("-ERR max number of clients reached");
        assertThat(mute.connection.closesAfterFlush).isTrue();
        assertThat(peer.connection.closesAfterFlush).isFalse();
        assertThat(small.core.diagnostics().stats().connectionsRejected).isEqualTo(2);
    }

    @Test
    void lowering_maxclients_does_not_lock_out_the_internal_user() {
        EngineUnderTest member = new EngineUnderTest(true);
        List<ClientUnderTest> applications = clients(member, ConnectionLimit.RESERVED_SLOTS + 2);

        assertThat(applications.getFirst().send("CONFIG SET maxclients 1")).isEqualTo("+OK");

        assertIsServed(member.client());
        assertThat(member.client().send("PING")).isEqualTo(REFUSAL);
        assertThat(applications.getLast().send("PING")).isEqualTo("+PONG");
    }

    @Test
    void the_oldest_unauthenticated_connection_is_closed_when_all_reserved_connections_are_in_use() {
        EngineUnderTest small = new EngineUnderTest(true, "maxclients 1");
        small.client();
        List<ClientUnderTest> mute = clients(small, ConnectionLimit.RESERVED_SLOTS);

        assertIsServed(small.client());

        assertThat(mute.getFirst().received()).isEqualTo(REFUSAL);
        assertThat(mute.getFirst().connection.closesAfterFlush).isTrue();
        assertThat(mute.get(1).connection.closesAfterFlush).isFalse();
    }

    @Test
    void a_connection_is_rejected_once_maxclients_and_all_reserved_connections_are_in_use() {
        EngineUnderTest small = new EngineUnderTest(true, "maxclients 1");
        small.client();
        clients(small, ConnectionLimit.RESERVED_SLOTS).forEach(ConnectionLimitTest::assertIsServed);

        ClientUnderTest next = small.client();

        assertThat(next.isRefused()).isTrue();
        assertThat(next.received()).isEqualTo(REFUSAL);
    }

    @Test
    void unauthenticated_connections_are_evicted_to_admit_new_clients() {
        EngineUnderTest guarded = new EngineUnderTest("maxclients 200", "requirepass secret");
        ClientUnderTest early = guarded.client();
        early.send("AUTH secret");
        ClientUnderTest mute = guarded.client();
        clients(guarded, 150);
        assertThat(mute.isDisconnected())
                .as("closed although far below maxclients")
                .isFalse();

        for (int i = 0; i < 100; i++) {
            ClientUnderTest late = guarded.client();
            clients(guarded, 10);

            assertThat(late.isDisconnected()).isFalse();
            assertThat(late.send("AUTH secret")).isEqualTo("+OK");
        }
        assertThat(mute.isDisconnected()).isTrue();
        assertThat(early.isDisconnected()).isFalse();
    }

    @Test
    void no_connection_is_evicted_after_requirepass_is_removed() {
        EngineUnderTest node = new EngineUnderTest("maxclients 200", "requirepass secret");
        List<ClientUnderTest> early = clients(node, 100);
        early.getFirst().send("AUTH secret");
        early.getFirst().send("CONFIG", "SET", "requirepass", "");

        clients(node, 101);

        assertThat(early).noneMatch(ClientUnderTest::isDisconnected);
    }
}
