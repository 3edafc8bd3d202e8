package io.redisreplicaset.datanode.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Passwords and users are withdrawn through the mounted profile alone, as while no operator runs.
final class RevocationIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String OLD = NodeProcess.SET_PASSWORD;
    private static final String NEW = "the-next-one";
    private static final String USERS = "user default ~* &* +@all >of-clients\nuser shop ~* &* +@all >of-shop\n";

    @TempDir
    private Path directory;

    private int serial;

    private String mount(String lines, String... internalPasswords) throws IOException {
        StringBuilder text = new StringBuilder("serial " + ++serial + "\n" + lines);
        for (String password : internalPasswords) {
            text.append("set-password " + Base64.getEncoder().encodeToString(password.getBytes(UTF_8)) + "\n");
        }
        Path next = Files.writeString(directory.resolve("next"), text + "end\n");
        return Files.move(next, directory.resolve("profile"), StandardCopyOption.ATOMIC_MOVE)
                .toString();
    }

    private void awaitApplied(MemberSet set) {
        for (Member member : set.all()) {
            await().atMost(TIMEOUT).until(() -> member.process().log().contains("Applied profile " + serial + " "));
        }
    }

    private static Wire loggedIn(Member member, String user, String password) {
        Wire wire = member.client();
        assertThat(wire.callText("AUTH", user, password)).isEqualTo("OK");
        return wire;
    }

    private static long statistic(Wire client, String name) {
        return Long.parseLong(client.callText("INFO", "stats").replaceFirst("(?s).*\\n" + name + ":(\\d+).*", "$1"));
    }

    @Test
    void a_retired_internal_password_loses_its_connections_while_quorum_writes_continue() throws IOException {
        try (MemberSet set = MemberSet.start(
                directory, 3, "--replicaset-durability", "quorum", "--replicaset-profile-file", mount(USERS, OLD))) {
            set.elect(1, 0);
            set.awaitSynced(0);
            try (Wire writer = loggedIn(set.node(0), "shop", "of-shop");
                    Wire operator = set.node(0).coordinator();
                    Wire disguised = set.node(1).coordinator();
                    Wire backup = loggedIn(set.node(2), "replicaset:backup", NodeProcess.BACKUP_PASSWORD)) {
                assertThat(disguised.callText("AUTH", "shop", "of-shop")).isEqualTo("OK");
                mount(USERS, NEW, OLD);
                awaitApplied(set);
                assertThat(operator.callText("PING")).isEqualTo("PONG");
                try (Wire current = loggedIn(set.node(0), "replicaset", NEW)) {
                    long fullSyncs = statistic(writer, "sync_full");
                    long partialSyncs = statistic(writer, "sync_partial_ok");
                    mount(USERS, NEW);
                    AtomicInteger written = new AtomicInteger();
                    await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(1)).until(() -> {
                        boolean haveResynced = statistic(writer, "sync_partial_ok") >= partialSyncs + 2;
                        assertThat(writer.callText("INCR", "n")).isEqualTo(Integer.toString(written.incrementAndGet()));
                        return haveResynced;
                    });

                    assertThat(List.of(operator, disguised)).allMatch(wire -> wire.isClosedWithin(TIMEOUT));
                    assertThat(backup.callText("PING")).isEqualTo("PONG");
                    try (Wire plugin = loggedIn(set.node(2), "replicaset", NEW)) {
                        assertThat(revoked(plugin)).startsWith("-TRYAGAIN");
                        mount(USERS + "revoked default 1\n", NEW);
                        await().atMost(TIMEOUT).until(() -> revoked(plugin).contains("default"));
                    }
                    assertThat(backup.isClosedWithin(TIMEOUT)).isTrue();
                    assertThat(current.callText("PING")).isEqualTo("PONG");
                    assertThat(statistic(writer, "sync_full")).isEqualTo(fullSyncs);
                }
            }
        }
    }

    private static String revoked(Wire operator) {
        return operator.callText("REPLICASET", "PROFILE", "REVOKED");
    }

    @Test
    void a_watcher_or_a_retired_login_cannot_become_an_application() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1, "--replicaset-profile-file", mount(USERS, OLD))) {
            set.elect(1, 0);
            try (Wire watcher = set.node(0).coordinator();
                    Wire other = loggedIn(set.node(0), "replicaset:node", NodeProcess.NODE_PASSWORD);
                    Wire retired = loggedIn(set.node(0), "replicaset:node", NodeProcess.NODE_PASSWORD)) {
                watcher.send("REPLICASET", "WATCH")
                        .send("AUTH", "replicaset:node", NodeProcess.NODE_PASSWORD)
                        .send("REPLICASET", "CLIENT", MemberSet.SET_ID, "1");
                await().atMost(TIMEOUT).until(() -> watcher.readText().contains("PSYNC or WATCH"));

                // The older connections are closed first, which leaves time for this command.
                mount(USERS, NEW);
                awaitApplied(set);
                assertThat(retired.callText("REPLICASET", "CLIENT", MemberSet.SET_ID, "1"))
                        .contains("password is retired");
                assertThat(other.isClosedWithin(TIMEOUT)).isTrue();
            }
        }
    }

    @Test
    void a_removed_or_revoked_user_loses_its_connections_and_the_users_that_it_has_created() throws IOException {
        String withGuest = USERS + "user guest +ping >of-guest\n";
        try (MemberSet set = MemberSet.start(directory, 1, "--replicaset-profile-file", mount(withGuest, OLD))) {
            set.elect(1, 0);
            Member node = set.node(0);
            try (Wire guest = loggedIn(node, "guest", "of-guest");
                    Wire shop = loggedIn(node, "shop", "of-shop");
                    Wire leaked = loggedIn(node, "default", "of-clients");
                    Wire loggingIn = node.client()) {
                assertThat(leaked.callText("ACL", "SETUSER", "extra", "on", ">of-extra", "+ping"))
                        .isEqualTo("OK");
                mount(USERS, OLD);
                assertThat(guest.isClosedWithin(TIMEOUT)).isTrue();

                try (Wire extra = loggedIn(node, "extra", "of-extra")) {
                    mount(USERS + "revoked default 1\n", OLD);
                    assertThat(List.of(leaked, extra)).allMatch(wire -> wire.isClosedWithin(TIMEOUT));
                }
                assertThat(shop.callText("ACL", "USERS")).doesNotContain("extra", "guest");
                assertThat(loggingIn.callText("AUTH", "of-clients")).isEqualTo("OK");

                mount(USERS + "revoked default 1\n", OLD);
                awaitApplied(set);
                assertThat(loggingIn.callText("PING")).isEqualTo("PONG");
            }
        }
    }
}
