package io.redisreplicaset.operator;

import static org.awaitility.Awaitility.await;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assumptions;

/// Microsoft's emulator of Blob Storage on loopback, with one container. `config/test/run` installs it.
@NullMarked
public record Azurite(Process process, String endpoint) implements AutoCloseable {
    public static final String ACCOUNT = "tester";
    public static final String CONTAINER = "backups";
    public static final String KEY = "dGhlLWFjY291bnQta2V5";

    /// Starts Azurite, or skips the test if it is not installed.
    public static Azurite start(Path workDirectory) throws IOException {
        Assumptions.assumeTrue(
                Pattern.compile(":")
                        .splitAsStream(System.getenv("PATH"))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, "azurite-blob"))),
                "backups to Azure: no azurite-blob on the PATH; make test-all installs it with npm");
        Path log = Files.createDirectories(workDirectory).resolve("log");
        int port = FreePorts.findConsecutive(1);
        ProcessBuilder command = new ProcessBuilder(
                        "azurite-blob",
                        "--disableTelemetry",
                        "--silent",
                        "--inMemoryPersistence",
                        "--blobHost",
                        "127.0.0.1",
                        "--blobPort",
                        String.valueOf(port))
                .directory(workDirectory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("AZURITE_ACCOUNTS", ACCOUNT + ":" + KEY);
        Azurite server = new Azurite(command.start(), "http://127.0.0.1:" + port + "/" + ACCOUNT);
        try {
            await("azurite")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> Files.readString(log).contains("successfully listens")
                            || !server.process().isAlive());
            if (!server.process().isAlive()) {
                throw new IllegalStateException("azurite has exited: " + Files.readString(log));
            }
            server.container().create();
        } catch (RuntimeException never) {
            server.close();
            throw never;
        }
        return server;
    }

    public BlobContainerClient container() {
        return new BlobContainerClientBuilder()
                .endpoint(endpoint)
                .containerName(CONTAINER)
                .serviceVersion(BlobServiceVersion.V2023_11_03)
                .credential(new StorageSharedKeyCredential(ACCOUNT, KEY))
                .buildClient();
    }

    /// The options of `rrs` for this container.
    ///
    /// @param keys a directory, to which the account key is written
    public List<String> options(Path keys) throws IOException {
        Files.writeString(Files.createDirectories(keys).resolve("AZURE_STORAGE_KEY"), KEY);
        return List.of(
                "--azure-account=" + ACCOUNT,
                "--azure-container=" + CONTAINER,
                "--endpoint=" + endpoint,
                "--keys=" + keys);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
