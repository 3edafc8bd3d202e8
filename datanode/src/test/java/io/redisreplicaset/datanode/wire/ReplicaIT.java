package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/// Tests that clients of a master or a replica see the same behavior as on Redis.
final class ReplicaIT {
    @TempDir
    Path directory = Path.of("");

    private static List<String> fields(Server server) {
        return fields(server, "replication");
    }

    private static List<String> fields(Server server, String section) {
        try (Jedis client = server.client()) {
            return client.info(section)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(line -> line.replaceAll(":.*", ""))
                    .toList();
        }
    }

    /// A test body that gets a master, its synced replica and a connection to each.
    @FunctionalInterface
    private interface Scenario {
        void play(Server master, Server replica, Wire toMaster, Wire toReplica) throws IOException;
    }

    private void attached(Pairing pairing, Scenario scenario) throws IOException {
        try (Server master = pairing.master.start(directory, "master");
                Server replica = pairing.replica.start(directory, "replica");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            replica.follow(master);
            replica.awaitSyncedWith(master);
            scenario.play(master, replica, toMaster, toReplica);
        }
    }

    @Test
    void info_replication_has_the_same_fields_and_order_as_redis() throws IOException {
        String[] demanding = {"--min-replicas-to-write", "1"};
        try (Server redis = Program.REDIS.start(directory, "redis", demanding);
                Server node = Program.NODE.start(directory, "node", demanding);
                Server redisReplica = Program.REDIS.start(directory, "redis-replica");
                Server nodeReplica = Program.NODE.start(directory, "node-replica")) {
            assertThat(fields(node)).isEqualTo(fields(redis));
            redisReplica.follow(redis);
            nodeReplica.follow(node);
            redisReplica.awaitSyncedWith(redis);
            nodeReplica.awaitSyncedWith(node);
            assertThat(fields(node)).isEqualTo(fields(redis));
            assertThat(fields(nodeReplica)).isEqualTo(fields(redisReplica));
            redis.killAtOnce();
            node.killAtOnce();
            redisReplica.awaitInfo("master_link_status", "down");
            nodeReplica.awaitInfo("master_link_status", "down");
            assertThat(fields(nodeReplica)).isEqualTo(fields(redisReplica));
        }
    }

    @Test
    void info_sections_include_every_redis_field() throws IOException {
        String[] withFile = {"--appendonly", "yes"};
        try (Server redis = Program.REDIS.start(directory, "redis", withFile);
                Server node = Program.NODE.start(directory, "node", withFile)) {
            for (String section : List.of("server", "clients", "memory", "persistence", "stats", "cpu", "cluster")) {
                assertThat(fields(node, section)).as(section).containsAll(fields(redis, section));
            }
        }
    }

    @Test
    void info_has_the_same_fields_as_redis_during_a_full_sync() throws IOException {
        String[] slow = {"--rdb-key-save-delay", "10000000", "--repl-diskless-load", "swapdb"};
        try (Server redis = Program.REDIS.start(directory, "redis", slow);
                Server node = Program.NODE.start(directory, "node", slow);
                Server redisReplica = Program.REDIS.start(directory, "redis-replica", slow);
                Server nodeReplica = Program.NODE.start(directory, "node-replica", slow)) {
            Traffic.random().run(redis, 200);
            Traffic.random().run(node, 200);
            redisReplica.follow(redis);
            nodeReplica.follow(node);
            redisReplica.awaitInfo("master_sync_in_progress", "1");
            nodeReplica.awaitInfo("master_sync_in_progress", "1");
            assertThat(fields(nodeReplica)).isEqualTo(fields(redisReplica));
            assertThat(fields(node)).isEqualTo(fields(redis));
        }
    }

    @ParameterizedTest
    @EnumSource
    void role_reports_the_master_and_its_replicas(Pairing pairing) throws IOException {
        try (Server master = pairing.master.start(directory, "master");
                Server replica = pairing.replica.start(directory, "replica");
                Wire toMaster = master.wire();
                Wire toReplica = replica.wire()) {
            assertThat(toMaster.callText("ROLE")).isEqualTo("[master, 0, []]");
            replica.follow(master);
            replica.awaitSyncedWith(master);
            // Retry, because a replication ping can advance the offset between ROLE and INFO.
            Awaitility.await()
                    .atMost(Server.TIMEOUT)
                    .untilAsserted(() -> assertThat(toReplica.callText("ROLE"))
                            .isEqualTo("[slave, 127.0.0.1, " + master.port() + ", connected, "
                                    + replica.info("master_repl_offset") + "]"));
            Awaitility.await()
                    .atMost(Server.TIMEOUT)
                    .untilAsserted(() -> assertThat(toMaster.callText("ROLE"))
                            .matches("\\[master, \\d+, \\[\\[127.0.0.1, " + replica.port() + ", \\d+]]]"));
            master.killAtOnce();
            replica.awaitInfo("master_link_status", "down");
            assertThat(toReplica.callText("ROLE"))
                    .matches("\\[slave, 127.0.0.1, " + master.port() + ", (connect|connecting), -1]");
        }
    }

