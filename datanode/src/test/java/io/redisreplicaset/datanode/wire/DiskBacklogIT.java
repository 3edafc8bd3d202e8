package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/// Real replicas that lag by more than their master's memory holds.
final class DiskBacklogIT {
    private static final int WRITTEN_MIB = 24;

    @TempDir
    Path directory = Path.of("");

    private Server start(String name, String diskSize) throws IOException {
        return Program.NODE.start(
                directory,
                name,
                "--repl-backlog-disk-size",
                diskSize,
                "--repl-throttle",
                "all",
                "--client-output-buffer-limit",
                "replica 8mb 0 0");
    }

    private static void write(Server master) {
        try (Jedis client = master.client()) {
            for (int i = 0; i < WRITTEN_MIB * 128; i++) {
                client.set("key:" + i % 500, "%8d".formatted(i).repeat(1024));
            }
        }
    }

    private static void writeWithout(Server replica, Server master) throws IOException {
        replica.follow(master);
        replica.awaitSyncedWith(master);
        master.awaitInfo("repl_backlog_disk_status", "ok");
        replica.signal("STOP");
        try (Jedis client = master.client()) {
            client.clientKill(ClientKillParams.clientKillParams().type(ClientType.REPLICA));
        }
        write(master);
    }

    private static void assertSynced(Server replica, Server master, int fullSyncs) {
        replica.awaitSyncedWith(master);
        assertThat(master.info("sync_full")).isEqualTo(String.valueOf(fullSyncs));
        assertThat(replica.digest()).isEqualTo(master.digest());
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("master"))) {
            return files.filter(file -> file.toString().endsWith(".resp")).toList();
        }
    }

    @Test
    void a_redis_replica_resumes_from_the_disk_backlog_and_shutdown_removes_the_segments() throws IOException {
        try (Server master = start("master", "1gb");
                Server replica = Program.REDIS.start(directory, "replica")) {
            writeWithout(replica, master);
            replica.signal("CONT");

            assertSynced(replica, master, 1);
            assertThat(segments()).isNotEmpty();
            master.shutDown();
            assertThat(segments()).isEmpty();
        }
    }

    @Test
    void a_disk_backlog_that_was_just_turned_off_serves_no_partial_resync() throws IOException {
        try (Server master = start("master", "1gb");
                Server replica = start("replica", "0");
                Wire client = master.wire()) {
            writeWithout(replica, master);
            String replid = master.info("master_replid");
            String offset = master.info("repl_backlog_first_byte_offset");

            // One packet, so that no tick comes between the two commands.
            client.sendText("CLIENT REPLY SKIP\r\nCONFIG SET repl-backlog-disk-size 0\r\nPSYNC %s %s\r\n"
                    .formatted(replid, offset));

            master.awaitInfo("sync_partial_err", "1");
            assertThat(master.info("sync_partial_ok")).isEqualTo("0");
            replica.signal("CONT");
        }
    }

    @Test
    void a_damaged_segment_causes_a_full_sync() throws IOException {
        try (Server master = start("master", "1gb");
                Server replica = start("replica", "0")) {
            writeWithout(replica, master);
            Awaitility.await("half of the stream has left the memory")
                    .until(() -> Long.parseLong(master.info("repl_backlog_disk_bytes")) > (WRITTEN_MIB << 20) / 2);
            Files.writeString(segments().getFirst(), "damage", StandardOpenOption.WRITE);
            replica.signal("CONT");

            assertSynced(replica, master, 2);
            assertThat(master.info("repl_backlog_disk_status")).isEqualTo("err");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1gb", "0"})
    void a_slow_full_sync_under_write_load_succeeds_on_the_first_attempt(String diskSize) throws IOException {
        try (Server master = start("master", diskSize);
                Server replica = start("replica", "0");
                Jedis client = master.client()) {
            write(master);
            client.configSet("rdb-key-save-delay", "4000");
            replica.follow(master);
            master.awaitInfo("sync_full", "1");

            write(master);

            assertSynced(replica, master, 1);
        }
    }
}
