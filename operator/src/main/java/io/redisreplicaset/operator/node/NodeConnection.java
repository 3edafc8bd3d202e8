package io.redisreplicaset.operator.node;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/// One connection to a data node. One thread at a time; only [#close] may come from another one, and wakes a reader.
public final class NodeConnection implements AutoCloseable {
    /// A status fits. An operator holds two connections to each of hundreds of nodes.
    private static final int READ_BYTES = 2048;

    /// The one below TLS. Closing that of TLS could wait for a frozen node.
    private final Socket socket;

    private final OutputStream wire;
    private final PushbackInputStream in;
    private final RespReader reader;

    /// The login by the password that the node has proved.
    private Optional<NodeLogin> proven = Optional.empty();

    private NodeConnection(Socket socket, Socket outermost) throws IOException {
        this.socket = socket;
        this.wire = outermost.getOutputStream();
        this.in = new PushbackInputStream(new BufferedInputStream(outermost.getInputStream(), READ_BYTES));
        this.reader = new RespReader(in);
    }

    /// Connects, and logs in as one who may steer the node. The password itself is not sent.
    ///
    /// @param password of the set; empty to log in as nobody
    /// @param timeout for all of it
    /// @throws ProtocolException the other side does not know the password, or does not believe that the operator
    /// does
    /// @throws IOException the node cannot be reached
    public static NodeConnection open(String host, int port, Optional<String> password, Duration timeout)
            throws IOException {
        return open(host, port, password.stream().toList(), timeout);
    }

    /// The same where the node may prove any of several passwords, as during a rotation.
    public static NodeConnection open(String host, int port, List<String> passwords, Duration timeout)
            throws IOException {
        return open(host, port, Optional.empty(), passwords, timeout);
    }

    /// The same over TLS, where a context is given. The node's chain is verified and its name is not: a node is reached
    /// by its pod's address, and the login proves who it is. The handshake has a timeout of its own.
    public static NodeConnection open(
            String host, int port, Optional<SSLContext> tls, List<String> passwords, Duration timeout)
            throws IOException {
        return open(host, port, tls, SetUser.OPERATOR, passwords, timeout);
    }

    /// The same as any user of the set.
    ///
    /// @param passwords of that user
    public static NodeConnection open(
            String host, int port, Optional<SSLContext> tls, SetUser user, List<String> passwords, Duration timeout)
            throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            InetSocketAddress address = new InetSocketAddress(host, port);
            socket.connect(address, millis(timeout));
            Socket outermost = socket;
            if (tls.isPresent()) {
                long begin = System.nanoTime();
                outermost = shakeHands(tls.get(), socket, address, timeout);
                deadline += System.nanoTime() - begin;
            }
            NodeConnection connection = new NodeConnection(socket, outermost);
            if (!passwords.isEmpty()) {
                connection.logIn(NodeLogin.at(address, user, passwords.getFirst()), passwords, deadline, timeout);
            }
            return connection;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private static Socket shakeHands(SSLContext tls, Socket socket, InetSocketAddress address, Duration timeout)
            throws IOException {
        socket.setSoTimeout(millis(timeout));
        SSLSocket secured = (SSLSocket)
                tls.getSocketFactory().createSocket(socket, address.getHostString(), address.getPort(), true);
        try {
            secured.startHandshake();
        } catch (SocketTimeoutException silent) {
            throw new IOException("no TLS handshake within " + millis(timeout) + " ms", silent);
        }
        return secured;
    }

    /// The text in a form that the node can read, and nobody on the way. The connection must be logged in.
    public String seal(String text) {
        return proven.orElseThrow().seal(text);
    }

    private void logIn(NodeLogin login, List<String> passwords, long deadline, Duration timeout) throws IOException {
        send(login.hello());
        RespReply answer = read(left(deadline), timeout);
        if (answer instanceof RespReply.Failure(String error)) {
            throw new ProtocolException("no node of this set: it refuses the login with " + error);
        }
        String said = answer instanceof RespReply.Text(String text) ? text : "";
        proven = passwords.stream()
                .map(login::by)
                .filter(each -> each.proof(said).isPresent())
                .findFirst();
        Optional<List<String>> proof = proven.flatMap(each -> each.proof(said));
        if (proof.isEmpty()) {
            throw new ProtocolException("it does not prove that it is a node of this set: it has another password, or "
                    + login.address() + " is a translated address");
        }
        send(proof.get());
        if (read(left(deadline), timeout) instanceof RespReply.Failure(String error)) {
            throw new ProtocolException("the node does not take the proof of the set's password: " + error);
        }
    }

    private static Duration left(long deadline) {
        return Duration.ofNanos(Math.max(1, deadline - System.nanoTime()));
    }

    /// Sends one command and reads its reply.
    ///
    /// @throws IOException there was no reply in time, or no connection: it must be closed then
    public RespReply call(Duration timeout, List<String> words) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        send(words);
        return read(left(deadline), timeout);
    }

    public void send(List<String> words) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream(128);
        out.writeBytes(("*" + words.size() + "\r\n").getBytes(StandardCharsets.US_ASCII));
        for (String word : words) {
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            out.writeBytes(("$" + bytes.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
            out.writeBytes(bytes);
            out.writeBytes(new byte[] {'\r', '\n'});
        }
        wire.write(out.toByteArray());
    }

    /// The next push, or empty where none begins to arrive in time: that breaks nothing, and it can be asked again.
    ///
    /// @param patience for the first byte
    /// @param timeout for the rest
    public Optional<RespReply> poll(Duration patience, Duration timeout) throws IOException {
        socket.setSoTimeout(millis(patience));
        int first;
        try {
            first = in.read();
        } catch (SocketTimeoutException silent) {
            return Optional.empty();
        }
        if (first < 0) {
            throw new EOFException("the node closed the connection");
        }
        in.unread(first);
        return Optional.of(read(timeout, timeout));
    }

    /// Bytes that are too many for a reply.
    ///
    /// @param content is good for as long as the connection is open
    public record Payload(long bytes, InputStream content) {}

    /// What answers `SYNC`.
    ///
    /// @param silence for each wait for bytes, those of the content too
    public Payload payload(Duration silence) throws IOException {
        socket.setSoTimeout(millis(silence));
        return new Payload(reader.payloadLength(), in);
    }

    /// The next reply.
    ///
    /// @param left for each wait for bytes; a node sends a reply whole
    /// @param timeout of which that is left
    private RespReply read(Duration left, Duration timeout) throws IOException {
        socket.setSoTimeout(millis(left));
        try {
            return reader.read();
        } catch (SocketTimeoutException silent) {
            throw new IOException("no reply within " + millis(timeout) + " ms", silent);
        }
    }

    /// 0 would mean for ever.
    private static int millis(Duration timeout) {
        return Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // It is closed either way.
        }
    }
}
