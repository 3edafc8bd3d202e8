package io.redisreplicaset.operator.transfer;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.MaxAttemptsExceededException;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import com.github.davidmoten.aws.lw.client.xml.builder.Xml;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A store in a bucket. One part is in memory at a time. Each request is signed with the SHA-256 of its body, which the
/// server checks.
record S3Store(Client client, String bucket) implements Store {
    /// S3 takes 10,000 parts, which makes 78 GiB; a node holds 48.
    static final int PART_BYTES = 8 * 1024 * 1024;

    private static final int MOST_REPLY_BYTES = 1024 * 1024;
    private static final Logger LOG = LoggerFactory.getLogger(S3Store.class);

    @Override
    public void write(String path, InputStream content, long bytes) throws IOException {
        if (bytes <= PART_BYTES) {
            send(path, withBody(request(HttpMethod.PUT, path), part(content, 0, bytes)));
            return;
        }
        Request begin = withBody(request(HttpMethod.POST, path).query("uploads"), new byte[0]);
        String upload = xml(path, send(path, begin)).content("UploadId");
        try {
            byte[] parts = sendParts(path, upload, content, bytes).getBytes(StandardCharsets.UTF_8);
            Response end = send(
                    path,
                    request(HttpMethod.POST, path)
                            .query("uploadId", upload)
                            .header("Content-Type", "application/xml")
                            .requestBody(parts));
            // S3 says 200 before it has joined the parts, and tells of a failure in the body.
            if (xml(path, end).name().equals("Error")) {
                throw refusal(path, end.statusCode(), end.content());
            }
        } catch (IOException failed) {
            try {
                abort(path, upload);
            } catch (IOException too) {
                LOG.warn("the parts stay until the backup's next attempt, or its removal: {}", too.getMessage());
            }
            throw failed;
        }
    }

    /// @return the list that completes the upload
    private String sendParts(String path, String upload, InputStream content, long bytes) throws IOException {
        Xml list = Xml.create("CompleteMultipartUpload").attribute("xmlns", "http://s3.amazonaws.com/doc/2006-03-01/");
        for (long sent = 0; sent < bytes; sent += PART_BYTES) {
            String number = String.valueOf(sent / PART_BYTES + 1);
            Request put =
                    request(HttpMethod.PUT, path).query("partNumber", number).query("uploadId", upload);
            String tag = send(path, withBody(put, part(content, sent, bytes)))
                    .firstHeader("ETag")
                    .orElseThrow(() -> new IOException(locate(path) + ": part " + number + " got no ETag"));
            Xml part = list.element("Part");
            part.element("PartNumber").content(number);
            part.element("ETag").content(tag);
        }
        return list.toString();
    }

    private static byte[] part(InputStream content, long from, long bytes) throws IOException {
        byte[] part = new byte[(int) Math.min(PART_BYTES, bytes - from)];
        int read = content.readNBytes(part, 0, part.length);
        if (read < part.length) {
            throw new EOFException("the snapshot broke off after " + (from + read) + " of " + bytes + " bytes");
        }
        return part;
    }

    /// A bucket with Object Lock takes no body without its MD5.
    private static Request withBody(Request request, byte[] body) {
        String md5 = Base64.getEncoder().encodeToString(Archive.digest("MD5").digest(body));
        return request.header("Content-Type", "application/octet-stream")
                .header("Content-MD5", md5)
                .requestBody(body);
    }

    @Override
    public Optional<InputStream> read(String path) throws IOException {
        ResponseInputStream in = call(path, request(HttpMethod.GET, path));
        if (in.statusCode() == HttpURLConnection.HTTP_OK) {
            return Optional.of(in);
        }
        try (in) {
            byte[] body = in.readNBytes(MOST_REPLY_BYTES);
            if (field(body, "Code").equals("NoSuchKey")) {
                return Optional.empty();
            }
            throw refusal(path, in.statusCode(), body);
        }
    }

    @Override
    public void remove(String path) throws IOException {
        delete(path, request(HttpMethod.DELETE, path));
        // In this order: the library signs a name without a value rightly only where it is the last.
        Request open = client.path(bucket).query("prefix", path).query("uploads");
        for (XmlElement upload : xml(path, send(path, open)).childrenWithName("Upload")) {
            if (upload.content("Key").equals(path)) {
                abort(path, upload.content("UploadId"));
            }
        }
    }

    private void abort(String path, String upload) throws IOException {
        delete(path, request(HttpMethod.DELETE, path).query("uploadId", upload));
    }

    private void delete(String path, Request request) throws IOException {
        Response response = response(path, request);
        if (!response.isOk() && response.statusCode() != HttpURLConnection.HTTP_NOT_FOUND) {
            throw refusal(path, response.statusCode(), response.content());
        }
    }

    private Request request(HttpMethod method, String path) {
        // The library would escape a slash within a segment, which not every server undoes.
        return client.path((bucket + "/" + path).split("/", -1)).method(method);
    }

    private Response send(String path, Request request) throws IOException {
        Response response = response(path, request);
        if (!response.isOk()) {
            throw refusal(path, response.statusCode(), response.content());
        }
        return response;
    }

    private Response response(String path, Request request) throws IOException {
        try (ResponseInputStream in = call(path, request)) {
            return new Response(in.headers(), in.readNBytes(MOST_REPLY_BYTES), in.statusCode());
        }
    }

    private ResponseInputStream call(String path, Request request) throws IOException {
        try {
            return request.responseInputStream();
        } catch (UncheckedIOException | MaxAttemptsExceededException failed) {
            Throwable reason = Objects.requireNonNullElse(failed.getCause(), failed);
            throw new IOException(locate(path) + ": " + PlainReason.of(reason), failed);
        }
    }

    private XmlElement xml(String path, Response response) throws IOException {
        try {
            return XmlElement.parse(response.contentUtf8());
        } catch (XmlParseException other) {
            throw new IOException(locate(path) + ": the server answers with something that is not S3's XML", other);
        }
    }

    /// Code and message alone: the rest of the body repeats the request, with its token.
    private IOException refusal(String path, int status, byte[] body) {
        String words = status + " " + field(body, "Code") + " " + field(body, "Message");
        return new IOException(locate(path) + ": the server says " + words.strip());
    }

    /// Empty where the body is no error of S3, such as a proxy's page.
    private static String field(byte[] body, String name) {
        try {
            return XmlElement.parse(new String(body, StandardCharsets.UTF_8)).childrenWithName(name).stream()
                    .map(XmlElement::content)
                    .findFirst()
                    .orElse("");
        } catch (XmlParseException _) {
            return "";
        }
    }

    private String locate(String path) {
        return "s3://" + bucket + "/" + path;
    }
}
