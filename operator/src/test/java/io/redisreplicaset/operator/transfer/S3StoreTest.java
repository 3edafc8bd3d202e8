package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.redisreplicaset.operator.text.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the S3 store's HTTP requests and its handling of transient errors, against a mock server.
final class S3StoreTest {
    private static final byte[] TWO_PARTS = new byte[UploadPart.HEAP_BYTES + 1];

    @TempDir
    private Path secret;

    private Store store(URI endpoint, Duration requestTimeout) throws IOException {
        Files.writeString(secret.resolve("AWS_ACCESS_KEY_ID"), "id");
        Files.writeString(secret.resolve("AWS_SECRET_ACCESS_KEY"), "key");
        S3Settings settings = new S3Settings(
                "backups",
                "us-east-1",
                Optional.of(endpoint),
                false,
                Optional.empty(),
                new StoreSecret("s3.secretName", Optional.of(secret)),
                new S3Settings.Login.Keys(),
                S3Settings.Encryption.BUCKET_DEFAULT,
                secret);
        return S3Store.open(new AwsClients(settings, new RequestLimits(requestTimeout, Duration.ofMillis(2))));
    }

    private Store store(URI endpoint) throws IOException {
        return store(endpoint, Duration.ofMinutes(3));
    }

    private static MockService.Response accept(MockService.Request request) {
        if (!request.method().equals("POST")) {
            return new MockService.Response(200, "");
        }
        return new MockService.Response(
                200,
                isCompletion(request)
                        ? "<CompleteMultipartUploadResult><ETag>tag</ETag></CompleteMultipartUploadResult>"
                        : "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
    }

    private static boolean isCompletion(MockService.Request request) {
        return request.body().contains("CompleteMultipartUpload");
    }

    private static MockService.Response error(int status, String code) {
        return new MockService.Response(
                status, "<Error><Code>" + code + "</Code><Message>No.</Message><Token>t0ken</Token></Error>");
    }

    @Test
    void requests_are_path_style_with_plain_bodies_and_no_checksum_but_md5() throws IOException {
        try (MockService s3 = new MockService(S3StoreTest::accept)) {
            Store store = store(URI.create("http://localhost:" + s3.endpoint().getPort() + "/"));

            store.write("a/b.rdb", new ByteArrayInputStream(TWO_PARTS), TWO_PARTS.length);
            store.write("a/b.rdb", new ByteArrayInputStream(TWO_PARTS), 5);
            store.read("a/b.rdb").orElseThrow().close();

            assertThat(s3.requests()).allSatisfy(request -> {
                assertThat(request.uri().getRawPath()).isEqualTo("/backups/a/b.rdb");
                assertThat(request.headers().keySet())
                        .noneMatch(name ->
                                name.matches("(?i).*(checksum|trailer|-encoding|encryption|expect|x-amz-te).*"));
            });
            assertThat(s3.requests())
                    .filteredOn(request -> request.method().equals("PUT"))
                    .allMatch(request -> request.headers().containsKey("Content-MD5"))
                    .map(request -> request.body().length())
                    .containsExactly(UploadPart.HEAP_BYTES, 1, 5);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 8", "8000, 8", "8001, 9", "49167, 50", "1000000, 1000"})
    void any_file_fits_in_a_thousand_parts(long fileMib, int partMib) {
        assertThat(S3Store.partBytes(fileMib << 20)).isEqualTo(partMib << 20);
        assertThat(Math.ceilDiv(fileMib, partMib)).isLessThanOrEqualTo(S3Store.MAX_PARTS);
    }

    @Test
    void a_large_part_is_retried_from_the_disk_and_never_held_on_the_heap() throws IOException {
        long fileBytes = 9_000L << 20;
        byte[] part = new byte[S3Store.partBytes(fileBytes)];
        new Random(1).nextBytes(part);
        AtomicBoolean hasFailed = new AtomicBoolean();
        try (MockService s3 =
                new MockService(request -> request.body().length() == part.length && !hasFailed.getAndSet(true)
                        ? error(503, "SlowDown")
                        : accept(request))) {
            Store store = store(s3.endpoint());
            Runnable upload =
                    () -> assertThatThrownBy(() -> store.write("a.rdb", new ByteArrayInputStream(part), fileBytes))
                            .hasMessageContaining("truncated after " + part.length);
            upload.run();
            var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long before = threads.getCurrentThreadAllocatedBytes();

            upload.run();

            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(part.length / 2);
            String md5 =
                    Base64.getEncoder().encodeToString(Digests.create("MD5").digest(part));
            assertThat(s3.requests())
                    .filteredOn(request -> request.method().equals("PUT"))
                    .hasSize(3)
                    .allMatch(request -> Arrays.equals(request.body().getBytes(StandardCharsets.ISO_8859_1), part)
                            && md5.equals(request.headers().getFirst("Content-MD5")));
            assertThat(secret).isDirectoryNotContaining("glob:**/upload-*");
        }
    }

    @Test
    void an_error_in_the_200_reply_to_complete_multipart_upload_retries_only_that_request() throws IOException {
        AtomicBoolean hasFailed = new AtomicBoolean();
        try (MockService s3 = new MockService(request ->
                isCompletion(request) && !hasFailed.getAndSet(true) ? error(200, "InternalError") : accept(request))) {
            store(s3.endpoint()).write("a.rdb", new ByteArrayInputStream(TWO_PARTS), TWO_PARTS.length);

            assertThat(s3.requests())
                    .map(MockService.Request::method)
                    .containsExactly("POST", "PUT", "PUT", "POST", "POST");
        }
    }

    @ParameterizedTest
    @CsvSource({"400, RequestTimeout", "408, Other", "429, Other", "500, InternalError", "502, Other", "503, SlowDown"})
    void a_transient_error_is_retried_with_the_same_body(int status, String code) throws IOException {
        AtomicBoolean hasFailed = new AtomicBoolean();
        try (MockService s3 =
                new MockService(request -> hasFailed.getAndSet(true) ? accept(request) : error(status, code))) {
            store(s3.endpoint()).write("a.rdb", new ByteArrayInputStream(new byte[] {'a', 'b'}), 2);

            assertThat(s3.requests()).map(MockService.Request::body).containsExactly("ab", "ab");
        }
    }

    @ParameterizedTest
    @CsvSource({"403, AccessDenied, 1", "503, SlowDown, " + RequestLimits.MAX_ATTEMPTS})
    void a_permanent_error_is_reported_by_its_code_and_message_only(int status, String code, int attempts)
            throws IOException {
        try (MockService s3 = new MockService(_ -> error(status, code))) {
            assertThatThrownBy(() -> store(s3.endpoint()).read("a.rdb"))
                    .hasMessage("s3://backups/a.rdb: the server says " + status + " " + code + " No.");

            assertThat(s3.requests()).hasSize(attempts);
        }
    }

    @Test
    void a_download_resumes_where_it_broke_for_as_long_as_it_makes_progress() throws IOException {
        String content = "more bytes than attempts";
        try (MockService s3 = new MockService(request -> {
            String range = request.headers().getFirst("Range");
            int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
            return new MockService.Response(
                    range == null ? 200 : 206,
                    content.substring(from, from + 1),
                    content.length() - from - 1,
                    Map.of());
        })) {
            assertThat(store(s3.endpoint()).read("a.rdb").orElseThrow()).hasContent(content);

            assertThat(s3.requests().getLast().headers().get("If-Match")).containsExactly("\"tag\"");
        }
    }

    @ParameterizedTest
    @CsvSource({"206, the download broke after 2 bytes", "200, the server ignored the range"})
    void a_download_that_cannot_resume_names_the_store(int status, String reason) throws IOException {
        try (MockService s3 = new MockService(request -> request.headers().containsKey("Range")
                        ? new MockService.Response(status, "", 3, Map.of())
                        : new MockService.Response(200, "ab", 3, Map.of()));
                InputStream object = store(s3.endpoint()).read("a.rdb").orElseThrow()) {
            assertThatThrownBy(object::readAllBytes).hasMessageStartingWith("s3://backups/a.rdb: " + reason);
        }
    }

    @Test
    void an_upload_that_is_gone_at_its_completion_succeeds_only_if_it_made_the_object() throws IOException {
        String header = "x-amz-meta-rrs-upload";
        Map<String, String> stored = new ConcurrentHashMap<>();
        try (MockService s3 = new MockService(request -> {
            stored.computeIfAbsent(header, request.headers()::getFirst);
            if (request.method().equals("HEAD")) {
                return new MockService.Response(200, "", 0, stored);
            }
            return isCompletion(request) ? error(404, "NoSuchUpload") : accept(request);
        })) {
            Store store = store(s3.endpoint());
            store.write("a.rdb", new ByteArrayInputStream(TWO_PARTS), TWO_PARTS.length);

            assertThatThrownBy(() -> store.write("a.rdb", new ByteArrayInputStream(TWO_PARTS), TWO_PARTS.length))
                    .hasMessageContaining("404 NoSuchUpload");
        }
    }

    @Test
    void all_files_of_a_backup_are_deleted_before_a_refusal_to_list_uploads_is_reported() throws IOException {
        try (MockService s3 = new MockService(request -> {
            if (!request.method().equals("GET") || request.uri().getPath().endsWith(".0.rdb.sha256")) {
                return accept(request);
            }
            return request.uri().getQuery() == null ? error(404, "NoSuchKey") : error(403, "AccessDenied");
        })) {
            assertThatThrownBy(() -> new BackupFiles(store(s3.endpoint())).remove(List.of("a.manifest", "b.rdb")))
                    .hasMessageContainingAll("unfinished uploads", "403 AccessDenied");

            assertThat(s3.requests())
                    .filteredOn(request -> request.method().equals("DELETE"))
                    .map(request -> BackupFiles.fileName(request.uri().getPath()))
                    .containsSubsequence("a.manifest.sha256", "a.manifest", "a.0.rdb.sha256", "a.0.rdb", "b.rdb");
        }
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_part_that_the_server_does_not_read_times_out() throws IOException {
        try (ServerSocket stalled = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Store store = store(URI.create("http://127.0.0.1:" + stalled.getLocalPort()), Duration.ofMillis(200));

            assertThatThrownBy(() -> store.write("a.rdb", new ByteArrayInputStream(TWO_PARTS), UploadPart.HEAP_BYTES))
                    .hasMessageEndingWith("did not accept and answer a request in time");
        }
    }

    @ParameterizedTest
    @CsvSource({"http://a..localhost", "http://127.0.0.1:99999"})
    void an_invalid_endpoint_is_reported_by_its_field(URI endpoint) {
        assertThatThrownBy(() -> store(endpoint))
                .isInstanceOf(IOException.class)
                .hasMessage("s3.endpoint: expected a URL with a valid host name and port, got " + endpoint);
    }

    @ParameterizedTest
    @CsvSource({
        "us-east-1, https://s3.us-east-1.amazonaws.com",
        "eu-central-1, https://s3.eu-central-1.amazonaws.com",
        "cn-north-1, https://s3.cn-north-1.amazonaws.com.cn"
    })
    void the_default_endpoint_is_regional(String region, String endpoint) {
        assertThat(AwsClients.amazonEndpoint(region)).hasToString(endpoint);
    }
}