    @ParameterizedTest
    @EnumSource
    void wait_counts_the_replicas_that_have_the_write(Pairing pairing) throws IOException {
        try (Server master = pairing.master.start(directory, "master");
                Server one = pairing.replica.start(directory, "one");
                Server two = pairing.replica.start(directory, "two");
                Wire client = master.wire()) {
            assertThat(client.callText("WAIT", "0", "0")).isEqualTo("0");
            assertThat(client.callText("WAIT", "1", "50")).isEqualTo("0");
            one.follow(master);
            two.follow(master);
            one.awaitSyncedWith(master);
            two.awaitSyncedWith(master);
            client.callText("SET", "key", "value");
            assertThat(client.callText("WAIT", "2", "20000")).isEqualTo("2");
            two.signal("STOP");
            client.callText("SET", "key", "other");
            // WAIT counts the running replica as soon as it acknowledges.
            assertThat(client.callText("WAIT", "1", "20000")).isEqualTo("1");
            assertThat(client.callText("WAIT", "2", "300")).isEqualTo("1");
            two.signal("CONT");
            assertThat(client.callText("WAIT", "2", "20000")).isEqualTo("2");
            try (Wire replica = one.wire()) {
                assertThat(replica.callText("WAIT", "1", "0"))
                        .isEqualTo("-ERR WAIT cannot be used with replica instances. Please also note that since"
                                + " Redis 4.0 if a replica is configured to be writable (which is not the default)"
                                + " writes to replicas are just local and are not propagated.");
            }
        }
    }

    @Test
    void a_replica_is_read_only_unless_configured_as_writable() throws IOException {
        try (Server master = Program.REDIS.start(directory, "master");
                Server replica = Program.NODE.start(directory, "replica");
                Wire client = replica.wire()) {
            replica.follow(master);
            replica.awaitSyncedWith(master);
            assertThat(client.callText("SET", "key", "value"))
                    .isEqualTo("-READONLY You can't write against a read only replica.");
            client.callText("CONFIG", "SET", "replica-read-only", "no");
            assertThat(client.callText("SET", "key", "value")).isEqualTo("OK");
            assertThat(client.callText("GET", "key")).isEqualTo("value");
            // Local writes must not advance the replica's offset, or it would never match the master's again.
            replica.awaitSyncedWith(master);
        }
    }

