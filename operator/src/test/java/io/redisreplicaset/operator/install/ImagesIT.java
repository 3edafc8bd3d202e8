package io.redisreplicaset.operator.install;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redisreplicaset.operator.Azurite;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.Minio;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.PKIXParameters;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the entry points of both images on a read-only root filesystem without a writable `/tmp`, as pods do.
final class ImagesIT {
    /// Arguments: the image's root directory, then the command. Only `/data` is writable.
    private static final String CONTAINER = """
        root=$1
        shift
        mount --bind "$root" "$root"
        mount -o remount,bind,ro "$root"
        mount --rbind /dev "$root/dev"
        mount --rbind /proc "$root/proc"
        mount -t tmpfs data "$root/data"
        PATH=$PATH:/usr/sbin exec chroot "$root" "$@"
        """;

    private static final String UNSHARE = "unshare --map-root-user --mount";
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private static Path directory;

    @BeforeAll
    static void buildAndUnpack() throws Exception {
        Shell shell = Shell.in(directory);
        assumeTrue(shell.run(UNSHARE + " true").exitCode() == 0, "this user may not create a mount namespace");
        Files.writeString(directory.resolve("container"), CONTAINER);
        shell.succeed("""
            "$PROJECT/config/image/build"
            for image in node operator; do
              mkdir -p $image/root/data
              tar -C $image -xf "$PROJECT/target/redisreplicaset-$image.tar"
              for layer in $image/*/layer.tar; do tar -C $image/root -xf $layer; done
            done
            """);
    }

    /// Machine code in the cache uses the instructions of the CPU that built it, and the JVM does not check for them.
    @ParameterizedTest
    @ValueSource(strings = {"node", "operator"})
    void the_aot_cache_is_used_and_holds_no_machine_code(String image) throws Exception {
        String log = Shell.in(directory)
                .with("JDK_JAVA_OPTIONS", "-XX:AOTMode=on -Xlog:aot+codecache+init=debug -Xlog:class+load")
                .succeed(command(image) + (image.equals("node") ? " --version" : " version"));

        assertThat(log.lines().filter(line -> line.contains("AOT Code Cache"))).isEmpty();
        assertThat(log).containsPattern("io\\.redisreplicaset\\.\\S+Main source: shared objects file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "operator"})
    void the_notices_and_the_sbom_list_every_library(String image) throws Exception {
        Installation.listsItsLibraries(directory.resolve(image + "/root/opt/rrs"));
    }

    @Test
    void the_data_node_uses_epoll_and_saves_a_snapshot() throws Exception {
        int port = FreePorts.findConsecutive(1);
        String arguments = " --bind 127.0.0.1 --dir /data --port " + port;

        try (var node = Shell.in(directory).start("exec " + command("node") + arguments)) {
            await().atMost(ofMinutes(2))
                    .ignoreException(ConnectException.class)
                    .until(() -> TestNodeClient.ask(port, "SET", "key", "value").equals("OK"));

            assertThat(TestNodeClient.ask(port, "INFO", "server")).contains("multiplexing_api:epoll");
            assertThat(TestNodeClient.ask(port, "SAVE")).isEqualTo("OK");
            assertThat(node.output()).doesNotContain("/tmp");
        }
    }

    /// The training run fails unless the operator acquires its lease and is still running when it gets SIGTERM.
    @Test
    void the_operator_starts_and_acquires_its_lease() throws Exception {
        String log = Shell.in(directory)
                .with("JDK_JAVA_OPTIONS", "-Xlog:class+load")
                .succeed("\"$PROJECT/config/image/training/operator\" " + command("operator"));

        assertThat(log.lines().filter(line -> line.contains("Read-only file system")))
                .isEmpty();
        assertThat(log.lines().filter(line -> line.contains("OperatorProcess source:")))
                .isNotEmpty();
        assertThat(log.lines()
                        .filter(line ->
                                line.matches(".* (software.amazon.awssdk|com.azure|com.google.auth|reactor)\\..*")))
                .as("only transfers load the libraries of the clouds")
                .isEmpty();
    }

    /// The image has only some of the JDK's modules, and only the jars on the program's class path.
    @Test
    void a_transfer_reaches_an_s3_server(@TempDir Path server) throws Exception {
        Path keys = Files.createDirectory(directory.resolve("operator/root/keys"));
        for (var key : Minio.KEYS.entrySet()) {
            Files.writeString(keys.resolve(key.getKey()), key.getValue());
        }

        try (Minio s3 = Minio.start(server)) {
            String output = Shell.in(directory)
                    .succeed("%s transfer remove --path=a.rdb --keys=/keys --bucket=%s --endpoint=%s"
                            .formatted(command("operator"), Minio.BUCKET, s3.endpoint()));

            assertThat(output).contains("Removed a.rdb");
        }
    }

    @Test
    void a_transfer_reaches_azure_blob_storage(@TempDir Path server) throws Exception {
        Path keys = Files.createDirectory(directory.resolve("operator/root/azure"));
        Files.writeString(keys.resolve("AZURE_STORAGE_KEY"), Azurite.KEY);

        try (Azurite azure = Azurite.start(server)) {
            String output = Shell.in(directory)
                    .succeed(
                            "%s transfer remove --path=a.manifest --keys=/azure --azure-account=%s --azure-container=%s --endpoint=%s"
                                    .formatted(
                                            command("operator"), Azurite.ACCOUNT, Azurite.CONTAINER, azure.endpoint()));

            assertThat(output).contains("Removed a.manifest");
        }
    }

    /// A distribution's JDK has only a link to the machine's trust store, which would dangle in an image.
    @ParameterizedTest
    @ValueSource(strings = {"node", "operator"})
    void the_trust_store_holds_the_root_ca_of_amazon_s3(String image) throws Exception {
        Path file = directory.resolve(image + "/root/opt/java/lib/security/cacerts");
        assertThat(Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).isTrue();

        KeyStore store = KeyStore.getInstance(file.toFile(), (char[]) null);

        assertThat(new PKIXParameters(store).getTrustAnchors())
                .map(anchor -> anchor.getTrustedCert().getSubjectX500Principal().getName())
                .contains("CN=Amazon Root CA 1,O=Amazon,C=US");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "operator"})
    void the_dockerfile_and_the_built_image_declare_the_same_user_and_entry_point(String image) throws Exception {
        JsonNode config = config(image);
        String entryPoint = Dockerfile.arguments(image, "ENTRYPOINT").getFirst();

        assertThat(Dockerfile.arguments(image, "USER"))
                .containsExactly(config.path("User").asText());
        assertThat(JSON.readTree(entryPoint.replace("\"java\"", "\"/opt/java/bin/java\"")))
                .isEqualTo(config.path("Entrypoint"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"compile", "training"})
    void the_files_that_the_dockerfile_copies_exist(String stage) {
        assertThat(Dockerfile.arguments(stage, "COPY"))
                .isNotEmpty()
                .allSatisfy(copy -> assertThat(new CommittedFile(copy.substring(0, copy.indexOf(' '))).path())
                        .exists());
    }

    private static JsonNode config(String image) throws IOException {
        Path unpacked = directory.resolve(image);
        JsonNode manifest = JSON.readTree(unpacked.resolve("manifest.json").toFile());
        return JSON.readTree(unpacked.resolve(manifest.at("/0/Config").asText()).toFile())
                .path("config");
    }

    private static String command(String image) throws IOException {
        String entryPoint = config(image)
                .path("Entrypoint")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.joining(" "));
        return "%s sh -e container %s/root %s".formatted(UNSHARE, image, entryPoint);
    }
}
