package io.redisreplicaset.datanode.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.login.Seals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProfileCommandTest {
    private static final String PASSWORD = "between-nodes";

    private long nowNanos;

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
                retiredLogins(node),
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
                retiredLogins(node),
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

    @Test
    void the_mounted_file_is_applied_unless_the_operator_has_sent_a_later_profile(@TempDir Path directory)
            throws ConfigException, IOException {
        Path file = Files.writeString(directory.resolve("profile"), "serial 1\nuser first +get\nend\n");
        EngineUnderTest node = new EngineUnderTest();
        node.core.env().settings().set(Directives.REPLICASET_PROFILE_FILE, file.toString());
        ProfileFiles files = new ProfileFiles(node.core.env().settings());
        ProfileCommand command = new ProfileCommand(
                new Member(),
                node.core.env().log(),
                node.core.diagnostics().runtimeChanges(),
                node.core.dataset().runtimeState(),
                node.core.clientState().access(),
                retiredLogins(node),
                files);
        AtomicReference<ServerContext> context = new AtomicReference<>();
        node.dependencies.replicaset = in -> {
            context.set(in.node());
            command.run(in);
        };
        ProfileWatch watch = new ProfileWatch(
                files,
                command,
                () -> Objects.requireNonNull(context.get()),
                Runnable::run,
                node.core.env().log());
        keep(node, "serial 3\nuser sent +get\n");

        assertThat(usersAfter(node, watch, file, "serial 2\nuser older +get\nend\n"))
                .contains("sent")
                .doesNotContain("older");
        assertThat(usersAfter(node, watch, file, "serial 4\nuser cut +get\n")).contains("sent");
        assertThat(usersAfter(node, watch, file, "serial 4\nuser bad +nothing\nend\n"))
                .contains("sent");
        assertThat(usersAfter(node, watch, file, "serial 4\nuser later +get\nend\n"))
                .contains("later")
                .doesNotContain("sent");

        send(node, "TRY", "serial 6\nuser tried +get\n");
        assertThat(usersAfter(node, watch, file, "serial 5\nuser older +get\nend\n"))
                .contains("tried");
        assertThat(usersAfter(node, watch, file, "serial 6\nuser stored +get\nend\n"))
                .contains("stored")
                .doesNotContain("tried");
        assertThat(send(node, "KEEP", "serial 5\n")).contains("STALEPROFILE");
    }

    private static RetiredLogins retiredLogins(EngineUnderTest node) {
        return new RetiredLogins(
                node.core.clientState().clients(),
                () -> false,
                node.clock,
                node.core.env().log());
    }

    /// The first tick starts a read, and the second applies it.
    private String usersAfter(EngineUnderTest node, ProfileWatch watch, Path file, String text) throws IOException {
        Files.writeString(file, text);
        for (int i = 0; i < 2; i++) {
            nowNanos += TimeUnit.SECONDS.toNanos(1);
            watch.tick(nowNanos);
        }
        return node.client().send("ACL USERS");
    }

    private static String send(EngineUnderTest node, String verb, String profile) {
        ClientUnderTest coordinator = node.client();
        coordinator.client().loggedIn(InternalUser.OPERATOR.user());
        return coordinator.send("REPLICASET", "PROFILE", verb, Seals.of(PASSWORD, profile + "end\n"));
    }

    private static void keep(EngineUnderTest node, String profile) {
        assertThat(send(node, "KEEP", profile)).startsWith(":");
    }
}
