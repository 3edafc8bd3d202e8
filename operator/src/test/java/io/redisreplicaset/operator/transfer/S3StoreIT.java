package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.Minio;
import io.redisreplicaset.operator.backup.TransferResult;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;

/// Tests the S3 store against a real MinIO server, over TLS with a private CA.
final class S3StoreIT {
    private static final RequestLimits SHORT_BACKOFF = new RequestLimits(Duration.ofMinutes(3), Duration.ofMillis(2));
    private static final String ROLE = "arn:aws:iam::123456789012:role/backups";

    /// Slightly larger than one part of a multipart upload.
    private static final byte[] SNAPSHOT = new byte[UploadPart.HEAP_BYTES + 1_000];

    private static @Nullable Minio server;

    @TempDir
    private Path secret;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException, InterruptedException {
        new Random(1).nextBytes(SNAPSHOT);
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=minio"
                + " -addext subjectAltName=IP:127.0.0.1,DNS:backups.localhost -keyout private.key -out public.crt";
        Process openssl = new ProcessBuilder(command.split(" ", -1))
                .directory(Files.createDirectory(directory.resolve("certs")).toFile())
                .start();
        assertThat(openssl.waitFor()).isZero();
        server = Minio.start(directory);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(server).ifPresent(Minio::close);
    }

    private static Minio server() {
        return Objects.requireNonNull(server);
    }

    /// Fills the Secret with these keys and the server's CA.
    private void writeSecret(Map<String, String> keys) throws IOException {
        for (var key : keys.entrySet()) {
            Files.writeString(secret.resolve(key.getKey()), key.getValue() + "\n");
        }
        Files.writeString(
                secret.resolve("ca.crt"),
                Files.readString(server().workDirectory().resolve("certs/public.crt")));
    }

    private AwsClients clients(
            URI endpoint, boolean virtualHosted, Optional<URI> proxy, S3Settings.Encryption encryption) {
        return new AwsClients(
                new S3Settings(
                        Minio.BUCKET,
                        "us-east-1",
                        Optional.of(endpoint),
                        virtualHosted,
                        proxy,
                        new StoreSecret("s3.secretName", Optional.of(secret)),
                        new S3Settings.Login.Keys(),
                        encryption,
                        secret),
                SHORT_BACKOFF);
    }

    private AwsClients clients(S3Settings.Encryption encryption) {
        return clients(URI.create(server().endpoint()), false, Optional.empty(), encryption);
    }

    private S3Store store(Map<String, String> keys) throws IOException {
        writeSecret(keys);
        return S3Store.open(clients(S3Settings.Encryption.BUCKET_DEFAULT));
    }

    private BackupFiles archive() throws IOException {
        return new BackupFiles(store(Minio.KEYS));
    }

    private int openUploads(String path) throws IOException {
        return store(Minio.KEYS)
                .client()
                .listMultipartUploads(list -> list.bucket(Minio.BUCKET).prefix(path))
                .uploads()
                .size();
    }

    @Test
    void a_multipart_backup_round_trips_and_a_modified_one_is_rejected() throws IOException {
        Path file = secret.resolve("fetched");
        TransferResult saved = archive().save("a/whole.rdb", new ByteArrayInputStream(SNAPSHOT), SNAPSHOT.length);

        assertThat(archive().fetch("a/whole.rdb", Optional.empty(), file)).isEqualTo(saved);
        assertThat(Files.readAllBytes(file)).isEqualTo(SNAPSHOT);

        archive().store().write("a/whole.rdb", new ByteArrayInputStream(SNAPSHOT), 100);
        assertThatThrownBy(() -> archive().fetch("a/whole.rdb", Optional.empty(), file))
                .hasMessageContaining("is damaged");
    }

    @Test
    void a_truncated_snapshot_leaves_neither_object_nor_parts() throws IOException {
        assertThatThrownBy(() -> archive().save("cut.rdb", new ByteArrayInputStream(SNAPSHOT), SNAPSHOT.length + 1))
                .hasMessageContaining("was truncated");

        assertThat(server().objects()).noneMatch(path -> path.startsWith("cut"));
        assertThat(openUploads("cut.rdb")).isZero();
    }

    @Test
    void removing_a_backup_deletes_its_unfinished_upload_and_no_other_object() throws IOException {
        InputStream killed = new InputStream() {
            @Override
            public int read() {
                throw new IllegalStateException("killed");
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                return read();
            }
        };
        InputStream half = new SequenceInputStream(new ByteArrayInputStream(SNAPSHOT), killed);
        assertThatThrownBy(() -> archive().save("killed.rdb", half, SNAPSHOT.length + 1))
                .hasMessage("killed");
        archive().store().write("killed.rdb.mine", new ByteArrayInputStream(SNAPSHOT), 1);
        assertThat(openUploads("killed.rdb")).isOne();

        archive().remove("killed.rdb");

        assertThat(openUploads("killed.rdb")).isZero();
        assertThat(server().objects())
                .filteredOn(path -> path.startsWith("killed"))
                .containsExactly("killed.rdb.mine");
    }

