package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import io.redisreplicaset.datanode.server.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members of a set on disks that are full, refuse to write, or hang.
final class FullDiskIT {
    private static final String COORDINATOR = MemberSet.COORDINATOR;

    @TempDir
    Path directory = Path.of("");

    private final List<SmallDisk> disks = new ArrayList<>();

    @AfterEach
    void unmount() throws IOException {
        for (SmallDisk disk : disks) {
            disk.close();
        }
    }

    private SmallDisk disk(String name) throws IOException {
        SmallDisk disk = SmallDisk.at(directory.resolve(name));
        disks.add(disk);
        return disk;
    }

    /// Three nodes, each on a small disk, with a master that holds a key.
    private MemberSet setOnSmallDisks(String... directives) throws IOException {
        for (int i = 0; i < 3; i++) {
            disk("kv-" + i);
        }
        return withKey(MemberSet.start(directory, 3, directives));
    }

    private static MemberSet withKey(MemberSet set) {
        set.elect(1, 0);
        set.awaitSynced(0);
        try (Wire client = set.node(0).client()) {
            client.callText("SET", "key", "value");
            assertThat(client.callText("WAIT", "2", "20000")).isEqualTo("2");
        }
        return set;
    }

    private static void electOneOfTheLastTwo(MemberSet set, List<String> voters) {
        set.node(1).fence(2, COORDINATOR);
        set.node(2).fence(2, COORDINATOR);
        set.node(1).promote(2, COORDINATOR, 2, voters);
        set.node(2).follow(2, set.node(1));
        set.node(1).await("committedEpoch", "2");
        try (Wire client = set.node(1).client()) {
            assertThat(client.callText("GET", "key")).isEqualTo("value");
            assertThat(client.callText("SET", "key", "other")).isEqualTo("OK");
        }
    }

    @Test
    void a_disk_write_error_fails_fence_but_the_node_keeps_running_with_its_data() throws IOException {
        try (MemberSet set = withKey(MemberSet.start(directory, 3))) {
            List<String> voters = set.voters();
            set.node(1).process().refuseWrites(true);
            set.node(2).process().refuseWrites(true);
            set.node(0).process().killAtOnce();

            for (Member replica : List.of(set.node(1), set.node(2))) {
                assertThat(replica.command("FENCE", MemberSet.SET_ID, "2", COORDINATOR))
                        .isEqualTo("-DISKERROR Nothing was promised, node.meta could not be written: File too large");
                assertThat(replica.status("promisedEpoch")).isEqualTo("1");
                assertThat(replica.status("linkStatus")).isEqualTo("none");
                assertThat(replica.status("diskError")).isEqualTo("File too large");
                assertThat(replica.status("canPromise")).isEqualTo("0");
            }
            assertThat(set.node(2).command("FOLLOW", MemberSet.SET_ID, "2", "127.0.0.1", "1"))
                    .isEqualTo("-DISKERROR This node is replicating but can't acknowledge writes yet,"
                            + " node.meta could not be written: File too large");

            set.node(1).process().refuseWrites(false);
            set.node(2).process().refuseWrites(false);
            electOneOfTheLastTwo(set, voters);
            assertThat(set.node(1).status("diskError")).isEmpty();
            assertThat(set.node(1).status("canPromise")).isEqualTo("1");
        }
    }