    @ParameterizedTest
    @EnumSource
    void replica_serve_stale_data_controls_reads_while_the_link_is_down(Program program) throws IOException {
        try (Server master = Program.NODE.start(directory, "master");
                Server replica = program.start(directory, "replica", "--replica-serve-stale-data", "no");
                Wire client = replica.wire()) {
            try (Wire toMaster = master.wire()) {
                toMaster.callText("SET", "key", "value");
            }
            replica.follow(master);
            replica.awaitSyncedWith(master);
            assertThat(client.callText("GET", "key")).isEqualTo("value");
            master.killAtOnce();
            replica.awaitInfo("master_link_status", "down");
            String down = "-MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.";
            assertThat(client.callText("GET", "key")).isEqualTo(down);
            assertThat(client.callText("PING")).isEqualTo(down);
            assertThat(client.callText("SYNC")).isEqualTo(down);
            assertThat(client.callText("ROLE")).startsWith("[slave");
            client.callText("CONFIG", "SET", "replica-serve-stale-data", "yes");
            assertThat(client.callText("GET", "key")).isEqualTo("value");
            assertThat(client.callText("SYNC"))
                    .isEqualTo("-NOMASTERLINK Can't SYNC while not connected with my master");
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_replica_needs_the_password_of_its_master(Pairing pairing) throws IOException {
        try (Server master = pairing.master.start(directory, "master", "--requirepass", "secret");
                Server replica = pairing.replica.start(directory, "replica");
                Wire client = replica.wire();
                Wire toMaster = master.wire()) {
            toMaster.callText("AUTH", "secret");
            toMaster.callText("SET", "key", "value");
            client.callText("REPLICAOF", "127.0.0.1", Integer.toString(master.port()));
            if (pairing.replica == Program.NODE) {
                replica.awaitLog("MASTER refused to sync: -NOAUTH Authentication required.");
            }
            client.callText("CONFIG", "SET", "masterauth", "wrong");
            replica.awaitLog("Unable to AUTH to MASTER: -WRONGPASS");
            assertThat(replica.log()).doesNotContain("secret").doesNotContain("wrong\n");
            client.callText("CONFIG", "SET", "masterauth", "secret");
            replica.awaitInfo("master_link_status", "up");
            Awaitility.await().until(() -> client.callText("GET", "key").equals("value"));
            client.callText("CONFIG", "SET", "masteruser", "default");
            toMaster.callText("CLIENT", "KILL", "TYPE", "replica");
            replica.awaitInfo("master_link_status", "up");
        }
    }

    @ParameterizedTest
    @EnumSource
    void min_replicas_to_write_rejects_writes_without_enough_replicas(Pairing pairing) throws IOException {
        try (Server master = pairing.master.start(
                        directory, "master", "--min-replicas-to-write", "1", "--min-replicas-max-lag", "2");
                Server replica = pairing.replica.start(directory, "replica");
                Wire client = master.wire()) {
            String refusal = "-NOREPLICAS Not enough good replicas to write.";
            assertThat(client.callText("SET", "key", "value")).isEqualTo(refusal);
            replica.follow(master);
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> client.callText("SET", "key", "value").equals("OK"));
            master.awaitInfo("min_slaves_good_slaves", "1");
            replica.signal("STOP");
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> client.callText("SET", "key", "value").equals(refusal));
            assertThat(client.callText("GET", "key")).isEqualTo("value");
            replica.signal("CONT");
            Awaitility.await()
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> client.callText("SET", "key", "value").equals("OK"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void debug_replicate_runs_a_command_only_on_replicas(Pairing pairing) throws IOException {
        attached(pairing, (master, replica, toMaster, toReplica) -> {
            assertThat(toMaster.callText("DEBUG", "REPLICATE", "SET", "key", "value"))
                    .isEqualTo("OK");
            replica.awaitSyncedWith(master);
            assertThat(toReplica.callText("GET", "key")).isEqualTo("value");
            assertThat(toMaster.callText("GET", "key")).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void only_the_master_deletes_expired_keys(Pairing pairing) throws IOException {
        attached(pairing, (master, replica, toMaster, toReplica) -> {
            toMaster.callText("DEBUG", "SET-ACTIVE-EXPIRE", "0");
            toMaster.callText("SET", "key", "value", "PX", "200");
            toMaster.callText("SET", "stays", "value", "PX", "100000");
            replica.awaitSyncedWith(master);
            // The replica hides the expired key but does not delete it.
            Awaitility.await()
                    .atMost(Server.TIMEOUT)
                    .until(() -> toReplica.callText("GET", "key").isEmpty());
            assertThat(toReplica.callText("DBSIZE")).isEqualTo("2");
            assertThat(toReplica.callText("DEBUG", "OBJECT", "key")).startsWith("Value at:");
            assertThat(toMaster.callText("DBSIZE")).isEqualTo("2");
            assertThat(toMaster.callText("GET", "key")).isEmpty();
            replica.awaitSyncedWith(master);
            assertThat(toReplica.callText("DBSIZE")).isEqualTo("1");
            assertThat(replica.digest()).isEqualTo(master.digest());
            toMaster.callText("SET", "key", "value", "PX", "50");
            toMaster.callText("DEBUG", "SET-ACTIVE-EXPIRE", "1");
            Awaitility.await()
                    .atMost(Server.TIMEOUT)
                    .until(() -> toReplica.callText("DBSIZE").equals("1")
                            && toMaster.callText("DBSIZE").equals("1"));
        });
    }

    @ParameterizedTest
    @EnumSource
    void replicaof_and_replconf_replies_match_redis(Program program) throws IOException {
        try (Server server = program.start(directory, "server");
                Wire client = server.wire()) {
            assertThat(client.callText("REPLICAOF", "NO", "ONE")).isEqualTo("OK");
            assertThat(client.callText("REPLICAOF", "127.0.0.1", "1")).isEqualTo("OK");
            assertThat(client.callText("REPLICAOF", "127.0.0.1", "1"))
                    .isEqualTo("OK Already connected to specified master");
            assertThat(client.callText("REPLICAOF", "127.0.0.1", "65536")).isEqualTo("-ERR Invalid master port");
            assertThat(client.callText("REPLICAOF", "127.0.0.1", "port")).isEqualTo("-ERR Invalid master port");
            assertThat(client.callText("SLAVEOF", "no", "one")).isEqualTo("OK");
            assertThat(client.callText("PSYNC", "?", "x")).isEqualTo("-ERR value is not an integer or out of range");
            assertThat(client.callText("REPLCONF", "listening-port", "x"))
                    .isEqualTo("-ERR value is not an integer or out of range");
            assertThat(client.callText("REPLCONF", "nonsense", "1"))
                    .isEqualTo("-ERR Unrecognized REPLCONF option: nonsense");
            assertThat(client.callText("REPLCONF", "listening-port")).isEqualTo("-ERR syntax error");
            assertThat(client.callText("REPLCONF", "capa", "eof", "capa", "what-is-that"))
                    .isEqualTo("OK");
            assertThat(client.callText("REPLCONF", "rdb-filter-only", "keys"))
                    .isEqualTo("-ERR Unsupported rdb-filter-only option: keys");
            assertThat(client.callText("REPLCONF", "rdb-filter-only", "functions"))
                    .isEqualTo("OK");
            assertThat(client.callText("WAIT", "1", "-1")).isEqualTo("-ERR timeout is negative");
            assertThat(client.callText("WAIT", "x", "1")).isEqualTo("-ERR value is not an integer or out of range");
            // REPLCONF ACK from a client that is not a replica is ignored and gets no reply.
            client.send("REPLCONF", "ACK", "1").send("PING");
            assertThat(client.readText()).isEqualTo("PONG");
        }
    }
}
