package io.redisreplicaset.datanode.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs the node from its packaged jar and AOT cache. The cache cuts startup time to a third, which matters because the
/// integration tests start hundreds of nodes.
public final class BuiltNode {
    private static final Path IMAGE_TOOLS = Path.of("../config/image");

    private static boolean isTrained;

    private BuiltNode() {}

    /// Returns the JVM arguments that select the AOT cache and the jar. The node's own arguments follow them.
    public static synchronized List<String> arguments() throws IOException {
        Path lib = Path.of("target/dist/lib").toRealPath();
        if (!isTrained) {
            train(lib);
            isTrained = true;
        }
        List<String> arguments = new ArrayList<>();
        Path cache = lib.resolve("rrs-node.aot");
        if (Files.exists(cache)) { // the AOT cache is missing on machines without Python
            arguments.add("-XX:AOTCache=" + cache);
        }
        arguments.addAll(List.of("-jar", lib.resolve("rrs-node.jar").toString()));
        return arguments;
    }

    /// Builds the AOT cache as `make build` does, unless it is newer than the jar.
    private static void train(Path lib) throws IOException {
        Process training = new ProcessBuilder(
                        IMAGE_TOOLS.resolve("aot").toString(),
                        System.getProperty("java.home"),
                        lib.toString(),
                        "rrs-node",
                        IMAGE_TOOLS.resolve("training/rrs-node").toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(training.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (training.onExit().join().exitValue() != 0) {
            throw new IOException(output);
        }
    }
}