    @Test
    void an_idle_node_detects_disk_failure_and_recovery() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 3)) {
            set.node(0).process().refuseWrites(true);

            set.node(0).await("canPromise", "0");

            assertThat(set.node(0).status("diskError")).isEqualTo("File too large");
            set.node(0).process().refuseWrites(false);
            set.node(0).await("canPromise", "1");
        }
    }

    @Test
    void an_election_succeeds_with_full_disks() throws IOException {
        try (MemberSet set = setOnSmallDisks()) {
            List<String> voters = set.voters();
            for (SmallDisk disk : disks) {
                disk.fill();
            }
            set.node(0).process().killAtOnce();

            electOneOfTheLastTwo(set, voters);

            set.node(0).startAgain();
            assertThat(set.node(0).status("promisedEpoch")).isEqualTo("1");
            set.node(0).follow(2, set.node(1));
            set.node(0).await("synced", "1");
        }
    }

    @Test
    void a_hung_disk_delays_fence_but_not_other_commands() throws IOException {
        try (MemberSet set = setOnSmallDisks("--replicaset-isolation", "keep-writing");
                Wire coordinator = set.node(1).coordinator();
                Wire client = set.node(1).client()) {
            disks.get(1).freeze();
            coordinator.send("REPLICASET", "FENCE", MemberSet.SET_ID, "2", COORDINATOR);

            assertThat(coordinator.poll(Duration.ofMillis(500))).isEmpty();
            assertThat(client.callText("GET", "key")).isEqualTo("value");
            assertThat(set.node(1).status("promisedEpoch")).isEqualTo("1");
            set.node(1).await("linkStatus", "none");
            assertThat(coordinator.readText())
                    .isEqualTo("-DISKERROR Nothing was promised, node.meta could not be written: "
                            + "the disk is not responding");
            assertThat(set.node(1).status("diskError")).isEqualTo("the disk is not responding");

            disks.get(1).thaw();
            set.node(1).await("promisedEpoch", "2");
            set.node(1).fence(2, COORDINATOR);
            assertThat(set.node(1).status("diskError")).isEmpty();
        }
    }

    @Test
    void shutdown_on_a_hung_disk_times_out_with_status_1() throws IOException {
        try (MemberSet set = setOnSmallDisks("--shutdown-timeout", "0")) {
            disks.get(2).freeze();

            set.node(2).process().signal("TERM");

            set.node(2)
                    .process()
                    .awaitLog("Exit anyway: the data could not be saved: the disk has not answered for 10 s");
            set.node(2).process().awaitLog("Redis is now ready to exit");
            // A process that is blocked on disk I/O in the kernel cannot exit, even if it is killed.
            disks.get(2).thaw();
            assertThat(set.node(2).process().exitCode()).isEqualTo(1);
        }
    }

    @Test
    void a_full_new_disk_is_reported_at_startup() throws IOException {
        disk("kv").fill();

        try (NodeProcess node = NodeProcess.started(LaunchOptions.in(
                        directory.resolve("kv"), "--replicaset-id", MemberSet.SET_ID, "--replicaset-name", "kv")
                .loggingTo(directory))) {
            assertThat(node.exitCode()).isEqualTo(1);
            assertThat(node.log())
                    .contains("rrs-node: can't create " + directory.resolve("kv/node.meta")
                            + ", which needs 8192 bytes: No space left on device");
        }
        assertThat(Files.exists(directory.resolve("kv/node.meta"))).isFalse();
    }

    @Test
    void a_node_starts_without_space_for_its_pid_file_and_leaves_no_partial_config() throws IOException {
        SmallDisk disk = disk("kv");
        Path own = directory.resolve("kv");
        Path config = Files.writeString(own.resolve("redis.conf"), "save \"\"\n");
        disk.fill();

        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(own, "--pidfile", own + "/node.pid")
                        .withConfigFile(config)
                        .loggingTo(directory));
                Wire client = new Wire(node.port())) {
            assertThat(node.log()).contains("Can't write the pid file " + own + "/node.pid: No space left on device");
            assertThat(client.callText("CONFIG", "REWRITE"))
                    .isEqualTo("-ERR Rewriting config file: " + config + ": No space left on device");
        }
        assertThat(config).hasContent("save \"\"");
        assertThat(own.toFile().list()).noneMatch(name -> name.startsWith("redis.conf.new"));
    }

    @Test
    void logging_resumes_when_disk_space_is_freed() throws IOException {
        SmallDisk disk = disk("kv");
        Path log = directory.resolve("kv/node.log");
        try (NodeProcess node =
                NodeProcess.started(LaunchOptions.in(directory.resolve("kv"), "--logfile", log.toString())
                        .loggingTo(directory))) {
            Awaitility.await()
                    .until(() -> Files.exists(log) && Files.readString(log).contains("Ready to accept"));
            try (Wire client = new Wire(node.port())) {
                disk.fill();
                // Log enough to also fill the last allocated block of the log file.
                for (int i = 0; i < 100; i++) {
                    assertThat(client.callText("CONFIG", "REWRITE")).startsWith("-ERR");
                    client.callText("DEBUG", "RELOAD");
                }
                disk.freeSpace();
                client.callText("SAVE");
            }
            assertThat(Files.readString(log)).endsWith("DB saved on disk\n");
        }
    }

    @Test
    void a_master_reports_a_failed_save_as_a_disk_error_in_its_status() throws IOException {
        try (MemberSet set = setOnSmallDisks("--save", "1 1");
                Wire client = set.node(0).client()) {
            assertThat(set.node(0).status("diskError")).isEmpty();
            disks.getFirst().fill();
            client.callText("SET", "large", "x".repeat(100_000));

            set.node(0).await("diskError", "No space left on device");
            set.node(0).await("canPromise", "1");
            assertThat(set.node(0).status("diskError")).isEqualTo("No space left on device");
            assertThat(client.callText("SET", "key", "other")).startsWith("-MISCONF");

            disks.getFirst().freeSpace();
            set.node(0).await("diskError", "");
            assertThat(client.callText("SET", "key", "other")).isEqualTo("OK");
        }
    }
}
