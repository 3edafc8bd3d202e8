package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Counts the requests of each object store, also against a server that misbehaves.
final class BilledRequestsTest {
    @TempDir
    private Path secret;

    private static MockService numbered(IntFunction<MockService.Response> responses) throws IOException {
        AtomicInteger requests = new AtomicInteger();
        return new MockService(_ -> responses.apply(requests.getAndIncrement()));
    }

    private List<String> list(MockedStores kind, MockService server) throws IOException {
        List<String> names = new ArrayList<>();
        kind.open(server.endpoint(), secret).list("a/", (name, _) -> names.add(name));
        return names;
    }

    @ParameterizedTest
    @EnumSource
    void a_listing_takes_one_request_per_page_and_goes_on_after_an_empty_one(MockedStores kind) throws IOException {
        try (MockService server =
                numbered(n -> kind.page(n == 1 ? List.of() : List.of("a/" + n), n == 2 ? "" : "token" + n))) {
            assertThat(list(kind, server)).containsExactly("0", "2");

            assertThat(server.requests()).hasSize(3);
            assertThat(server.requests().getLast().uri().getQuery()).contains("token1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_stopped_listing_requests_no_further_page(MockedStores kind) throws IOException {
        try (MockService server = numbered(n -> kind.page(List.of("a/" + n), "token" + n))) {
            kind.open(server.endpoint(), secret).list("a/", (_, _) -> false);

            assertThat(server.requests()).hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_listing_whose_tokens_go_in_a_circle_fails(MockedStores kind) throws IOException {
        try (MockService server = numbered(n -> kind.page(List.of("a/" + n), "token" + n % 3))) {
            assertThatThrownBy(() -> list(kind, server)).hasMessageEndingWith("the same continuation token twice");

            assertThat(server.requests()).hasSize(4);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_listing_that_restarts_with_new_tokens_fails(MockedStores kind) throws IOException {
        try (MockService server = numbered(n -> kind.page(List.of("a/0"), "token" + n))) {
            assertThatThrownBy(() -> kind.open(server.endpoint(), secret).subdirectories("a/"))
                    .hasMessageEndingWith("the same page twice");

            assertThat(server.requests()).hasSize(2);
        }
    }

    @Test
    void a_listing_of_endless_empty_pages_fails() {
        AtomicInteger requests = new AtomicInteger();
        PagedListing listing = new PagedListing(
                "a/",
                MockedStores.LIMITS,
                _ -> new PagedListing.Page(List.of(), true, "token" + requests.incrementAndGet()));

        assertThatThrownBy(() -> listing.subdirectories("a/")).hasMessageContaining("empty pages in a row");

        assertThat(requests).hasValue(PagedListing.MAX_EMPTY_PAGES);
    }

    @Test
    void a_truncated_page_without_a_token_fails_the_listing() throws IOException {
        try (MockService server = numbered(
                _ -> MockedStores.xml("<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"))) {
            assertThatThrownBy(() -> list(MockedStores.S3, server))
                    .hasMessageEndingWith("without a continuation token");

            assertThat(server.requests()).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"S3, 204", "AZURE, 202"})
    void a_removal_is_one_request(MockedStores kind, int status) throws IOException {
        try (MockService server = numbered(_ -> new MockService.Response(status, ""))) {
            kind.open(server.endpoint(), secret).remove("a/b");

            assertThat(server.requests()).map(MockService.Request::method).containsExactly("DELETE");
        }
    }

    @ParameterizedTest
    @CsvSource({"S3, 429", "S3, 503", "AZURE, 429", "AZURE, 503"})
    void a_throttled_upload_is_repeated_a_bounded_number_of_times(MockedStores kind, int status) throws IOException {
        try (MockService server = numbered(_ -> new MockService.Response(status, ""))) {
            Store store = kind.open(server.endpoint(), secret);

            assertThatThrownBy(() -> store.write("a/b", new ByteArrayInputStream(new byte[] {'x'}), 1))
                    .hasMessageContaining("a/b: the server says " + status);

            assertThat(server.requests())
                    .hasSize(RequestLimits.MAX_ATTEMPTS)
                    .allMatch(request ->
                            request.body().equals("x") && request.headers().containsKey("Content-MD5"));
        }
    }

    /// Sends one byte of a file per request.
    private static MockService breaking(String content) throws IOException {
        return new MockService(request -> {
            String range = request.headers().getFirst("Range");
            int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
            return new MockService.Response(
                    range == null ? 200 : 206,
                    content.substring(from, from + 1),
                    content.length() - from - 1,
                    Map.of());
        });
    }

    @ParameterizedTest
    @EnumSource
    void a_download_resumes_in_the_same_version_of_its_file(MockedStores kind) throws IOException {
        try (MockService server = breaking("abc")) {
            assertThat(kind.open(server.endpoint(), secret).read("a").orElseThrow())
                    .hasContent("abc");

            assertThat(server.requests().getLast().headers().get("If-Match")).containsExactly("\"tag\"");
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_download_that_keeps_breaking_fails_although_it_makes_progress(MockedStores kind) throws IOException {
        try (MockService server = breaking("x".repeat(1_000));
                InputStream content =
                        kind.open(server.endpoint(), secret).read("a").orElseThrow()) {
            assertThatThrownBy(content::readAllBytes).hasMessageContaining("the download broke after");

            assertThat(server.requests()).hasSizeLessThanOrEqualTo(Download.MAX_BREAKS + 1);
        }
    }
}
