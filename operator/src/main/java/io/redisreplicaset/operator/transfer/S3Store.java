package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.text.Digests;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/// A store in a bucket. One part is in memory at a time, so the SDK can send it again. Each body has a Content-MD5,
/// which the server verifies and Object Lock requires. Its listings have the bucket's order, so it needs a
/// [SortedStore].
record S3Store(S3Client client, String bucket, S3Settings.Encryption encryption) implements Store {
    /// S3 allows 10,000 parts per upload, which gives 78 GiB; a data node holds at most 48 GiB.
    static final int PART_BYTES = 8 * 1024 * 1024;

    /// The key of the user metadata that identifies the multipart upload which made an object.
    private static final String UPLOAD_MARK = "rrs-upload";

    private static final Logger LOG = LoggerFactory.getLogger(S3Store.class);

    static Store open(S3Settings settings) throws IOException {
        return new SortedStore(open(new AwsClients(settings, AwsClients.Limits.DEFAULT)));
    }

    static S3Store open(AwsClients clients) throws IOException {
        S3Settings settings = clients.settings();
        return new S3Store(clients.s3(S3Credentials.of(clients)), settings.bucket(), settings.encryption());
    }

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        if (bytes <= PART_BYTES) {
            byte[] body = part(content, 0, bytes);
            call(
                    path,
                    () -> client.putObject(
                            put -> put.bucket(bucket)
                                    .key(path)
                                    .contentMD5(md5(body))
                                    .serverSideEncryption(encryption.algorithm())
                                    .ssekmsKeyId(encryption.kmsKeyId()),
                            RequestBody.fromBytes(body)));
            return;
        }
        String mark = UUID.randomUUID().toString();
        String upload = call(
                        path,
                        () -> client.createMultipartUpload(create -> create.bucket(bucket)
                                .key(path)
                                .metadata(Map.of(UPLOAD_MARK, mark))
                                .contentType("application/octet-stream")
                                .serverSideEncryption(encryption.algorithm())
                                .ssekmsKeyId(encryption.kmsKeyId())))
                .uploadId();
        try {
            List<CompletedPart> parts = new ArrayList<>();
            for (long sent = 0; sent < bytes; sent += PART_BYTES) {
                parts.add(sendPart(path, upload, parts.size() + 1, part(content, sent, bytes)));
            }
            call(
                    path,
                    () -> client.completeMultipartUpload(complete -> complete.bucket(bucket)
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
            return client.headObject(head -> head.bucket(bucket).key(path))
                    .metadata()
                    .containsValue(mark);
        } catch (SdkException | UncheckedIOException _) {
            return false;
        }
    }

    private CompletedPart sendPart(String path, String upload, int number, byte[] body) throws IOException {
        String tag = call(
                        path,
                        () -> client.uploadPart(
                                part -> part.bucket(bucket)
                                        .key(path)
                                        .uploadId(upload)
                                        .partNumber(number)
                                        .contentMD5(md5(body)),
                                RequestBody.fromBytes(body)))
                .eTag();
        if (tag == null) {
            throw new IOException(locate(path) + ": part " + number + " got no ETag");
        }
        return CompletedPart.builder().partNumber(number).eTag(tag).build();
    }

    private static byte[] part(InputStream content, long from, long bytes) throws IOException {
        byte[] part = new byte[(int) Math.min(PART_BYTES, bytes - from)];
        int read = content.readNBytes(part, 0, part.length);
        if (read < part.length) {
            throw new EOFException("the snapshot was truncated after " + (from + read) + " of " + bytes + " bytes");
        }
        return part;
    }

    private static String md5(byte[] body) {
        return Base64.getEncoder().encodeToString(Digests.create("MD5").digest(body));
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        try {
            ResponseInputStream<GetObjectResponse> object =
                    client.getObject(get -> get.bucket(bucket).key(path));
            return Optional.of(new S3Download(
                    locate(path),
                    object,
                    (range, eTag) -> call(
                            path,
                            () -> client.getObject(get ->
                                    get.bucket(bucket).key(path).range(range).ifMatch(eTag)))));
        } catch (NoSuchKeyException _) {
            return Optional.empty();
        } catch (SdkException | UncheckedIOException failed) {
            throw failure(path, failed);
        }
    }

    @Override
    public void list(String prefix, Visitor visitor) throws IOException {
        String directory = Store.directoryOf(prefix);
        ListObjectsV2Response page = null;
        do {
            page = nextPage(listable(prefix), null, page);
            for (S3Object object : page.contents()) {
                if (object.key().startsWith(prefix)
                        && !visitor.visit(object.key().substring(directory.length()), object.size())) {
                    return;
                }
            }
        } while (Boolean.TRUE.equals(page.isTruncated()));
    }

    @Override
    public List<String> subdirectories(String directory) throws IOException {
        List<String> names = new ArrayList<>();
        ListObjectsV2Response page = null;
        do {
            page = nextPage(directory, "/", page);
            page.commonPrefixes().stream()
                    .map(CommonPrefix::prefix)
                    .forEach(prefix -> names.add(prefix.substring(directory.length(), prefix.length() - 1)));
        } while (Boolean.TRUE.equals(page.isTruncated()));
        return names;
    }

    /// Amazon's directory buckets accept only prefixes that end with a slash.
    private String listable(String prefix) {
        return bucket.endsWith("--x-s3") ? Store.directoryOf(prefix) : prefix;
    }

    private ListObjectsV2Response nextPage(
            String directory, @Nullable String delimiter, @Nullable ListObjectsV2Response previous) throws IOException {
        return call(
                directory,
                () -> client.listObjectsV2(list -> list.bucket(bucket)
                        .prefix(directory)
                        .delimiter(delimiter)
                        .continuationToken(previous == null ? null : previous.nextContinuationToken())));
    }

    @Override
    public void remove(String path) throws IOException {
        delete(path, () -> client.deleteObject(delete -> delete.bucket(bucket).key(path)));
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
                                list -> list.bucket(bucket).prefix(listable(prefix))))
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
                        abort -> abort.bucket(bucket).key(path).uploadId(upload)));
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
        return new IOException(locate(path) + ": " + AwsFailure.reason(failed), failed);
    }

    private String locate(String path) {
        return "s3://" + bucket + "/" + path;
    }
}
