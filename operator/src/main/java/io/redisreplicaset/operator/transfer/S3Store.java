package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// A store in a bucket. One part of a file is kept at a time, so the SDK can send it again. Each body has a
/// Content-MD5, which the server verifies and Object Lock requires. Its listings have the bucket's order, so it needs a
/// [SortedStore].
record S3Store(S3Client client, S3Settings settings, RequestLimits limits) implements Store {
    /// Amazon allows 10,000 parts per upload, but Scaleway only this many.
    static final int MAX_PARTS = 1_000;

    private static final String CONTENT_TYPE = "application/octet-stream";
    private static final int MIB = 1024 * 1024;

    /// The key of the user metadata that identifies the multipart upload which made an object.
    private static final String UPLOAD_MARK = "rrs-upload";

    private static final Logger LOG = LoggerFactory.getLogger(S3Store.class);

    static Store open(S3Settings settings) throws IOException {
        return new SortedStore(open(new AwsClients(settings, RequestLimits.DEFAULT)));
    }

    static S3Store open(AwsClients clients) throws IOException {
        return new S3Store(clients.s3(S3Credentials.of(clients)), clients.settings(), clients.limits());
    }

    /// The size of all but the last part of a file. Some stores require them to be equal.
    static int partBytes(long fileBytes) {
        return Math.toIntExact(Math.max(UploadPart.HEAP_BYTES, Math.ceilDiv(fileBytes, (long) MAX_PARTS * MIB) * MIB));
    }

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        if (bytes > UploadPart.HEAP_BYTES) {
            writeParts(path, content, bytes);
            return;
        }
        UploadPart whole = UploadPart.OnHeap.read(content, new UploadPart.Range(0, bytes, bytes));
        call(
                path,
                () -> client.putObject(
                        put -> put.bucket(settings.bucket())
                                .key(path)
                                .contentMD5(md5(whole))
                                .serverSideEncryption(settings.encryption().algorithm())
                                .ssekmsKeyId(settings.encryption().kmsKeyId()),
                        body(whole)));
    }

    private void writeParts(String path, InputStream content, long bytes) throws IOException {
        String mark = UUID.randomUUID().toString();
        String upload = call(
                        path,
                        () -> client.createMultipartUpload(create -> create.bucket(settings.bucket())
                                .key(path)
                                .metadata(Map.of(UPLOAD_MARK, mark))
                                .contentType(CONTENT_TYPE)
                                .serverSideEncryption(settings.encryption().algorithm())
                                .ssekmsKeyId(settings.encryption().kmsKeyId())))
                .uploadId();
        try {
            List<CompletedPart> parts = new ArrayList<>();
            int partBytes = partBytes(bytes);
            for (long sent = 0; sent < bytes; sent += partBytes) {
                try (UploadPart part =
                        UploadPart.read(content, UploadPart.Range.of(sent, partBytes, bytes), settings.scratch())) {
                    parts.add(sendPart(path, upload, parts.size() + 1, part));
                }
            }
            call(
                    path,
                    () -> client.completeMultipartUpload(complete -> complete.bucket(settings.bucket())
                            .key(path)
                            .uploadId(upload)
                            .multipartUpload(all -> all.parts(parts))));
        } catch (IOException failed) {
            // A slow completion may succeed after its request timed out. The retry then finds no upload.
            if (hasStatus(failed.getCause(), HttpURLConnection.HTTP_NOT_FOUND) && hasMark(path, mark)) {
                return;
            }
            try {
                abort(path, upload);
            } catch (IOException too) {
                LOG.warn(
                        "cannot abort the multipart upload; its parts remain until the backup is retried "
                                + "or removed: {}",
                        too.getMessage());
            }
            throw failed;
        }
    }

    private boolean hasMark(String path, String mark) {
        try {
            return client.headObject(head -> head.bucket(settings.bucket()).key(path))
                    .sdkHttpResponse()
                    .headers()
                    .containsValue(List.of(mark));
        } catch (SdkException | UncheckedIOException _) {
            return false;
        }
    }

    private CompletedPart sendPart(String path, String upload, int number, UploadPart content) throws IOException {
        String tag = call(
                        path,
                        () -> client.uploadPart(
                                part -> part.bucket(settings.bucket())
                                        .key(path)
                                        .uploadId(upload)
                                        .partNumber(number)
                                        .contentMD5(md5(content)),
                                body(content)))
                .eTag();
        if (tag == null) {
            throw new IOException(settings.locate(path) + ": part " + number + " got no ETag");
        }
        return CompletedPart.builder().partNumber(number).eTag(tag).build();
    }

    /// Unlike `RequestBody.fromBytes`, this makes no copy.
    private static RequestBody body(UploadPart part) {
        return RequestBody.fromContentProvider(part::open, part.bytes(), CONTENT_TYPE);
    }

    private static String md5(UploadPart part) {
        return Base64.getEncoder().encodeToString(part.md5());
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        try {
            return Optional.of(new Download(
                    settings.locate(path),
                    limits,
                    get(path, null, null),
                    (range, eTag) -> call(path, () -> get(path, range, eTag))));
        } catch (NoSuchKeyException _) {
            return Optional.empty();
        } catch (SdkException | UncheckedIOException failed) {
            throw failure(path, failed);
        }
    }

    private Download.Body get(String path, @Nullable String range, @Nullable String eTag) {
        ResponseInputStream<GetObjectResponse> object = client.getObject(
                get -> get.bucket(settings.bucket()).key(path).range(range).ifMatch(eTag));
        GetObjectResponse response = object.response();
        return new Download.Body(
                object,
                Objects.requireNonNullElse(response.contentLength(), -1L),
                response.sdkHttpResponse().statusCode() == HttpURLConnection.HTTP_PARTIAL,
                response.eTag(),
                object::abort);
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        listing(listable(prefix), null).visit(prefix, visitor);
    }

    @Override
    public List<String> subdirectories(String directory) throws IOException {
        return listing(directory, "/").subdirectories(directory);
    }

    /// Amazon's directory buckets accept only prefixes that end with a slash.
    private String listable(String prefix) {
        return settings.bucket().endsWith("--x-s3") ? Store.directoryOf(prefix) : prefix;
    }

    private PagedListing listing(String prefix, @Nullable String delimiter) {
        return new PagedListing(
                settings.locate(prefix),
                limits,
                token -> page(call(
                        prefix,
                        () -> client.listObjectsV2(list -> list.bucket(settings.bucket())
                                .prefix(prefix)
                                .delimiter(delimiter)
                                .continuationToken(token)))));
    }

    private static PagedListing.Page page(ListObjectsV2Response response) {
        List<PagedListing.Entry> entries = Stream.concat(
                        response.contents().stream().map(object -> new PagedListing.Entry(object.key(), object.size())),
                        response.commonPrefixes().stream().map(common -> new PagedListing.Entry(common.prefix(), 0)))
                .toList();
        return new PagedListing.Page(
                entries, Boolean.TRUE.equals(response.isTruncated()), response.nextContinuationToken());
    }

    @Override
    public void remove(String path) throws IOException {
        delete(
                path,
                () -> client.deleteObject(
                        delete -> delete.bucket(settings.bucket()).key(path)));
    }

    @Override
    public void abortUploads(String prefix, Predicate<String> isAbandoned) throws IOException {
        try {
            abortListedUploads(prefix, isAbandoned);
        } catch (IOException failed) {
            boolean isRefused = hasStatus(failed.getCause(), HttpURLConnection.HTTP_FORBIDDEN)
                    || hasStatus(failed.getCause(), HttpURLConnection.HTTP_NOT_IMPLEMENTED);
            throw isRefused ? new CleanupRefused(failed) : failed;
        }
    }

    /// Reads one page of up to 1,000 uploads, and leaves any others to the next call.
    private void abortListedUploads(String prefix, Predicate<String> isAbandoned) throws IOException {
        List<MultipartUpload> uploads = call(
                        prefix,
                        () -> client.listMultipartUploads(
                                list -> list.bucket(settings.bucket()).prefix(listable(prefix))))
                .uploads();
        for (MultipartUpload upload : uploads) {
            if (upload.key().startsWith(prefix) && isAbandoned.test(upload.key())) {
                abort(upload.key(), upload.uploadId());
            }
        }
    }

    private void abort(String path, String upload) throws IOException {
        delete(
                path,
                () -> client.abortMultipartUpload(
                        abort -> abort.bucket(settings.bucket()).key(path).uploadId(upload)));
    }

    private void delete(String path, Runnable request) throws IOException {
        try {
            request.run();
        } catch (SdkException | UncheckedIOException failed) {
            if (!hasStatus(failed, HttpURLConnection.HTTP_NOT_FOUND)) {
                throw failure(path, failed);
            }
        }
    }

    private static boolean hasStatus(@Nullable Throwable failure, int status) {
        return failure instanceof S3Exception refused && refused.statusCode() == status;
    }

    private <T> T call(String path, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException | UncheckedIOException failed) {
            throw failure(path, failed);
        }
    }

    private IOException failure(String path, RuntimeException failed) {
        return new IOException(settings.locate(path) + ": " + AwsFailure.reason(failed), failed);
    }
}
