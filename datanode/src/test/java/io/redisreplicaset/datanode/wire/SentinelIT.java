package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.SentinelClients.PASSWORD;
import static io.redisreplicaset.datanode.wire.SentinelClients.ask;
import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests Sentinel mode with real processes.
final class SentinelIT {
    private final List<Server> started = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void end() {
        started.forEach(Server::close);
    }

    private Server server(String name, String... more) throws IOException {
        String[] directives = Stream.concat(
                        Stream.of("--requirepass", PASSWORD, "--masterauth", PASSWORD), Stream.of(more))
                .toArray(String[]::new);
        started.add(Program.NODE.start(directory, name, directives));
        return started.getLast();
    }

    private Server sentinel(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "requirepass " + PASSWORD + "\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        started.add(
                NodeProcess.serving(LaunchOptions.in(directory, "--sentinel").withConfigFile(file)));
        return started.getLast();
    }

    @Test
    void jedis_lettuce_and_a_reconfig_script_switch_to_the_new_master_after_a_failover() throws IOException {
        Server master = server("master");
        Server replica = server("replica", "--slaveof", "127.0.0.1 " + master.port());
        Path script = Files.writeString(directory.resolve("tell"), "#!/bin/sh\necho \"$@\" >>told\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        int port = sentinel("sentinel.conf", """
                sentinel monitor m 127.0.0.1 %d 1
                sentinel auth-pass m foobared
                sentinel client-reconfig-script m tell
                """.formatted(master.port())).port();
        ask(port, "SENTINEL", "DEBUG", "tilt-trigger", "600000", "tilt-period", "1");
        await(() -> ask(port, "SENTINEL", "REPLICAS", "m").contains("master-link-status, ok"));

        try (SentinelClients clients = new SentinelClients("m", List.of(port))) {
            clients.write("before", 0);
            long killed = System.nanoTime();
            master.killAtOnce();
            ask(port, "SENTINEL", "SET", "m", "down-after-milliseconds", "1000", "failover-timeout", "5000");
            System.out.println("From the kill to a write, with a Sentinel: " + clients.write("after", killed));
        }

        SentinelClients.assertAllWrote("after", replica.port());
        String expectedArguments = "m leader start 127.0.0.1 " + master.port() + " 127.0.0.1 " + replica.port() + "\n";
        await(() -> Files.readString(directory.resolve("told")).equals(expectedArguments));
        Path file = directory.resolve("sentinel.conf");
        await(() -> Files.readAllLines(file).contains("sentinel monitor m 127.0.0.1 " + replica.port() + " 1"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    private Server redisSentinel(String name, String text) throws IOException {
        started.add(PeerServer.sentinel(
                Files.writeString(directory.resolve(name), "requirepass " + PASSWORD + "\n" + text)));
        return started.getLast();
    }

    @ParameterizedTest
    @EnumSource(Program.class)
    @EnabledIfSystemProperty(named = "sentinel.figures", matches = "true", disabledReason = "a measurement")
    void jedis_and_lettuce_find_the_new_master_through_three_sentinels(Program program) throws IOException {
        Server master = server("master");
        Server replica = server("replica", "--slaveof", "127.0.0.1 " + master.port());
        replica.awaitLog("MASTER <-> REPLICA sync: Finished");
        String text = """
                sentinel monitor m 127.0.0.1 %d 2
                sentinel auth-pass m foobared
                sentinel down-after-milliseconds m 1000
                sentinel failover-timeout m 5000
                """.formatted(master.port());
        List<Integer> ports = new ArrayList<>();
        for (String name : List.of("a.conf", "b.conf", "c.conf")) {
            ports.add((program == Program.NODE ? sentinel(name, text) : redisSentinel(name, text)).port());
        }
        for (int port : ports) {
            await(() -> ask(port, "SENTINEL", "CKQUORUM", "m").startsWith("OK 3")
                    && ask(port, "SENTINEL", "REPLICAS", "m").contains("master-link-status, ok"));
        }

        try (SentinelClients clients = new SentinelClients("m", ports)) {
            clients.write("before", 0);
            long killed = System.nanoTime();
            master.killAtOnce();
            System.out.println(
                    "From the kill to a write, Sentinels of " + program + ": " + clients.write("after", killed));
        }

        SentinelClients.assertAllWrote("after", replica.port());
    }

    @Test
    void a_changed_log_level_applies_at_once_and_is_saved() throws IOException {
        Server sentinel = sentinel("sentinel.conf", "loglevel verbose\n");
        int port = sentinel.port();
        assertThat(ask(port, "SENTINEL", "CONFIG", "GET", "loglevel")).isEqualTo("[loglevel, verbose]");

        ask(port, "SENTINEL", "CONFIG", "SET", "loglevel", "nothing");
        ask(port, "SENTINEL", "MONITOR", "unlogged", "127.0.0.1", "" + port, "1");
        ask(port, "SENTINEL", "CONFIG", "SET", "loglevel", "WARNING");
        ask(port, "SENTINEL", "REMOVE", "unlogged");

        sentinel.awaitLog("-monitor");
        assertThat(sentinel.log()).doesNotContain("+monitor");
        assertThat(Files.readAllLines(directory.resolve("sentinel.conf")))
                .filteredOn(line -> line.contains("loglevel"))
                .containsExactly("loglevel warning");
    }

    @Test
    void a_sentinel_supports_acl_users_and_never_touches_data_files() throws IOException {
        Path snapshot = Files.writeString(directory.resolve("dump.rdb"), "of a server");
        Server sentinel = sentinel("sentinel.conf", "appendonly yes\nuser app on >secret +sentinel|masters\n");

        try (Wire wire = sentinel.wire()) {
            assertThat(wire.callText("SENTINEL", "MASTERS")).contains("NOAUTH");
            wire.callText("AUTH", "app", "secret");
            assertThat(wire.callText("SENTINEL", "MASTERS")).isEqualTo("[]");
            assertThat(wire.callText("SENTINEL", "RESET", "*")).contains("NOPERM");
            assertThat(wire.callText("HELLO", "3", "AUTH", "default", PASSWORD)).contains("mode, sentinel");
            assertThat(wire.callText("SET", "key", "value")).contains("unknown command");
            assertThat(wire.callText("COMMAND", "DOCS")).contains("sentinel|ckquorum");
            assertThat(wire.callText("COMMAND", "LIST")).doesNotContain("client|capa", "client|import-source");
            assertThat(wire.callText("CLIENT", "SETINFO", "LIB-NAME", "test")).contains("OK");
            wire.send("SHUTDOWN", "SAVE");
            sentinel.awaitExit();
        }

        assertThat(snapshot).hasContent("of a server");
        assertThat(directory.resolve("appendonlydir")).doesNotExist();
    }
}
