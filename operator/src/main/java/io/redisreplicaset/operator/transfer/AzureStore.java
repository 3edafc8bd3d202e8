package io.redisreplicaset.operator.transfer;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.http.rest.PagedIterable;
import com.azure.core.http.rest.PagedResponse;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.options.BlockBlobStageBlockOptions;
import com.azure.storage.blob.specialized.BlockBlobClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A store in a container of Azure Blob Storage. A large file is staged in blocks, of which one is in memory at a time,
/// and appears when they are committed. Azure allows 50,000 blocks, and discards uncommitted ones after a week.
///
/// An account with a hierarchical namespace lists in another order, so this needs a [SortedStore].
record AzureStore(AzureClients clients) implements Store {
    private static final int FILES_PER_PAGE = 1_000;
    private static final String NO_BLOB = "BlobNotFound";

    /// The metadata of the empty blob that stands for a directory in a hierarchical namespace.
    private static final String IS_DIRECTORY = "hdi_isfolder";

    private static final HttpHeaderName VERSION = HttpHeaderName.fromString("x-ms-version");

    static Store open(AzureSettings settings) throws IOException {
        return new SortedStore(open(new AzureClients(settings, RequestLimits.DEFAULT, System.getenv())));
    }

    /// Fails at once if the Secret has no usable key.
    static AzureStore open(AzureClients clients) throws IOException {
        BlobContainerClient _ = clients.container();
        return new AzureStore(clients);
    }

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        if (bytes <= UploadPart.HEAP_BYTES) {
            try (AzureBlock whole = AzureBlock.read(content, 0, bytes)) {
                var upload = new BlockBlobSimpleUploadOptions(whole.body()).setContentMd5(whole.md5());
                call(path, container -> blob(container, path).uploadWithResponse(upload, null, Context.NONE));
            }
            return;
        }
        // Two writers of one blob share its staged blocks, so each has its own ids. All ids must have one length.
        UUID writer = UUID.randomUUID();
        List<String> ids = new ArrayList<>();
        for (long sent = 0; sent < bytes; sent += UploadPart.HEAP_BYTES) {
            String id = Base64.getEncoder()
                    .encodeToString(String.format(Locale.ROOT, "%s-%05d", writer, ids.size())
                            .getBytes(StandardCharsets.US_ASCII));
            try (AzureBlock block = AzureBlock.read(content, sent, bytes)) {
                var stage = new BlockBlobStageBlockOptions(id, block.body()).setContentMd5(block.md5());
                call(path, container -> blob(container, path).stageBlockWithResponse(stage, null, Context.NONE));
            }
            ids.add(id);
        }
        call(path, container -> blob(container, path).commitBlockList(ids, true));
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        HttpResponse response = get(path, null, null);
        if (NO_BLOB.equals(AzureFailure.code(response))) {
            response.close();
            return Optional.empty();
        }
        return Optional.of(new Download(
                locate(path),
                clients.limits(),
                body(path, response),
                (range, eTag) -> body(path, get(path, range, eTag))));
    }

    /// Uses the client's pipeline, with its credentials and retries, because its own stream buffers a blob in ranges
    /// and makes a request for each.
    private HttpResponse get(String path, @Nullable String range, @Nullable String eTag) throws IOException {
        return call(path, container -> {
            HttpRequest request = new HttpRequest(
                            HttpMethod.GET, blob(container, path).getBlobUrl())
                    .setHeader(VERSION, AzureClients.VERSION.getVersion())
                    // The signer would sign a missing length as "null".
                    .setHeader(HttpHeaderName.CONTENT_LENGTH, "0")
                    .setHeader(HttpHeaderName.RANGE, range)
                    .setHeader(HttpHeaderName.IF_MATCH, eTag);
            return container.getHttpPipeline().sendSync(request, Context.NONE);
        });
    }

    private Download.Body body(String path, HttpResponse response) throws IOException {
        boolean isRange = response.getStatusCode() == HttpURLConnection.HTTP_PARTIAL;
        if (!isRange && response.getStatusCode() != HttpURLConnection.HTTP_OK) {
            response.close();
            throw new IOException(locate(path) + ": " + AzureFailure.reason(response));
        }
        String length = response.getHeaderValue(HttpHeaderName.CONTENT_LENGTH);
        String eTag = response.getHeaderValue(HttpHeaderName.ETAG);
        InputStream content = response.getBodyAsBinaryData().toStream();
        // The pipeline has removed the ETag's quotes.
        return new Download.Body(
                content,
                length == null ? -1 : Long.parseLong(length),
                isRange,
                eTag == null ? null : '"' + eTag + '"',
                content);
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        listing(prefix, container -> container.listBlobs(options(prefix), null)).visit(prefix, visitor);
    }

    @Override
    public List<String> subdirectories(String directory) throws IOException {
        return listing(directory, container -> container.listBlobsByHierarchy("/", options(directory), null))
                .subdirectories(directory);
    }

    private static ListBlobsOptions options(String prefix) {
        return new ListBlobsOptions()
                .setPrefix(prefix)
                .setMaxResultsPerPage(FILES_PER_PAGE)
                .setDetails(new BlobListDetails().setRetrieveMetadata(true));
    }

    private PagedListing listing(String prefix, Function<BlobContainerClient, PagedIterable<BlobItem>> blobs) {
        return new PagedListing(
                locate(prefix),
                clients.limits(),
                token -> call(prefix, container -> {
                    PagedIterable<BlobItem> all = blobs.apply(container);
                    PagedResponse<BlobItem> page = (token == null ? all.iterableByPage() : all.iterableByPage(token))
                            .iterator()
                            .next();
                    String next = page.getContinuationToken();
                    return new PagedListing.Page(
                            page.getValue().stream().flatMap(AzureStore::entry).toList(),
                            next != null && !next.isEmpty(),
                            next);
                }));
    }

    private static Stream<PagedListing.Entry> entry(BlobItem blob) {
        if (blob.isPrefix()) {
            return Stream.of(new PagedListing.Entry(blob.getName(), 0));
        }
        return blob.getMetadata() != null && blob.getMetadata().containsKey(IS_DIRECTORY)
                ? Stream.empty()
                : Stream.of(new PagedListing.Entry(
                        blob.getName(), blob.getProperties().getContentLength()));
    }

    @Override
    public void remove(String path) throws IOException {
        call(path, container -> blob(container, path).deleteIfExists());
    }

    private static BlockBlobClient blob(BlobContainerClient container, String path) {
        return container.getBlobClient(path).getBlockBlobClient();
    }

    /// The SDK throws network errors as unchecked exceptions of many classes.
    private <T> T call(String path, Function<BlobContainerClient, T> request) throws IOException {
        BlobContainerClient container = clients.container();
        try {
            return request.apply(container);
        } catch (RuntimeException failed) {
            // Without the cause, whose message may repeat the request's signature.
            throw new IOException(locate(path) + ": " + AzureFailure.reason(failed));
        }
    }

    private String locate(String path) {
        return clients.containerUrl() + "/" + path;
    }
}
