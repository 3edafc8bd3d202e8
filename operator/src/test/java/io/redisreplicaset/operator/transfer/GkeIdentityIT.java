package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// Tests GKE's workload identity against one mock on loopback, which is both the metadata server and Cloud Storage.
/// Google's library takes the metadata server from the environment, so the test runs `rrs` in a process.
final class GkeIdentityIT {
    private static final String TOKEN_PATH = "/computeMetadata/v1/instance/service-accounts/default/token";

    private static String remove(MockService google) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.redisreplicaset.operator.app.RrsMain",
                        "transfer",
                        "remove",
                        "--gcs-bucket=backups",
                        "--endpoint=" + google.endpoint(),
                        "--path=gs://backups/a.rdb")
                .redirectErrorStream(true);
        command.environment().put("GCE_METADATA_HOST", google.endpoint().getAuthority());
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }

    @Test
    void requests_carry_one_token_from_the_metadata_server_which_may_fail_at_first() throws Exception {
        AtomicBoolean hasFailed = new AtomicBoolean();
        try (MockService google = new MockService(request -> {
            if (!request.uri().getPath().equals(TOKEN_PATH)) {
                return request.method().equals("GET")
                        ? MockedStores.xml("<ListMultipartUploadsResult/>")
                        : new MockService.Response(204, "");
            }
            return hasFailed.getAndSet(true)
                    ? new MockService.Response(
                            200,
                            "{\"access_token\": \"gke-token\", \"expires_in\": 3600}",
                            0,
                            Map.of("Content-Type", "application/json"))
                    : new MockService.Response(403, "not yet");
        })) {
            assertThat(remove(google)).contains("Removed a.rdb");

            assertThat(google.requests().subList(0, 2))
                    .map(request -> request.uri().getPath())
                    .containsOnly(TOKEN_PATH);
            assertThat(google.requests().subList(2, google.requests().size()))
                    .isNotEmpty()
                    .allSatisfy(request -> {
                        assertThat(request.uri().getPath()).startsWith("/backups");
                        assertThat(request.headers().get("Authorization")).containsExactly("Bearer gke-token");
                        assertThat(request.headers().keySet()).noneMatch(name -> name.matches("(?i)x-amz-.*"));
                    });
        }
    }
}