    @Test
    void wrong_credentials_or_a_wrong_bucket_report_the_server_error_without_leaking_keys() throws IOException {
        BackupFiles stranger =
                new BackupFiles(store(Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "guessed")));
        assertThatThrownBy(() -> stranger.requireFree("x"))
                .hasMessageContaining("403 SignatureDoesNotMatch")
                .hasMessageNotContainingAny("guessed", "tester");

        BackupFiles elsewhere = new BackupFiles(new S3Store(
                store(Minio.KEYS).client(),
                new S3Settings(
                        "other",
                        "",
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        new StoreSecret("", Optional.empty()),
                        new S3Settings.Login.Keys(),
                        S3Settings.Encryption.BUCKET_DEFAULT,
                        secret),
                SHORT_BACKOFF));
        assertThatThrownBy(() -> elsewhere.requireFree("x")).hasMessageContaining("404 NoSuchBucket");
    }

    @Test
    void an_open_store_uses_keys_that_were_rotated_in_the_secret() throws IOException {
        S3Store store = store(Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "revoked"));
        assertThatThrownBy(() -> store.read("x")).hasMessageContaining("403 SignatureDoesNotMatch");

        writeSecret(Minio.KEYS);

        assertThat(store.read("x")).isEmpty();
    }

    @Test
    void a_key_missing_from_the_secret_is_reported_by_name() {
        assertThatThrownBy(() -> store(Map.of("AWS_ACCESS_KEY_ID", "tester")))
                .hasMessageEndingWith("has no AWS_SECRET_ACCESS_KEY");
    }

    @Test
    void an_s3_server_with_a_private_ca_is_refused_if_the_secret_lacks_ca_crt() throws IOException {
        writeSecret(Minio.KEYS);
        Files.delete(secret.resolve("ca.crt"));

        assertThatThrownBy(() -> S3Store.open(clients(S3Settings.Encryption.BUCKET_DEFAULT))
                        .read("x"))
                .hasMessageContainingAll("TLS: ", "certification path");
    }

    @ParameterizedTest
    @CsvSource({"AES256,", "aws:kms," + Minio.KMS_KEY})
    void a_backup_and_its_checksum_are_encrypted_on_the_server(String algorithm, @Nullable String key)
            throws IOException {
        writeSecret(Minio.KEYS);
        S3Store store = S3Store.open(clients(new S3Settings.Encryption(algorithm, key)));
        String path = "encrypted/" + algorithm.replace(':', '-');

        TransferResult saved = new BackupFiles(store).save(path, new ByteArrayInputStream(SNAPSHOT), SNAPSHOT.length);

        for (String object : List.of(path, path + ".sha256")) {
            HeadObjectResponse head =
                    store.client().headObject(get -> get.bucket(Minio.BUCKET).key(object));
            assertThat(head.serverSideEncryptionAsString()).isEqualTo(algorithm);
            assertThat(head.ssekmsKeyId()).isEqualTo(key == null ? null : "arn:aws:kms:" + key);
        }
        assertThat(archive().fetch(path, Optional.empty(), secret.resolve("fetched")))
                .isEqualTo(saved);
    }

    @Test
    void a_virtual_hosted_bucket_is_reached_through_a_proxy_with_a_login() throws IOException {
        int port = URI.create(server().endpoint()).getPort();
        writeSecret(Minio.KEYS);
        writeSecret(Map.of("PROXY_USERNAME", "egress", "PROXY_PASSWORD", "p@ss:word"));
        try (TunnelProxy proxy = new TunnelProxy("egress:p@ss:word", port)) {
            BackupFiles backups = new BackupFiles(S3Store.open(clients(
                    URI.create("https://localhost:" + port),
                    true,
                    Optional.of(proxy.endpoint()),
                    S3Settings.Encryption.BUCKET_DEFAULT)));

            TransferResult saved = backups.save("proxied.rdb", new ByteArrayInputStream(SNAPSHOT), SNAPSHOT.length);

            assertThat(backups.fetch("proxied.rdb", Optional.empty(), secret.resolve("fetched")))
                    .isEqualTo(saved);
            assertThat(server().objects()).contains("proxied.rdb");
            assertThat(proxy.tunnels()).containsOnly("CONNECT backups.localhost:" + port + " HTTP/1.1");
        }
    }

    @Test
    void irsa_exchanges_the_pods_token_for_credentials(@TempDir Path data) throws Exception {
        var session = session();
        String response = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
            <SessionToken>%s</SessionToken><Expiration>%s</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """.formatted(
                        session.accessKeyId(), session.secretAccessKey(), session.sessionToken(), session.expiration());
        try (MockService sts = new MockService(_ -> new MockService.Response(200, response))) {
            assertThat(restore("irsa.rdb", data, sts, irsa())).contains("irsa.rdb is restored");

            assertThat(data.resolve(RestoreToDisk.SNAPSHOT)).hasBinaryContent(Arrays.copyOf(SNAPSHOT, 100));
            assertThat(URLDecoder.decode(sts.requests().getFirst().body(), StandardCharsets.UTF_8))
                    .contains("Action=AssumeRoleWithWebIdentity", "RoleArn=" + ROLE, "WebIdentityToken=pod-token");
        }
    }

    @Test
    void a_role_that_sts_refuses_is_reported_without_the_token(@TempDir Path data) throws Exception {
        String response =
                "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not trusted</Message></Error></ErrorResponse>";
        try (MockService sts = new MockService(_ -> new MockService.Response(403, response))) {
            assertThat(restore("refused.rdb", data, sts, irsa()))
                    .contains("STS says 403 AccessDenied Not trusted")
                    .doesNotContain("pod-token");
        }
    }

    @Test
    void eks_pod_identity_gets_credentials_from_the_agent(@TempDir Path data) throws Exception {
        var session = session();
        String response = """
            {"AccessKeyId": "%s", "SecretAccessKey": "%s", "Token": "%s", "Expiration": "%s"}
            """.formatted(
                        session.accessKeyId(), session.secretAccessKey(), session.sessionToken(), session.expiration());
        try (MockService agent = new MockService(_ -> new MockService.Response(200, response))) {
            Map<String, String> variables = Map.of(
                    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                    agent.endpoint() + "/v1/credentials",
                    "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                    tokenFile());

            assertThat(restore("agent.rdb", data, agent, variables)).contains("agent.rdb is restored");

            assertThat(agent.requests().getFirst().headers().getFirst("Authorization"))
                    .isEqualTo("pod-token");
        }
    }

    @Test
    void a_pod_without_an_aws_identity_fails_and_uses_no_other_credentials(@TempDir Path data) throws Exception {
        try (MockService unused = new MockService(_ -> new MockService.Response(404, ""))) {
            assertThat(restore("anonymous.rdb", data, unused, Minio.KEYS)).contains("the pod has no AWS identity");

            assertThat(unused.requests()).isEmpty();
        }
    }

    /// Temporary credentials from MinIO's own STS, so that it verifies the session token.
    private software.amazon.awssdk.services.sts.model.Credentials session() throws IOException {
        writeSecret(Minio.KEYS);
        AwsClients clients = clients(S3Settings.Encryption.BUCKET_DEFAULT);
        AwsCredentialsProvider keys = S3Credentials.of(clients);
        return clients.sts(clients.settings().endpoint())
                .assumeRole(assume -> assume.roleArn(ROLE)
                        .roleSessionName("test")
                        .overrideConfiguration(request -> request.credentialsProvider(keys)))
                .credentials();
    }

    private String tokenFile() throws IOException {
        return Files.writeString(secret.resolve("token"), "pod-token").toString();
    }

    private Map<String, String> irsa() throws IOException {
        return Map.of("AWS_ROLE_ARN", ROLE, "AWS_WEB_IDENTITY_TOKEN_FILE", tokenFile());
    }

    /// Saves a backup, and returns the output of a process that restores it with only these variables and no keys.
    private String restore(String path, Path data, MockService tokens, Map<String, String> variables)
            throws IOException, InterruptedException {
        archive().save(path, new ByteArrayInputStream(SNAPSHOT), 100);
        for (String key : Minio.KEYS.keySet()) {
            Files.delete(secret.resolve(key));
        }
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.redisreplicaset.operator.app.RrsMain",
                        "transfer",
                        "restore",
                        "--bucket=" + Minio.BUCKET,
                        "--endpoint=" + server().endpoint(),
                        "--keys=" + secret,
                        "--pod-identity",
                        "--sts-endpoint=" + tokens.endpoint(),
                        "--path=" + path,
                        "--into=" + data)
                .redirectErrorStream(true);
        command.environment().clear();
        command.environment().putAll(variables);
        command.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        command.environment()
                .put("AWS_EC2_METADATA_SERVICE_ENDPOINT", tokens.endpoint().toString());
        command.environment()
                .put("AWS_CONTAINER_SERVICE_ENDPOINT", tokens.endpoint().toString());
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(Files.exists(data.resolve(RestoreToDisk.SNAPSHOT)) ? 0 : 1);
        return output;
    }
}
