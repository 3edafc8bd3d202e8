package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Evaluates a set's health with the kstatus library and with the Lua check that is shipped for Argo CD.
record GitOpsHealth(Path program) {
    static GitOpsHealth build(Path directory) throws IOException, InterruptedException {
        Path program = directory.resolve("health");
        String source = new CommittedFile("config/gitops/health").path().toString();
        run("", "go", "-C", source, "build", "-trimpath", "-o", program.toString(), ".");
        return new GitOpsHealth(program);
    }

    /// Returns both statuses, such as `Current Healthy`. The object is read as the API server sends it.
    String of(OperatedSet set) throws IOException, InterruptedException {
        String json = set.client()
                .raw("/apis/redisreplicaset.io/v1alpha1/namespaces/%s/redisreplicasets/%s"
                        .formatted(set.namespace(), set.name()));
        return run(
                json,
                program.toString(),
                new CommittedFile("config/gitops/argocd-cm.yaml").path().toString());
    }

    private static String run(String input, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("CGO_ENABLED", "0");
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
