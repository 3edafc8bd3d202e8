package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.davidmoten.aws.lw.client.Client;
import io.redisreplicaset.operator.Minio;
import io.redisreplicaset.operator.backup.Receipt;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Against a real S3 server, over TLS with a CA of its own.
final class S3StoreIT {
    private static final SSLSocketFactory USUAL_TRUST = HttpsURLConnection.getDefaultSSLSocketFactory();

    /// A whole part, and a bit.
    private static final byte[] SNAPSHOT = new byte[S3Store.PART_BYTES + 1_000];

    private static @Nullable Minio server;

    @TempDir
    private Path secret;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, InterruptedException {
        new Random(1).nextBytes(SNAPSHOT);
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=minio"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout private.key -out public.crt";
        Process openssl = new ProcessBuilder(command.split(" ", -1))
                .directory(Files.createDirectory(folder.resolve("certs")).toFile())
                .start();
        assertThat(openssl.waitFor()).isZero();
        server = Minio.start(folder);
    }

    @AfterAll
    static void stop() {
        HttpsURLConnection.setDefaultSSLSocketFactory(USUAL_TRUST);
        Optional.ofNullable(server).ifPresent(Minio::close);
    }

    private static Minio server() {
        return Objects.requireNonNull(server);
    }

    private Client client(Map<String, String> keys) throws IOException {
        for (var key : keys.entrySet()) {
            Files.writeString(secret.resolve(key.getKey()), key.getValue() + "\n");
        }
        Files.writeString(
                secret.resolve("ca.crt"), Files.readString(server().folder().resolve("certs/public.crt")));
        return S3Access.client(server().endpoint(), "us-east-1", secret);
    }

    private Archive archive() throws IOException {
        return new Archive(new S3Store(client(Minio.KEYS), Minio.BUCKET));
    }

    private int openUploads(String path) throws IOException {
        return client(Minio.KEYS)
                .path(Minio.BUCKET)
                .query("prefix", path)
                .query("uploads")
                .responseAsXml()
                .childrenWithName("Upload")
                .size();
    }

    @Test
    void a_backup_of_several_parts_comes_back_as_it_was_and_a_changed_one_is_refused() throws IOException {
        Path file = secret.resolve("fetched");
        Receipt saved = archive().save("a/whole.rdb", new ByteArrayInputStream(SNAPSHOT), SNAPSHOT.length);

        assertThat(archive().fetch("a/whole.rdb", Optional.empty(), file)).isEqualTo(saved);
        assertThat(Files.readAllBytes(file)).isEqualTo(SNAPSHOT);

        archive().store().write("a/whole.rdb", new ByteArrayInputStream(SNAPSHOT), 100);
        assertThatThrownBy(() -> archive().fetch("a/whole.rdb", Optional.empty(), file))
                .hasMessageContaining("is damaged");
    }

    @Test
    void a_snapshot_that_breaks_off_leaves_neither_object_nor_parts() throws IOException {
        assertThatThrownBy(() -> archive().save("cut.rdb", new ByteArrayInputStream(SNAPSHOT), SNAPSHOT.length + 1))
                .hasMessageContaining("broke off");

        assertThat(server().objects()).noneMatch(path -> path.startsWith("cut"));
        assertThat(openUploads("cut.rdb")).isZero();
    }

    @Test
    void a_removal_takes_the_parts_of_a_killed_upload_and_nobody_elses_object() throws IOException {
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
    void wrong_keys_and_a_wrong_bucket_are_told_in_the_servers_words_and_without_a_key() throws IOException {
        Archive stranger = new Archive(new S3Store(
                client(Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "guessed")), Minio.BUCKET));
        Archive elsewhere = new Archive(new S3Store(client(Minio.KEYS), "other"));

        assertThatThrownBy(() -> stranger.requireFree("x"))
                .hasMessageContaining("403 SignatureDoesNotMatch")
                .hasMessageNotContainingAny("guessed", "tester");
        assertThatThrownBy(() -> elsewhere.requireFree("x")).hasMessageContaining("404 NoSuchBucket");
    }

    @Test
    void a_secret_without_a_key_is_told_by_the_keys_name() {
        assertThatThrownBy(() -> client(Map.of("AWS_ACCESS_KEY_ID", "tester")))
                .hasMessageEndingWith("has no AWS_SECRET_ACCESS_KEY");
    }
}
