package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the permissions of a set's internal users, and that ordinary clients lack them.
final class SetUserIT {
    private static final String CLIENTS = "of-the-clients";
    private static final String INTRODUCTION =
            "REPLCONF replicaset " + MemberSet.SET_ID + " 2 " + "0".repeat(40) + " 0 0 empty x";

    @TempDir
    private Path directory;

    @Test
    void an_ordinary_client_cannot_run_replicaset_commands() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1, "--requirepass", CLIENTS)) {
            set.elect(1, 0);
            try (Wire client = set.node(0).client()) {
                assertThat(client.callText("AUTH", CLIENTS)).isEqualTo("OK");
                for (String[] command : List.of(
                        new String[] {"REPLICASET", "STATUS"},
                        new String[] {"REPLICASET", "WATCH"},
                        new String[] {"REPLICASET", "FENCE", MemberSet.SET_ID, "2", "client"})) {
                    assertThat(client.callText(command)).startsWith("-NOPERM").contains("AUTH replicaset <password>");
                }
                assertThat(client.callText(INTRODUCTION.split(" "))).startsWith("-NOPERM");
                assertThat(client.callText("SET", "key", "value")).isEqualTo("OK");
            }
            assertThat(set.node(0).status("promisedEpoch")).isEqualTo("1");
        }
    }

    @Test
    void each_internal_user_is_limited_to_its_own_commands() throws IOException {
        String ofClients = "GET a,SET a 1,KEYS *,EVAL return 0,MONITOR,SUBSCRIBE c,CONFIG GET *,ACL SETUSER u on,"
                + "SLOWLOG GET,CLIENT KILL ID 1,SHUTDOWN,REPLICASET YIELD";
        String steering = "REPLICASET FENCE,REPLICASET PROMOTE,REPLICASET FOLLOW,REPLICASET PAUSE,REPLICASET PEERS,"
                + "REPLICASET STORAGE,REPLICASET PERMIT,REPLICASET VERIFY,"
                + "REPLICASET EXPECT,REPLICASET PROFILE,REPLICASET SOURCE,REPLICASET WATCH,BGSAVE";
        String ofNodes = "REPLICASET HEARTBEAT,REPLICASET CLIENT,REPLICASET CARRY," + INTRODUCTION;
        try (MemberSet set = MemberSet.start(directory, 1, "--requirepass", CLIENTS);
                Wire operator = set.node(0).coordinator();
                Wire node = set.node(0).peer();
                Wire backup = set.node(0).client()) {
            set.elect(1, 0);
            assertThat(backup.callText("AUTH", "replicaset:backup", NodeProcess.BACKUP_PASSWORD))
                    .isEqualTo("OK");

            assertRefused(operator, ofClients, ofNodes, "SYNC", "PSYNC ? -1");
            assertRefused(node, ofClients, steering, "REPLCONF replicaset-archive 1");
            assertRefused(backup, ofClients, steering, ofNodes);
            assertThat(node.callText("REPLICASET", "LATER")).startsWith("-ERR unknown subcommand");
        }
    }

    private static void assertRefused(Wire user, String... lists) {
        for (String command : String.join(",", lists).split(",", -1)) {
            assertThat(user.callText(command.split(" "))).as(command).startsWith("-NOPERM");
        }
    }

    @Test
    void an_ack_forged_by_a_client_or_the_backup_user_does_not_count_towards_the_quorum() throws IOException {
        try (MemberSet set = MemberSet.start(
                directory, 2, "--replicaset-durability", "quorum", "--replicaset-quorum-timeout", "600")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            String voter = set.node(1).nodeId();
            set.node(1).process().killAtOnce();
            try (Wire forger = set.node(0).client();
                    Wire backup = set.node(0).client();
                    Wire writer = set.node(0).client()) {
                assertThat(backup.callText("AUTH", "replicaset:backup", NodeProcess.BACKUP_PASSWORD))
                        .isEqualTo("OK");
                backup.send("SYNC");
                forger.send("PSYNC", "?", "-1").readBytes("+FULLRESYNC".length());
                writer.send("SET", "key", "value");
                for (Wire each : List.of(forger, backup)) {
                    each.send(
                            "REPLCONF",
                            "replicaset-ack",
                            voter,
                            "1",
                            set.node(0).status("offset"));
                }
                assertThat(writer.readText()).startsWith("-NOQUORUM");
            }
        }
    }

    @Test
    void the_internal_password_never_appears_in_logs_or_command_output() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2, "--slowlog-log-slower-than", "0");
                Wire client = set.node(0).client();
                Wire monitor = set.node(0).client()) {
            monitor.callText("MONITOR");
            set.elect(1, 0);
            set.awaitSynced(0);
            String command = Files.readString(
                    Path.of("/proc", Long.toString(set.node(0).process().pid()), "cmdline"));
            assertThat(List.of(
                            command,
                            client.callText("CONFIG", "GET", "*"),
                            client.callText("SLOWLOG", "GET", "-1"),
                            client.callText("CLIENT", "LIST"),
                            client.callText("INFO", "everything"),
                            set.node(0).process().log(),
                            set.node(1).process().log(),
                            monitor.everythingWithin(java.time.Duration.ofMillis(200))))
                    .noneMatch(shown -> shown.contains(NodeProcess.SET_PASSWORD))
                    .noneMatch(String::isEmpty);
        }
    }

    @Test
    void a_managed_node_fails_to_start_without_the_internal_password_file() throws IOException {
        try (NodeProcess node = NodeProcess.started(LaunchOptions.in(
                directory, "--replicaset-id", "set", "--replicaset-name", "kv-0", "--replicaset-password-file", ""))) {
            assertThat(node.exitCode()).isEqualTo(1);
            assertThat(node.log())
                    .contains("replicaset-password-file: required with replicaset-id. Set it to a file with the"
                            + " password that the coordinator and peers log in with");
        }
    }

    @Test
    void redis_replicates_from_a_managed_node_with_the_client_password() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1, "--requirepass", CLIENTS);
                PeerServer redis = PeerServer.start(Files.createDirectory(directory.resolve("redis")));
                Wire client = set.node(0).client();
                Wire replica = new Wire(redis.port())) {
            set.elect(1, 0);
            client.callText("AUTH", CLIENTS);
            replica.callText("CONFIG", "SET", "masterauth", CLIENTS);
            replica.callText(
                    "REPLICAOF", "127.0.0.1", Integer.toString(set.node(0).port()));
            client.callText("SET", "key", "value");
            assertThat(client.callText("WAIT", "1", "20000")).isEqualTo("1");
            assertThat(replica.callText("GET", "key")).isEqualTo("value");
        }
    }

    @Test
    void a_managed_node_replicates_from_redis_with_masterauth() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 1, "--masterauth", "theirs");
                PeerServer redis = PeerServer.start(Files.createDirectory(directory.resolve("redis")));
                Wire client = new Wire(redis.port())) {
            client.callText("SET", "key", "value");
            client.callText("CONFIG", "SET", "requirepass", "theirs");
            assertThat(set.node(0)
                            .command("FOLLOW", MemberSet.SET_ID, "1", "127.0.0.1", Integer.toString(redis.port())))
                    .doesNotStartWith("-");
            set.node(0).await("synced", "1");
        }
    }
}
