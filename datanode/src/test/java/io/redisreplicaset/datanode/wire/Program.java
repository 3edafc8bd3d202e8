package io.redisreplicaset.datanode.wire;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A server implementation: this project's data node, or redis-server.
enum Program {
    NODE,
    REDIS;

    private static final List<String> QUICK = List.of("--save", "", "--repl-diskless-sync-delay", "0");

    /// Starts a server in its own directory under `parent`, without save points or a diskless sync delay.
    Server start(Path parent, String name, String... directives) throws IOException {
        return startAt(PeerServer.freePort(), Files.createDirectories(parent.resolve(name)), directives);
    }

    Server startAt(int port, Path directory, String... directives) throws IOException {
        List<String> all = new ArrayList<>(QUICK);
        all.addAll(List.of(directives));
        String[] words = all.toArray(String[]::new);
        return switch (this) {
            case NODE -> NodeProcess.serving(LaunchOptions.in(directory, words).atPort(port));
            case REDIS -> {
                assumeTrue(PeerServer.isInstalled(), "redis-server is not installed");
                yield PeerServer.startAt(port, directory, words);
            }
        };
    }
}
