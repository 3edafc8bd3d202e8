package io.redisreplicaset.operator.torture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/// Runs a short external command.
final class Shell {
    private static final int SECONDS = 20;

    private Shell() {}

    /// @throws IOException if the command fails; the message includes the first line of its output
    static String run(String... words) throws IOException {
        return runWithInput("", words);
    }

    static String runWithInput(String input, String... words) throws IOException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        try (var in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException(String.join(" ", words) + " did not end within " + SECONDS + " s");
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
            throw new IOException(String.join(" ", words) + " was not waited for", wanted);
        }
        if (process.exitValue() != 0) {
            throw new IOException(String.join(" ", words) + ": "
                    + output.lines().findFirst().orElse("exit code " + process.exitValue()));
        }
        return output;
    }
}
