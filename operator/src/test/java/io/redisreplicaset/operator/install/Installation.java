package io.redisreplicaset.operator.install;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/// The acceptance checks of an installation.
final class Installation {
    private static final int PORTS = 130;

    private Installation() {}

    /// Expects `rrs local` to survive the loss of the master.
    ///
    /// @param rrsLocal a command that runs the set `cache` in the shell's `data` directory, on the port `$PORT`
    static void failsOver(Shell shell, String rrsLocal) throws Exception {
        int port = FreePorts.findConsecutive(PORTS);
        try (var set = shell.with("PORT", port).start(rrsLocal)) {
            awaitThat(set, () -> hasThreeVoters(shell.directory().resolve("data/cache/state.json")));
            // The default durability is asynchronous, so only a replicated write has to survive.
            awaitThat(set, () -> {
                try (var client = TestNodeClient.open(port)) {
                    return TestNodeClient.ask(client, "SET", "before", "kept").equals("OK")
                            && TestNodeClient.ask(client, "WAIT", "2", "5000").equals("2");
                }
            });
            long master = TestNodeClient.pid(port);

            set.process().descendants().filter(node -> node.pid() == master).forEach(ProcessHandle::destroyForcibly);

            awaitThat(set, () -> set.output().contains("FailoverCompleted"));
            awaitThat(
                    set,
                    () -> TestNodeClient.ask(port, "SET", "after", "written").equals("OK"));
            assertThat(TestNodeClient.pid(port)).isNotEqualTo(master);
            assertThat(TestNodeClient.ask(port, "MGET", "before", "after")).isEqualTo("kept written");
        }
    }

    /// Expects the notices and the SBOM in a program's directory to list every library in its `lib`.
    static void listsItsLibraries(Path program) throws IOException {
        try (Stream<Path> files = Files.list(program.resolve("lib"))) {
            List<String> libraries = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar") && !name.startsWith("rrs"))
                    .toList();
            JsonNode sbom =
                    new ObjectMapper().readTree(program.resolve("sbom.cdx.json").toFile());
            assertThat(sbom.path("components")).isNotEmpty().hasSameSizeAs(libraries);
            assertThat(Files.readString(program.resolve("THIRD-PARTY-NOTICES.txt")))
                    .contains(libraries);
        }
    }

    private static boolean hasThreeVoters(Path stateFile) throws IOException {
        JsonNode status = new ObjectMapper().readTree(stateFile.toFile()).path("status");
        return status.path("readyReplicas").asInt() == 3
                && status.at("/voters/members").size() == 3
                && !status.hasNonNull("unfinishedVoters");
    }

    /// Polls through connection errors. A failure shows what the program printed.
    static void awaitThat(Shell.Background program, Callable<Boolean> condition) throws IOException {
        try {
            await().atMost(ofMinutes(3))
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> !program.process().isAlive() || condition.call());
        } catch (ConditionTimeoutException timeout) {
            throw new AssertionError(program.output(), timeout);
        }
        assertThat(program.process().isAlive())
                .as("still running:%n%s", program.output())
                .isTrue();
    }
}
