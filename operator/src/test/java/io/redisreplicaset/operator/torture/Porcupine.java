package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Violation.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Runs the linearizability checker that `config/torture/porcupine/build` builds.
///
/// @param directory receives the history, and a drawing if the check fails
/// @param maxBytes the memory for the search of one object
record Porcupine(Path directory, long maxBytes) {
    private static final long DEFAULT_MAX_BYTES = 1L << 30;
    private static final int NOT_PASSED = 1;

    Porcupine(Path directory) {
        this(directory, DEFAULT_MAX_BYTES);
    }

    /// Returns a violation for each object that was not proven linearizable.
    ///
    /// @param lines see [PorcupineHistory#lines]
    List<Violation> check(Stream<String> lines) throws IOException, InterruptedException {
        Path history = Files.write(directory.resolve("history.tsv"), lines.toList());
        Process process = new ProcessBuilder(
                        Sandbox.program("target/porcupine").toString(),
                        "-max-bytes=" + maxBytes,
                        "-html=" + directory.resolve("porcupine.html"))
                .redirectInput(history.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        if (code != (output.isEmpty() ? 0 : NOT_PASSED)) {
            throw new IOException("Porcupine gave no verdict, and exited with " + code + ": " + output);
        }
        return output.lines().sorted().map(Porcupine::violation).toList();
    }

    private static Violation violation(String line) {
        String object = line.substring(line.indexOf(' ') + 1);
        return line.startsWith("Illegal ")
                ? Violation.of(Kind.NOT_LINEARIZABLE, "no order of its operations explains the replies for " + object)
                : Violation.of(Kind.UNDECIDED, "Porcupine reached its memory limit for " + object);
    }
}
