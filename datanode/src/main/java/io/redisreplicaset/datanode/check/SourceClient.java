package io.redisreplicaset.datanode.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.replica.Handshake;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.replication.replica.LineReader;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.tls.SourceTls;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;

/// A blocking connection to the server that is checked. It sends only commands that an import needs too.
final class SourceClient implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int MAX_REPLY_BYTES = 1 << 20;
    private static final int CHUNK_BYTES = 4096;
    private static final Pattern BULK_HEADER = Pattern.compile("\\$\\d{1,7}");

    /// An error reply, after which the connection is still usable.
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    private final Socket socket;
    private final InputStream in;
    private final LineReader lines = new LineReader();

    private SourceClient(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /// Connects and logs in.
    static SourceClient open(SourceAccess source) throws IOException {
        Optional<SourceTls> tls = source.tls()
                .map(pem -> new SourceTls(pem.serverName(), pem.authorities(), pem.certificate(), pem.key()));
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(source.host(), source.port()), CONNECT_TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            SourceClient client = new SourceClient(tls.isPresent() ? tls.get().secure(plain) : plain);
            Optional<List<String>> login = source.login();
            if (login.isPresent()) {
                client.require(login.get());
            }
            return client;
        } catch (IOException failed) {
            plain.close();
            throw new IOException("cannot connect to " + source + ": " + PlainReason.of(failed), failed);
        }
    }

    /// Connects by the first route that works. An address is tried with another name only after a TLS failure.
    static SourceClient openAny(List<SourceAccess> routes) throws IOException {
        Set<String> failedHosts = new HashSet<>();
        Set<String> reasons = new LinkedHashSet<>();
        for (SourceAccess route : routes) {
            if (failedHosts.contains(route.host())) {
                continue;
            }
            try {
                return open(route);
            } catch (IOException failed) {
                reasons.add(PlainReason.of(failed));
                if (!(failed.getCause() instanceof SSLHandshakeException)) {
                    failedHosts.add(route.host());
                }
            }
        }
        throw new IOException(routes.isEmpty() ? "the cluster has no address for it" : String.join("; ", reasons));
    }

    boolean isCluster() throws IOException {
        return text(List.of("INFO", "cluster")).contains("cluster_enabled:1");
    }

    List<ClusterNode> clusterNodes() throws IOException {
        return text(List.of("CLUSTER", "NODES")).lines().map(ClusterNode::parse).toList();
    }

    String commandStats() throws IOException {
        return text(List.of("INFO", "commandstats"));
    }

    private String text(List<String> command) throws IOException {
        String header = require(command);
        if (!BULK_HEADER.matcher(header).matches()) {
            throw new IOException("expected the reply to " + command.getFirst() + ", got '" + header + "'");
        }
        return new String(in.readNBytes(Integer.parseInt(header.substring(1))), UTF_8);
    }

    /// Sends a command, and returns its reply, which may be an error.
    RespValue reply(List<String> command) throws IOException {
        ReplyParser parser = new ReplyParser(MAX_REPLY_BYTES);
        byte[] chunk = (call(command) + "\r\n").getBytes(UTF_8);
        parser.feed(chunk, 0, chunk.length);
        chunk = new byte[CHUNK_BYTES];
        RespValue reply = parser.next();
        while (reply == null) {
            int count = in.read(chunk);
            if (count < 0) {
                throw new EOFException("the server closed the connection");
            }
            parser.feed(chunk, 0, count);
            reply = parser.next();
        }
        return reply;
    }

    /// Requests a full sync, and returns the input at the first byte of its RDB.
    InputStream snapshot() throws IOException {
        // A server that refuses one of these options does not need it.
        call(List.of("REPLCONF", "capa", "eof", "capa", HandshakeParameters.FIELD_TTL_CAPABILITY));
        call(List.of("REPLCONF", "version", Handshake.VALKEY_RELEASE));
        call(List.of("REPLCONF", "rdb-only", "1"));
        require(List.of("PSYNC", "?", "-1"));
        String header = nextLine();
        if (SnapshotFraming.parse(header).isEmpty()) {
            throw new IOException("expected a snapshot, got '" + header + "'");
        }
        return in;
    }

    private String require(List<String> command) throws IOException {
        String reply = call(command);
        if (reply.startsWith("-")) {
            throw new RefusedException("the server refused " + command.getFirst() + ": " + reply.substring(1));
        }
        return reply;
    }

    /// Sends a command, and returns the first line of the reply.
    private String call(List<String> command) throws IOException {
        RespWriter request = new RespWriter();
        request.texts(command);
        socket.getOutputStream().write(request.buffer(), 0, request.length());
        return nextLine();
    }

    /// Skips empty lines, which a server sends while it prepares the snapshot.
    private String nextLine() throws IOException {
        byte[] next = new byte[1];
        while (in.read(next) > 0) {
            lines.take(next, 0, 1);
            String line = lines.line();
            if (line != null && !line.isEmpty()) {
                return line;
            }
        }
        throw new EOFException("the server closed the connection");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
