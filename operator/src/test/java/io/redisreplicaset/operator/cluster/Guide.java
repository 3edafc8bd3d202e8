package io.redisreplicaset.operator.cluster;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the `sh` blocks of a page unchanged, in one shell. Steps that a test cannot run are in blocks of another type.
final class Guide {
    private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```$");

    private final String page;
    private final Path kubeconfig;
    private final List<String> variables = new ArrayList<>();

    /// The pages name no namespace, so the context defaults to that of the test.
    Guide(String page, KubernetesCluster cluster, Path directory) throws IOException, InterruptedException {
        this.page = page;
        this.kubeconfig = Files.writeString(
                directory.resolve("kubeconfig"), cluster.kubectl("config", "view", "--minify", "--flatten"));
        config("set-context", "--current", "--namespace=" + cluster.namespace());
        with("KUBECONFIG", kubeconfig.toString());
    }

    Guide with(String variable, String value) {
        variables.add(variable + "=" + value);
        return this;
    }

    /// Runs the commands in this directory, for a page that writes files.
    Guide in(Path directory) {
        variables.addFirst("--chdir=" + directory);
        return this;
    }

    /// Puts the kubectl plugin on the `PATH`.
    Guide withPlugin() {
        return with(
                "PATH", CommittedFile.repository().resolve("operator/target/dist/bin") + ":" + System.getenv("PATH"));
    }

    /// Adds a context for a namespace, which stands for a cluster. The variable holds its name.
    Guide withContext(String variable, String namespace) throws IOException, InterruptedException {
        config(
                "set-context",
                namespace,
                "--namespace=" + namespace,
                "--cluster=" + config("view", "--output=jsonpath={.clusters[0].name}"),
                "--user=" + config("view", "--output=jsonpath={.users[0].name}"));
        return with(variable, namespace);
    }

    private String config(String... words) throws IOException, InterruptedException {
        return Script.run(
                        "kubectl",
                        Stream.concat(Stream.of("--kubeconfig=" + kubeconfig, "config"), Stream.of(words))
                                .toArray(String[]::new))
                .orThrow()
                .output();
    }

    /// Returns the output, and fails at the first command that does.
    String run() throws IOException, InterruptedException {
        String commands = SHELL_BLOCK
                .matcher(new CommittedFile(page).text())
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        Stream<String> words = Stream.concat(variables.stream(), Stream.of("bash", "-euo", "pipefail", "-c", commands));
        return Script.run("env", words.toArray(String[]::new)).orThrow().output();
    }
}
