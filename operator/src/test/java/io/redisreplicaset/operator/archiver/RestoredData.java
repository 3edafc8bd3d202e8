package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.RealRedis;
import io.redisreplicaset.operator.ShortLivedJvm;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The data directory that a restore has written.
///
/// @param millis the time that the restore reported
public record RestoredData(Path directory, long millis) {
    /// A query of a server that has loaded the data.
    public interface Query<T> {
        T on(NodeConnection server) throws IOException;
    }

    /// Loads the data into a member of a new set, as the first pod does.
    public <T> T inDataNode(Query<T> query) throws IOException {
        RealNode node = RealNode.start(
                directory, FreePorts.findConsecutive(1), "restored", "restored-0", "--enable-debug-command", "yes");
        try (NodeConnection open = TestNodeClient.open(node.awaitAnswer().port())) {
            return query.on(open);
        } finally {
            node.kill();
        }
    }

    /// Loads the data into Redis 8.8. It must precede [#inDataNode], which replaces the AOF.
    public <T> T inRedis(Query<T> query) throws IOException {
        try (RealRedis redis = RealRedis.ofRelease("8.8", directory, "appendonly yes", "enable-debug-command yes");
                NodeConnection open = TestNodeClient.open(redis.port())) {
            return query.on(open);
        }
    }

    /// Loads the data as a restore test does, and returns the exit code and the report.
    String restoreTest(String id, String... directives) throws IOException {
        Path report = directory.resolveSibling("report");
        List<String> command = new ArrayList<>(List.of(
                RealNode.PROGRAM.toString(), "--restore-test", id, report.toString(), "--dir", directory.toString()));
        command.addAll(List.of(directives));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolveSibling("log").toFile());
        builder.environment().put("RRS_NODE_JAVA_OPTS", ShortLivedJvm.OPTIONS);
        int code = builder.start().onExit().join().exitValue();
        return code + " " + Files.readString(Files.exists(report) ? report : directory.resolveSibling("log"));
    }
}
