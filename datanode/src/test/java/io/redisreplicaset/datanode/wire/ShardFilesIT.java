package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.ShardedSet.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the recorded files of shard 1, written after it had imported the slots 8192-16383. Never record them again:
/// every later release must read them.
final class ShardFilesIT {
    private static final Path RECORDED = Path.of("src/test/resources/shard");

    @TempDir
    Path directory = Path.of("");

    private void copy(String name) throws IOException {
        try (Stream<Path> files = Files.walk(RECORDED.resolve(name))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(RECORDED.relativize(file)));
            }
        }
    }

    private LaunchOptions options(String setId, String more) {
        String directives = "--appendonly yes --replicaset-name kv-0 --replicaset-id " + setId + more;
        return LaunchOptions.in(directory, directives.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"dump.rdb", "appendonlydir"})
    void a_shard_keeps_its_slots_across_debug_reload_and_a_restart(String file) throws IOException {
        copy(file);
        try (Member node = Member.start(MemberSet.SET_ID, "kv-0", options(MemberSet.SET_ID, " --replicaset-shard 1"))) {
            assertThat(call(node, "DEBUG RELOAD")).isEqualTo("OK");
            assertThat(call(node, "INFO replicaset")).contains("slots_served:8192");
            node.process().close();
            node.startAgain();
            node.fence(2, MemberSet.COORDINATOR);
            node.promote(2, MemberSet.COORDINATOR, 1, List.of(node.nodeId()));

            assertThat(call(node, "GET {a}string")).isEqualTo("v");
            assertThat(call(node, "HGET {a}hash f")).isEqualTo("v");
            assertThat(call(node, "GET {b}")).startsWith("-CLUSTERDOWN");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --replicaset-shard 2"})
    void startup_fails_on_the_data_files_of_another_shard(String directive) throws IOException {
        copy("appendonlydir");
        try (NodeProcess node = NodeProcess.started(options(MemberSet.SET_ID, directive))) {
            assertThat(node.exitCode()).isEqualTo(1);
            assertThat(node.log()).contains("The node can't start: the data belongs to shard 1");
        }
    }

    @Test
    void a_backup_restored_into_a_new_shard_serves_no_slots() throws IOException {
        copy("dump.rdb");
        Files.createFile(directory.resolve("restored"));
        try (Member node = Member.start("new", "kv-0", options("new", " --replicaset-shard 1"))) {
            assertThat(call(node, "INFO replicaset")).contains("slots_confirmed:0", "slots_served:0");
            assertThat(node.status("empty")).isEqualTo("0");
        }
    }

    @Test
    void a_standalone_node_warns_when_loading_the_rdb_of_a_shard() throws IOException {
        copy("dump.rdb");
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory))) {
            assertThat(node.log()).contains("The data comes from one shard of a sharded set");
        }
    }
}
