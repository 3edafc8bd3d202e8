package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.app.Kubectl.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Unclear input reaches the user as an error or a warning. Uses the real kubectl and API server; no data node starts.
final class PastedInputIT {
    private static final String NAMESPACE = "pasted";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private static Path directory;

    private static OperatedNamespace here;
    private static Kubectl kubectl;

    @BeforeAll
    static void open() throws IOException {
        CommittedCrd.applySharded(SERVER.client());
        here = OperatedNamespace.open(SERVER.client(), NAMESPACE, directory);
        kubectl = Kubectl.of(SERVER.client().getConfiguration(), NAMESPACE, directory);
    }

    @AfterAll
    static void close() throws IOException {
        here.close();
    }

    @Test
    void an_empty_block_is_reported_by_an_event_and_by_the_plugin() throws IOException, InterruptedException {
        String backup = "backup: {store: {claimName: c}, archive: , encryption: }";
        assertThat(apply("RedisReplicaSet", "single", "{paused: true, " + backup + "}")
                        .code())
                .isZero();
        assertThat(apply("RedisShardedSet", "sharded", "{shards: 1, adopt: missing, external: }")
                        .code())
                .isZero();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(String.join("\n", here.eventMessages("SpecFieldEmpty")))
                        .contains(
                                "spec.backup.archive is empty",
                                "spec.backup.encryption is empty",
                                "spec.external is empty"));
        assertThat(kubectl.run("archive", "single").printed()).startsWith("Warning: spec.backup.archive is empty");
    }

    @Test
    void a_server_side_apply_of_an_empty_block_is_refused() throws IOException, InterruptedException {
        Result result = apply("RedisReplicaSet", "refused", "{tls: }", "--server-side");

        assertThat(result.code()).isNotZero();
        assertThat(result.printed()).contains("spec.tls", "must be of type object");
    }

    @Test
    void the_status_and_the_plugin_name_why_a_time_is_unclear() {
        OperatedSet set = here.set();
        set.create("{paused: true, bootstrap: {fromArchive: {store: {claimName: c}, path: a/b}}}");
        Map.of(
                        "2026-10-25 02:30 Europe/Berlin", "which occurs twice in Europe/Berlin",
                        "03/04/2026 10:41 UTC", "which may be on 2026-03-04 or on 2026-04-03",
                        "Mon, 29 Dec 2026 10:41:07 GMT", "which names a Monday")
                .forEach((time, cause) -> {
                    set.patch("{bootstrap: {fromArchive: {until: {time: '" + time + "'}}}}");
                    await().atMost(TIMEOUT)
                            .untilAsserted(() -> assertThat(set.status().phaseReason())
                                    .contains("spec.bootstrap.fromArchive.until.time: expected", cause));
                    assertThat(set.status().phase()).isEqualTo(Phase.INVALID);
                    assertThat(kubectl.run("restore", set.name(), "--time", time)
                                    .printed())
                            .contains(cause);
                });
    }

    private static Result apply(String kind, String name, String spec, String... options)
            throws IOException, InterruptedException {
        Path manifest = Files.writeString(directory.resolve(name + ".yaml"), """
            apiVersion: redisreplicaset.io/v1alpha1
            kind: %s
            metadata: {name: %s}
            spec: %s
            """.formatted(kind, name, spec));
        ProcessBuilder command = new ProcessBuilder(
                "kubectl",
                "apply",
                "-f",
                manifest.toString(),
                "--cache-dir",
                directory.resolve("cache").toString());
        command.command().addAll(List.of(options));
        command.environment().put("KUBECONFIG", kubectl.kubeconfig().toString());
        Process process;
        try {
            process = command.redirectErrorStream(true).start();
        } catch (IOException _) {
            return Assumptions.abort("no kubectl on the PATH");
        }
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), printed);
    }
}
