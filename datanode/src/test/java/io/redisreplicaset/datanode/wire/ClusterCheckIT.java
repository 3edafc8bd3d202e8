package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.check.CheckRun;
import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.tls.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `rrs-node --check` against real clusters of two masters. `ReshardingIT` checks a sharded set.
final class ClusterCheckIT {
    private static final String ONE_KEY = "Supported keys: 1. Findings: 0.";
    private static final CheckRun PASSED =
            new CheckRun(0, List.of("Checked masters: 2.", "Supported keys: 2. Findings: 0."), "");

    @TempDir
    Path directory = Path.of("");

    private final List<Server> nodes = new ArrayList<>();

    @AfterEach
    void stop() {
        nodes.forEach(Server::close);
    }

    @Test
    void every_master_is_checked_from_any_node() throws IOException {
        Server first = start(MigrationSource.REDIS_8_8, List.of());
        Server second = start(MigrationSource.REDIS_8_8, List.of());
        Server replica = start(MigrationSource.REDIS_8_8, List.of());
        formCluster();
        call(replica, "CLUSTER REPLICATE " + call(first, "CLUSTER MYID"));
        replica.awaitInfo("master_link_status", "up");
        call(second, "VADD {foo}v VALUES 2 1 2 element");
        List<String> lines = List.of(
                "command: " + address(second) + ": 'vadd' is not supported (calls: 1): vector sets are not supported",
                "refused: " + address(second)
                        + ": key '{foo}v' of database 0, a module value of 'vectorset', but vector sets are not supported (type 7)",
                "Checked masters: 2.",
                "Supported keys: 2. Findings: 2.");

        for (Server seed : nodes) {
            assertThat(check(seed)).isEqualTo(new CheckRun(1, lines, ""));
        }
        assertThat(check("redis://importer@" + address(replica) + " --single-node"))
                .isEqualTo(new CheckRun(0, List.of(ONE_KEY), ""));

        first.killAtOnce();
        CheckRun partial = check(replica);
        assertIncomplete(partial, address(first), "Connection refused", "8192 slots");
        assertThat(partial.lines()).isEqualTo(lines.subList(0, 2));
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_8_8, 1, CLUSTER MIGRATION IMPORT 0 99",
        "VALKEY_9_1, 0, CLUSTER MIGRATESLOTS SLOTSRANGE 0 99 NODE target"
    })
    void a_resharded_cluster_passes_unless_some_slot_cannot_be_checked(
            MigrationSource source, int coordinator, String migration) throws IOException {
        Server first = start(source, List.of());
        Server second = start(source, List.of());
        formCluster();
        String target = call(second, "CLUSTER MYID");
        call(nodes.get(coordinator), migration.replace("target", target));
        awaitOnAll("CLUSTER NODES", " 0-99 8192-16383");
        assertThat(call(first, "INFO commandstats")).contains("cluster|syncslots");

        assertThat(check(first)).isEqualTo(PASSED);

        call(first, "CLUSTER SETSLOT 100 MIGRATING " + target);
        assertIncomplete(check(second), address(first), "a slot is migrating");
        call(first, "CLUSTER SETSLOT 100 STABLE");

        call(first, "CLUSTER DELSLOTS 100 101");
        assertIncomplete(check(first), "2 slots", "100-101");
        assertIncomplete(check(second), "2 slots", "100-101");

        call(first, "ACL SETUSER importer -cluster|nodes");
        assertIncomplete(check(second), address(first), "NOPERM", "cluster|nodes");
        CheckRun alone = check(first);
        assertThat(alone.exitCode()).as("%s", alone).isZero();
        assertThat(alone.lines()).hasSize(2).endsWith(ONE_KEY);
        assertThat(alone.lines().getFirst()).contains("only this node", "NOPERM", "cluster|nodes");
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8", "VALKEY_9_1"})
    void each_master_may_have_a_certificate_for_its_own_address_or_hostname(MigrationSource source) throws IOException {
        Authority authority = Authority.in(directory, "ca");
        Authority.Pair client = authority.issue("client");
        Server byAddress = startWithTls(source, authority.directives(authority.issue("first")));
        Server byName = startWithTls(source, authority.directives(authority.issueForHostname("localhost")));
        call(byName, "CONFIG SET cluster-announce-hostname localhost");
        formCluster();
        awaitOnAll("CLUSTER NODES", ",localhost");
        String identity = " --cert " + client.certificate() + " --key " + client.key();
        String options = identity + " --cacert " + authority.own().certificate();
        String first = "rediss://importer@127.0.0.1:" + setting(byAddress, "tls-port");
        String second = "rediss://importer@localhost:" + setting(byName, "tls-port");

        // A user who has named the source by a hostname has not trusted the owners of addresses with the password.
        assertIncomplete(check(second + options), "matching localhost", "0-8191");
        assertThat(call(byAddress, "INFO commandstats")).doesNotContain("cmdstat_auth");

        assertThat(check(first + options)).isEqualTo(PASSED);
        assertIncomplete(check(first + options + " --server-name 127.0.0.1"), "matching IP address", "8192-16383");
        assertIncomplete(check(first + identity), "certification path");

        // Nothing listens on this address.
        call(byName, "CONFIG SET cluster-announce-ip 127.0.0.2");
        awaitOnAll("CLUSTER NODES", "127.0.0.2");
        assertThat(check(first + options)).isEqualTo(PASSED);
    }

    private Server startWithTls(MigrationSource source, List<String> files) throws IOException {
        List<String> directives = new ArrayList<>(files);
        directives.addAll(List.of("--tls-port", String.valueOf(PeerServer.freePort())));
        return start(source, directives);
    }

    private Server start(MigrationSource source, List<String> more) throws IOException {
        List<String> directives = new ArrayList<>(more);
        directives.addAll(List.of("--cluster-enabled", "yes", "--cluster-port", String.valueOf(PeerServer.freePort())));
        directives.addAll(List.of("--cluster-replica-no-failover", "yes", "--repl-diskless-sync-delay", "0"));
        Server node = source.start(
                Files.createDirectory(directory.resolve("node-" + nodes.size())), directives.toArray(String[]::new));
        nodes.add(node);
        call(node, "CLUSTER SET-CONFIG-EPOCH " + nodes.size());
        call(node, "ACL SETUSER importer on >secret +psync +replconf +info +cluster|nodes");
        return node;
    }

    /// Gives each of the first two nodes half of the slots, and a key.
    private void formCluster() {
        call(nodes.get(0), "CLUSTER ADDSLOTSRANGE 0 8191");
        call(nodes.get(1), "CLUSTER ADDSLOTSRANGE 8192 16383");
        for (int i = 0; i < nodes.size(); i++) {
            for (Server other : nodes.subList(0, i)) {
                call(nodes.get(i), "CLUSTER MEET 127.0.0.1 " + other.port() + " " + setting(other, "cluster-port"));
            }
        }
        awaitOnAll("CLUSTER INFO", "cluster_state:ok");
        call(nodes.get(0), "SET bar 1");
        call(nodes.get(1), "SET foo 1");
    }

    private void awaitOnAll(String command, String part) {
        for (Server node : nodes) {
            await().atMost(Server.TIMEOUT).until(() -> call(node, command), reply -> reply.contains(part));
        }
    }

    private static void assertIncomplete(CheckRun run, String... parts) {
        assertThat(run.exitCode()).as("%s", run).isEqualTo(2);
        assertThat(run.error()).contains(parts);
    }

    private static CheckRun check(Server seed) {
        return check("redis://importer@" + address(seed));
    }

    private static CheckRun check(String arguments) {
        return CheckRun.withPassword("secret", arguments.split(" ", -1));
    }

    private static String address(Server node) {
        return "127.0.0.1:" + node.port();
    }

    private static String setting(Server node, String name) {
        try (var client = node.client()) {
            return client.configGet(name).getOrDefault(name, "");
        }
    }

    private static String call(Server node, String command) {
        try (Wire client = node.wire()) {
            String reply = client.callText(command.split(" ", -1));
            assertThat(reply).as(command).doesNotStartWith("-");
            return reply;
        }
    }
}
