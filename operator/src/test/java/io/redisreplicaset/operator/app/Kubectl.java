package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Runs `kubectl rrs` with a kubeconfig whose context selects one namespace.
public record Kubectl(Path kubeconfig) {
    /// @param printed stdout and stderr combined
    public record Result(int code, String printed) {}

    static Kubectl of(Config config, String namespace, Path directory) throws IOException {
        return new Kubectl(Files.writeString(directory.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                current-context: test
                clusters: [{name: test, cluster: {server: "%s", insecure-skip-tls-verify: true}}]
                users: [{name: test, user: {token: "%s"}}]
                contexts: [{name: test, context: {cluster: test, user: test, namespace: %s}}]
                """.formatted(
                        config.getMasterUrl(), config.getOauthToken(), namespace)));
    }

    /// Runs the plugin in this process, which is faster than launching it.
    public Result run(String command, String... more) {
        StringWriter printed = new StringWriter();
        List<String> words = new ArrayList<>(List.of(command, "--kubeconfig", kubeconfig.toString()));
        words.addAll(List.of(more));
        int code = RrsMain.pluginLine()
                .setOut(new PrintWriter(printed, true))
                .setErr(new PrintWriter(printed, true))
                .execute(words.toArray(String[]::new));
        return new Result(code, printed.toString());
    }

    /// Writes a support bundle, and returns its files by name.
    Map<String, String> bundle(String set, Path file) throws IOException {
        assertThat(run("support-bundle", set, "-o", file.toString()).printed()).startsWith("Wrote " + file);

        Map<String, String> texts = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                texts.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }

    /// Runs the plugin through its launcher, as kubectl does.
    Result launch(String... words) throws IOException, InterruptedException {
        return finish(launcher(words));
    }

    ProcessBuilder launcher(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.addFirst(
                new CommittedFile("operator/target/dist/bin/kubectl-rrs").path().toString());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("KUBECONFIG", kubeconfig.toString());
        builder.environment().put("JAVA25_HOME", System.getProperty("java.home"));
        return builder;
    }

    static Result finish(ProcessBuilder launcher) throws IOException, InterruptedException {
        Process process = launcher.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), printed);
    }
}
