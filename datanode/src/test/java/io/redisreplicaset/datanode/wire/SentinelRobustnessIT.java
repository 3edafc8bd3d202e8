package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.SentinelClients.PASSWORD;
import static io.redisreplicaset.datanode.wire.SentinelClients.ask;
import static io.redisreplicaset.datanode.wire.SentinelClients.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a Sentinel process against unknown peers, edits to its config file and DNS changes.
final class SentinelRobustnessIT {
    @TempDir
    private Path directory;

    private Path file() {
        return directory.resolve("sentinel.conf");
    }

    private LaunchOptions options() {
        return LaunchOptions.in(directory, "--sentinel").withConfigFile(file());
    }

    private LaunchOptions options(String text) throws IOException {
        Files.writeString(file(), "requirepass " + PASSWORD + "\n" + text);
        return options();
    }

    @Test
    void a_user_with_quotes_in_its_rules_is_saved_and_read_again() throws IOException {
        String users;
        try (NodeProcess sentinel = NodeProcess.serving(options(""))) {
            ask(sentinel.port(), "ACL", "SETUSER", "o'neil", "on", ">secret", "&\"a", "~it's");
            users = ask(sentinel.port(), "ACL", "LIST");

            assertThat(ask(sentinel.port(), "SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");
            assertThat(ask(sentinel.port(), "SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");
        }

        try (NodeProcess sentinel = NodeProcess.serving(options())) {
            assertThat(ask(sentinel.port(), "ACL", "LIST")).contains("o'neil").isEqualTo(users);
        }
    }

    @Test
    void flushconfig_restores_an_emptied_file_and_tolerates_a_malformed_line() throws IOException {
        try (NodeProcess sentinel = NodeProcess.serving(options(""))) {
            Files.writeString(file(), "");
            ask(sentinel.port(), "SENTINEL", "FLUSHCONFIG");
            assertThat(file()).content().contains("requirepass " + PASSWORD);

            Files.writeString(file(), "logfile \"half\n", StandardOpenOption.APPEND);

            assertThat(ask(sentinel.port(), "SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");
            assertThat(Files.readAllLines(file())).contains("logfile \"half");
        }
    }

    @Test
    void startup_removes_the_temp_file_of_an_interrupted_config_rewrite() throws IOException {
        Path left = Files.writeString(directory.resolve("sentinel.conf.new-4711"), "requirepass old\n");
        Path foreign = Files.writeString(directory.resolve("sentinel.conf.new-idea"), "");

        try (NodeProcess _ = NodeProcess.serving(options(""))) {
            assertThat(left).doesNotExist();
            assertThat(foreign).exists();
        }
    }

    @Test
    void a_dns_change_is_picked_up_despite_the_jvm_dns_cache() throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 master\n");
        LaunchOptions options = options("sentinel resolve-hostnames yes\nsentinel monitor m master 1 2\n")
                .withJvmOptions("-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=3600");

        try (NodeProcess sentinel = NodeProcess.serving(options)) {
            await(() -> ask(sentinel.port(), "INFO", "sentinel").contains("address=127.0.0.2:1"));
            Files.writeString(hosts, "127.0.0.3 master\n");

            await(() -> ask(sentinel.port(), "INFO", "sentinel").contains("address=127.0.0.3:1"));
        }
    }

    @Test
    void hellos_from_an_unresponsive_address_leak_no_file_descriptors() throws IOException {
        assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")), "no /proc");
        InetAddress loopback = InetAddress.getLoopbackAddress();
        // With a full backlog, further attempts to connect get no answer.
        try (ServerSocket unresponsive = new ServerSocket(0, 1, loopback);
                Socket _ = new Socket(loopback, unresponsive.getLocalPort());
                Socket _ = new Socket(loopback, unresponsive.getLocalPort());
                NodeProcess sentinel = NodeProcess.serving(options("sentinel monitor m 127.0.0.1 1 2\n"));
                Wire wire = sentinel.wire()) {
            wire.callText("AUTH", PASSWORD);
            String pid = wire.callText("INFO", "server").replaceAll("(?s).*process_id:(\\d+).*", "$1");
            long before = descriptors(pid);

            for (int id = 0; id < 60; id++) {
                String hello = "127.0.0.1,%d,%040d,0,m,127.0.0.1,1,0".formatted(unresponsive.getLocalPort(), id);
                wire.callText("PUBLISH", "__sentinel__:hello", hello);
            }

            assertThat(descriptors(pid)).isLessThan(before + 20);
        }
    }

    private static long descriptors(String pid) throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc", pid, "fd"))) {
            return open.count();
        }
    }

    @Test
    void help_prints_the_rrs_sentinel_usage() throws IOException, InterruptedException {
        Process help = new ProcessBuilder("target/dist/bin/rrs-sentinel", "--help").start();

        assertThat(help.inputReader().lines().toList()).first().asString().startsWith("Usage: rrs-sentinel ");
        assertThat(help.waitFor()).isZero();
    }

    @Test
    void a_startup_error_is_prefixed_with_rrs_sentinel() throws IOException, InterruptedException {
        Process start = new ProcessBuilder("target/dist/bin/rrs-sentinel", file().toString()).start();

        assertThat(start.errorReader().lines().toList()).last().asString().startsWith("rrs-sentinel: can't read ");
        assertThat(start.waitFor()).isOne();
    }
}
