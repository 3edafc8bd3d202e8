package io.redisreplicaset.datanode.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.login.InternalPassword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// The order and pace in which a member closes the connections of a retired password, in virtual time.
final class RetiredLoginsTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final InternalPassword password = new InternalPassword("old", new Random(1));
    private boolean isFullSyncRunning;
    private final RetiredLogins logins = new RetiredLogins(
            node.core.clientState().clients(),
            () -> isFullSyncRunning,
            node.clock,
            node.core.env().log());
    private final List<ClientUnderTest> clients = new ArrayList<>();
    private long nowNanos = node.clock.nanos();

    private ClientUnderTest logIn(InternalUser user) {
        ClientUnderTest client = node.client();
        client.client().loggedInInternally(password.challenge(user, "", "").login());
        clients.add(client);
        return client;
    }

    private void rotate() {
        password.replace(List.of("new"));
        password.replaceForShards(List.of("new"));
    }

    /// Ticks ten times a second, and returns the clients that are then open.
    private List<ClientUnderTest> openAfter(Duration time) {
        for (long i = 0; i < time.toMillis() / 100; i++) {
            logins.tick(nowNanos);
            node.runIteration();
            nowNanos += Duration.ofMillis(100).toNanos();
        }
        return clients.stream().filter(client -> !client.isDisconnected()).toList();
    }

    @Test
    void a_rotation_closes_one_connection_at_a_time_and_waits_for_mounted_secrets() {
        ClientUnderTest archiver = logIn(InternalUser.BACKUP);
        ClientUnderTest shard = logIn(InternalUser.SHARD);
        ClientUnderTest operator = logIn(InternalUser.OPERATOR);
        logIn(InternalUser.NODE);
        ClientUnderTest second = logIn(InternalUser.NODE);
        rotate();
        ClientUnderTest current = logIn(InternalUser.NODE);

        assertThat(openAfter(RetiredLogins.INTERVAL)).containsExactly(archiver, shard, operator, second, current);
        assertThat(openAfter(RetiredLogins.INTERVAL)).containsExactly(archiver, shard, operator, current);
        assertThat(openAfter(RetiredLogins.SECRET_LAG.minusSeconds(4))).containsExactly(archiver, shard, current);
        assertThat(openAfter(RetiredLogins.INTERVAL)).containsExactly(shard, current);
        assertThat(openAfter(RetiredLogins.MAX_AGE)).containsExactly(current);
    }

    @Test
    void a_full_sync_delays_the_closing_of_replicas_up_to_the_limit() {
        logIn(InternalUser.NODE).client().kind(Client.Kind.REPLICA);
        isFullSyncRunning = true;
        rotate();

        assertThat(openAfter(RetiredLogins.MAX_AGE)).hasSize(1);
        assertThat(openAfter(RetiredLogins.INTERVAL)).isEmpty();
    }

    @Test
    void a_revocation_keeps_the_pace_for_members_but_ends_any_number_of_connections_soon() {
        logIn(InternalUser.BACKUP);
        logIn(InternalUser.SHARD);
        for (int i = 0; i < 100; i++) {
            logIn(InternalUser.NODE);
        }
        logins.onRevocation();
        rotate();

        assertThat(openAfter(RetiredLogins.INTERVAL)).hasSize(99);
        assertThat(logins.count()).isEqualTo(99);
        assertThat(openAfter(RetiredLogins.MAX_AGE_AFTER_LEAK)).isEmpty();
        assertThat(logins.count()).isZero();
    }
}
