package io.redisreplicaset.datanode.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.login.Seals;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ProfileCommandTest {
    private static final String PASSWORD = "between-nodes";

    private static final class Member implements MembershipControl {
        @Override
        public boolean isMember() {
            return true;
        }

        @Override
        public Optional<InternalPassword> password() {
            return Optional.of(new InternalPassword(PASSWORD, new Random(1)));
        }

        @Override
        public void run(Invocation in) {
            throw new AssertionError("PROFILE was forwarded");
        }
    }

    @Test
    void settings_pushed_by_the_operator_may_exceed_the_usual_argument_length_limit() throws ConfigException {
        EngineUnderTest node = new EngineUnderTest();
        ProfileFiles files = new ProfileFiles(node.core.env().settings());
        node.dependencies.replicaset = new ProfileCommand(
                new Member(),
                node.core.env().log(),
                node.core.diagnostics().runtimeChanges(),
                node.core.dataset().runtimeState(),
                node.core.clientState().access(),
                files)::run;
        ClientUnderTest coordinator = node.client();
        coordinator.client().loggedIn(InternalUser.OPERATOR.user());
        StringBuilder profile = new StringBuilder("serial 7\n");
        for (int i = 0; i < 32; i++) {
            profile.append("user u" + i + " +get ~" + "k".repeat(2000) + "\n");
        }

        assertThat(coordinator.send("REPLICASET", "PROFILE", "KEEP", Seals.of(PASSWORD, profile + "end\n")))
                .isEqualTo(":7");
        assertThat(node.client().send("ACL USERS")).contains("u31");
    }

    @Test
    void an_operator_update_keeps_a_runtime_notify_keyspace_events_value_until_the_configured_value_changes()
            throws ConfigException {
        EngineUnderTest node = new EngineUnderTest();
        ProfileFiles files = new ProfileFiles(node.core.env().settings());
        node.dependencies.replicaset = new ProfileCommand(
                new Member(),
                node.core.env().log(),
                node.core.diagnostics().runtimeChanges(),
                node.core.dataset().runtimeState(),
                node.core.clientState().access(),
                files)::run;
        ClientUnderTest client = node.client();
        keep(node, "serial 1\nconfig notify-keyspace-events Kg\nuser app +get\n");
        client.send("CONFIG SET notify-keyspace-events Ex timeout 5 hz 20");
        client.send("ACL DELUSER app");
        client.send("ACL SETUSER other");
        assertThat(node.core.diagnostics().runtimeChanges().users()).containsExactly("app", "other");

        keep(
                node,
                "serial 2\nconfig notify-keyspace-events Kg\nconfig timeout 5\nconfig shutdown-timeout 10\nuser app +get\n");
        assertThat(client.send("CONFIG GET notify-keyspace-events")).contains("\"xE\"");
        assertThat(node.core.diagnostics().runtimeChanges().settings()).containsExactly("hz");
        assertThat(node.core.diagnostics().runtimeChanges().users()).containsExactly("other");

        assertThat(node.core.env().settings().isExplicit(Directives.SHUTDOWN_TIMEOUT_SECONDS))
                .isTrue();

        keep(node, "serial 3\n");
        assertThat(node.core.env().settings().isExplicit(Directives.SHUTDOWN_TIMEOUT_SECONDS))
                .isFalse();
        assertThat(client.send("CONFIG GET notify-keyspace-events")).endsWith("\"\"]");
    }

    private static void keep(EngineUnderTest node, String profile) {
        ClientUnderTest coordinator = node.client();
        coordinator.client().loggedIn(InternalUser.OPERATOR.user());
        assertThat(coordinator.send("REPLICASET", "PROFILE", "KEEP", Seals.of(PASSWORD, profile + "end\n")))
                .startsWith(":");
    }
}
