package io.redisreplicaset.operator.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The fast parts of `make release`: signatures, the krew manifest and the multi-architecture image index.
final class ReleaseFilesIT {
    private static final String IMAGE = """
            echo $1 >file && $CONFIG/image/layer layer.tar file=file
            $CONFIG/image/archive $1.tar example.org/node:1 layer.tar --architecture $1 --entrypoint /file --user 1
            """;

    @TempDir
    private Path directory;

    private record Result(int code, String printed) {}

    @Test
    void the_chart_and_the_checksums_are_signed_and_tampering_is_detected() throws Exception {
        assumeTrue(run("command -v gpg && command -v helm").code() == 0, "no gpg, or no helm");
        try {
            succeed("""
                    mkdir -m 700 gnupg out && echo an image >out/image.tar
                    gpg --batch --passphrase '' --quick-generate-key 'Throw Away <key@example.org>' ed25519 sign
                    gpg --export >public.gpg
                    $CONFIG/release/sign key@example.org out
                    """);

            assertThat(succeed("helm verify --keyring public.gpg out/*.tgz")).contains("Throw Away");
            assertThat(succeed("cd out && gpg --verify SHA256SUMS.asc SHA256SUMS && sha256sum -c SHA256SUMS"))
                    .contains("image.tar: OK", ".tgz: OK", ".tgz.prov: OK");
            assertThat(run("echo >>$(ls out/*.tgz) && helm verify --keyring public.gpg out/*.tgz")
                            .printed())
                    .contains("sha256 sum does not match");
            assertThat(run("$CONFIG/release/sign nobody@example.org out"))
                    .isEqualTo(new Result(
                            1, "sign: KEY: wanted one secret key of gpg's, got 0 for 'nobody@example.org'\n"));
        } finally {
            Result _ = run("gpgconf --kill gpg-agent");
        }
    }

    @Test
    void the_oci_index_lists_an_image_for_each_architecture() throws Exception {
        succeed(IMAGE.replace("$1", "arm64") + IMAGE.replace("$1", "amd64"));

        String name = succeed("$CONFIG/image/index both.tar arm64.tar amd64.tar && tar -xf both.tar");

        JsonNode index = new ObjectMapper()
                .readTree(directory.resolve("index.json").toFile())
                .at("/manifests/0");
        assertThat(name).isEqualTo("example.org/node:1@" + index.path("digest").asText() + "\n");
        assertThat(json(index).findValuesAsText("architecture")).containsExactly("amd64", "arm64");
        for (JsonNode image : json(index).path("manifests")) {
            Path layer = blob(json(image).at("/layers/0"));
            assertThat(succeed("tar -xzOf " + layer + " file").strip())
                    .isEqualTo(image.at("/platform/architecture").asText());
        }
        assertThat(run("$CONFIG/image/index both.tar amd64.tar amd64.tar").printed())
                .contains("wanted images of one name, and one for each architecture");
    }

    @Test
    void the_krew_manifest_has_the_archive_url_checksum_and_launcher_path() throws Exception {
        String checksum = succeed("echo programs | tee redisreplicaset-1.2.3.tar.gz | sha256sum | cut -d' ' -f1");

        JsonNode spec = new YAMLMapper()
                .readTree(succeed("$CONFIG/release/krew ./redisreplicaset-1.2.3.tar.gz https://example.org/get/"))
                .path("spec");

        JsonNode platform = spec.at("/platforms/0");
        assertThat(spec.path("version").asText()).isEqualTo("v1.2.3");
        assertThat(platform.path("uri").asText()).isEqualTo("https://example.org/get/redisreplicaset-1.2.3.tar.gz");
        assertThat(platform.path("sha256").asText()).isEqualTo(checksum.strip());
        Path programs = new CommittedFile("operator/src/main/dist").path();
        assertThat(programs.resolve(platform.path("bin").asText())).isExecutable();
    }

    private JsonNode json(JsonNode descriptor) throws IOException, InterruptedException {
        return new ObjectMapper().readTree(blob(descriptor).toFile());
    }

    private Path blob(JsonNode descriptor) throws IOException, InterruptedException {
        String digest = descriptor.path("digest").asText().substring("sha256:".length());
        Path blob = directory.resolve("blobs/sha256/" + digest);
        assertThat(Files.size(blob)).isEqualTo(descriptor.path("size").asLong());
        assertThat(succeed("sha256sum " + blob)).startsWith(digest);
        return blob;
    }

    private String succeed(String script) throws IOException, InterruptedException {
        Result result = run(script);
        assertThat(result.code()).as("%s%n%s", script, result.printed()).isZero();
        return result.printed();
    }

    private Result run(String script) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder(
                        "bash", "-ec", ". $CONFIG/cluster/settings; PATH=$PATH:$bin\n" + script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        shell.environment().put("CONFIG", new CommittedFile("config").path().toString());
        shell.environment().put("GNUPGHOME", directory.resolve("gnupg").toString());
        Process process = shell.start();
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), printed);
    }
}
