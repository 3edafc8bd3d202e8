package io.redisreplicaset.operator;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assumptions;

/// A real S3 server on loopback, with one bucket. `config/test/run` installs it.
@NullMarked
public record Minio(Process process, String endpoint, Path workDirectory) implements AutoCloseable {
    public static final String BUCKET = "backups";
    public static final String KMS_KEY = "backup-key";
    public static final Map<String, String> KEYS =
            Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "the-secret-key");

    /// Starts MinIO, or skips the test if it is not installed.
    ///
    /// @param workDirectory the working directory; `certs/public.crt` and `certs/private.key` in it enable TLS
    public static Minio start(Path workDirectory) throws IOException {
        return start(workDirectory, "127.0.0.1");
    }

    /// Starts MinIO on another address of this machine, such as one that a test cluster's pods reach.
    public static Minio start(Path workDirectory, String host) throws IOException {
        Assumptions.assumeTrue(
                Pattern.compile(":")
                        .splitAsStream(System.getenv("PATH"))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, "minio"))),
                "backups to S3: no minio on the PATH; with micromamba, make test-all installs conda-forge's minio-server");
        // MinIO treats each subdirectory of its data directory as a bucket.
        Files.createDirectories(workDirectory.resolve("data").resolve(BUCKET));
        int port = FreePorts.findConsecutive(1);
        ProcessBuilder command = new ProcessBuilder(
                        "minio", "server", "--address=" + host + ":" + port, "--certs-dir=certs", "data")
                .directory(workDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(workDirectory.resolve("log").toFile());
        command.environment()
                .putAll(Map.of(
                        "MINIO_ROOT_USER",
                        "tester",
                        "MINIO_ROOT_PASSWORD",
                        "the-secret-key",
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_DOMAIN",
                        "localhost",
                        "MINIO_KMS_SECRET_KEY",
                        KMS_KEY + ":" + Base64.getEncoder().encodeToString(new byte[32]),
                        "HOME",
                        workDirectory.toString()));
        String scheme = Files.exists(workDirectory.resolve("certs/public.crt")) ? "https" : "http";
        Minio server = new Minio(command.start(), scheme + "://" + host + ":" + port, workDirectory);
        try {
            await("minio")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> Files.readString(workDirectory.resolve("log")).contains("API: "));
        } catch (RuntimeException never) {
            server.close();
            throw never;
        }
        return server;
    }

    /// The paths of all objects.
    public List<String> objects() throws IOException {
        Path bucket = workDirectory.resolve("data").resolve(BUCKET);
        try (Stream<Path> files = Files.walk(bucket)) {
            return files.filter(file -> file.endsWith("xl.meta"))
                    .map(file -> bucket.relativize(file.getParent()).toString())
                    .toList();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
