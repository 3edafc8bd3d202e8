package io.redisreplicaset.operator.node;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// A blocking connection to a data node. Not thread-safe, except for [#close], which wakes a blocked reader.
public final class NodeConnection implements AutoCloseable {
    /// An operation may take this many times its timeout in total. The timeout itself applies to each silence.
    private static final int TIMEOUTS_PER_OPERATION = 2;

    /// The total includes the operator's own work, such as a TLS handshake in a cold or throttled JVM.
    private static final Duration MIN_TOTAL = Duration.ofSeconds(5);

    private static final Duration MAX_TLS_RECORD_TIME = Duration.ofSeconds(10);

    /// The TCP socket beneath TLS. It is closed directly, because closing the TLS socket could block on a frozen node.
    private final Socket socket;

    private final OutputStream wire;

    private final RespReader reader;
    private final ReplyBudget.Account account;
    private final boolean usesTls;

    /// The credentials that this connection authenticated with, out of the candidate passwords; empty before
    /// authentication.
    private Optional<NodeLogin> proven = Optional.empty();

    private NodeConnection(Socket socket, Socket outermost, ReplyBudget budget) throws IOException {
        this.socket = socket;
        this.wire = outermost.getOutputStream();
        this.account = budget.open();
        this.reader = new RespReader(outermost.getInputStream(), account);
        this.usesTls = outermost instanceof SSLSocket;
    }

    /// Connects and authenticates as the operator. The password itself is never sent.
    ///
    /// @param password the internal password; empty to skip authentication
    /// @param timeout applies separately to connecting and to each of the two steps of the login
    /// @throws ProtocolException if either side fails to prove that it knows the password
    /// @throws IOException if the node is unreachable
    public static NodeConnection open(String host, int port, Optional<String> password, Duration timeout)
            throws IOException {
        return open(host, port, password.stream().toList(), timeout);
    }

    /// Connects and authenticates with whichever of the passwords the node knows, as needed during a rotation.
    public static NodeConnection open(String host, int port, List<String> passwords, Duration timeout)
            throws IOException {
        return open(host, port, Optional.empty(), passwords, timeout);
    }

    /// Connects and authenticates, over TLS if a context is given. Verifies the certificate chain but not the hostname:
    /// nodes are reached by pod IP, and the login authenticates them. The TLS handshake has a separate timeout.
    public static NodeConnection open(
            String host, int port, Optional<SSLContext> tls, List<String> passwords, Duration timeout)
            throws IOException {
        return open(host, port, tls, SetUser.OPERATOR, passwords, timeout);
    }

    /// Connects and authenticates as the given internal user.
    ///
    /// @param passwords that user's candidate passwords
    public static NodeConnection open(
            String host, int port, Optional<SSLContext> tls, SetUser user, List<String> passwords, Duration timeout)
            throws IOException {
        return connect(new Socket(), host, port, tls, user, passwords, timeout, ReplyBudget.UNLIMITED);
    }

    /// Connects and authenticates as the operator, for a process that serves several namespaces.
    public static NodeConnection open(
            String host,
            int port,
            Optional<SSLContext> tls,
            List<String> passwords,
            Duration timeout,
            ReplyBudget budget)
            throws IOException {
        return connect(new Socket(), host, port, tls, SetUser.OPERATOR, passwords, timeout, budget);
    }

    /// Connects and authenticates as the operator, for a caller that will spend its time in [#skipPushes].
    public static NodeConnection openForPushes(
            String host,
            int port,
            Optional<SSLContext> tls,
            List<String> passwords,
            Duration timeout,
            ReplyBudget budget)
            throws IOException {
        // A TLS socket can only be read by a blocking call, so it has no use for a channel.
        Socket socket = tls.isPresent() ? new Socket() : SocketChannel.open().socket();
        return connect(socket, host, port, tls, SetUser.OPERATOR, passwords, timeout, budget);
    }

    private static NodeConnection connect(
            Socket socket,
            String host,
            int port,
            Optional<SSLContext> tls,
            SetUser user,
            List<String> passwords,
            Duration timeout,
            ReplyBudget budget)
            throws IOException {
        try {
            socket.setTcpNoDelay(true);
            InetSocketAddress address = new InetSocketAddress(host, port);
            socket.connect(address, millis(timeout));
            Socket outermost = socket;
            if (tls.isPresent()) {
                outermost = shakeHands(socket, layer(tls.get(), socket, address.getHostString()), timeout);
            }
            NodeConnection connection = new NodeConnection(socket, outermost, budget);
            if (!passwords.isEmpty()) {
                connection.logInOrClose(NodeLogin.at(address, user, passwords.getFirst()), passwords, timeout);
            }
            return connection;
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    /// Connects to a server that is not a data node, without logging in. It cannot prove its identity otherwise,
    /// so its certificate must have `serverName`.
    public static NodeConnection openExternal(
            String host, int port, Optional<SSLContext> tls, String serverName, Duration timeout, ReplyBudget budget)
            throws IOException {
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress(host, port), millis(timeout));
            if (tls.isEmpty()) {
                return new NodeConnection(socket, socket, budget);
            }
            SSLSocket secured = layer(tls.get(), socket, serverName);
            SSLParameters parameters = secured.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secured.setSSLParameters(parameters);
            return new NodeConnection(socket, shakeHands(socket, secured, timeout), budget);
        } catch (IOException failed) {
            socket.close();
            throw failed;
        }
    }

    private static SSLSocket layer(SSLContext tls, Socket socket, String peer) throws IOException {
        return (SSLSocket) tls.getSocketFactory().createSocket(socket, peer, socket.getPort(), true);
    }

    private static Socket shakeHands(Socket socket, SSLSocket secured, Duration timeout) throws IOException {
        secured.setSoTimeout(millis(timeout));
        try {
            return SocketDeadline.within(total(timeout), socket, "TLS handshake", () -> {
                secured.startHandshake();
                return secured;
            });
        } catch (SocketTimeoutException silent) {
            throw new IOException("no TLS handshake within " + millis(timeout) + " ms", silent);
        }
    }

    /// Encrypts text for the node, to protect it in transit. The connection must be authenticated.
    public String seal(String text) {
        return proven.orElseThrow().seal(text);
    }

    private void logInOrClose(NodeLogin login, List<String> passwords, Duration timeout) throws IOException {
        try {
            logIn(login, passwords, timeout);
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    private void logIn(NodeLogin login, List<String> passwords, Duration timeout) throws IOException {
        RespReply answer = callInLogin(timeout, login.hello());
        if (answer instanceof RespReply.Failure(String error)) {
            throw new ProtocolException("not a data node of this set: it rejected the login with " + error);
        }
        String challenge = answer instanceof RespReply.Text(String text) ? text : "";
        proven = passwords.stream()
                .map(login::by)
                .filter(each -> each.proof(challenge).isPresent())
                .findFirst();
        Optional<List<String>> proof = proven.flatMap(each -> each.proof(challenge));
        if (proof.isEmpty()) {
            throw new ProtocolException(
                    "the peer failed to authenticate as a data node of this set: it has a different " + "password, or "
                            + login.address() + " is a translated address");
        }
        if (callInLogin(timeout, proof.get()) instanceof RespReply.Failure(String error)) {
            throw new ProtocolException("the node rejected the proof of the set's password: " + error);
        }
    }

    private RespReply callInLogin(Duration timeout, List<String> words) throws IOException {
        return call(timeout, words, "reply to the login");
    }

    /// Sends one command and reads its reply.
    ///
    /// @throws IOException on a timeout or disconnect; the caller must then close the connection
    public RespReply call(Duration timeout, List<String> words) throws IOException {
        return call(timeout, words, "reply");
    }

    private RespReply call(Duration timeout, List<String> words, String what) throws IOException {
        return SocketDeadline.within(total(timeout), socket, what, () -> {
            send(words);
            return read(timeout, what);
        });
    }

    public void send(List<String> words) throws IOException {
        sendAll(List.of(words));
    }

    /// Sends commands as one pipeline.
    public void sendAll(List<List<String>> commands) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream(128);
        for (List<String> words : commands) {
            encode(words, out);
        }
        wire.write(out.toByteArray());
    }

    private static void encode(List<String> words, ByteArrayOutputStream out) {
        out.writeBytes(("*" + words.size() + "\r\n").getBytes(StandardCharsets.US_ASCII));
        for (String word : words) {
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            out.writeBytes(("$" + bytes.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
            out.writeBytes(bytes);
            out.writeBytes(new byte[] {'\r', '\n'});
        }
    }

    /// Reads the next push message. Returns empty if none starts in time, in which case the connection stays usable.
    ///
    /// @param firstByteTimeout the timeout for the first byte
    /// @param timeout the timeout for the rest
    public Optional<RespReply> poll(Duration firstByteTimeout, Duration timeout) throws IOException {
        return awaitInput(firstByteTimeout)
                ? Optional.of(SocketDeadline.within(total(timeout), socket, "reply", () -> read(timeout, "reply")))
                : Optional.empty();
    }

    /// Passes pushes to the filter until it declines one, which [#poll] then returns, or until a timeout expires.
    /// After [#close], it may block until that timeout.
    ///
    /// @param firstTimeout how long to wait for the first push
    /// @param silence how long to wait for each later one
    public void skipPushes(PushFilter filter, Duration firstTimeout, Duration silence) throws IOException {
        SocketChannel channel = socket.getChannel();
        if (channel != null && !reader.hasBufferedInput()) {
            SharedSelector.get()
                    .readWhile(channel, () -> reader.fillFrom(channel) && reader.skip(filter), firstTimeout, silence);
            return;
        }
        Duration timeout = firstTimeout;
        while (awaitInput(timeout) && reader.skip(filter)) {
            timeout = silence;
        }
    }

    /// With TLS, the first byte arrives only with the whole record, which takes any number of socket reads.
    private boolean awaitInput(Duration timeout) throws IOException {
        return usesTls
                ? SocketDeadline.within(
                        timeout.plus(MAX_TLS_RECORD_TIME), socket, "TLS record", () -> awaitByte(timeout))
                : awaitByte(timeout);
    }

    private boolean awaitByte(Duration timeout) throws IOException {
        socket.setSoTimeout(millis(timeout));
        try {
            reader.awaitReply();
            return true;
        } catch (SocketTimeoutException silent) {
            return false;
        }
    }

    /// A streamed payload that is too large to buffer as a reply.
    ///
    /// @param content valid while the connection is open
    public record Payload(long bytes, InputStream content) {}

    /// Starts reading the RDB payload of a `SYNC` reply.
    ///
    /// @param silence the timeout of each socket read, including reads of the content
    public Payload payload(Duration silence) throws IOException {
        socket.setSoTimeout(millis(silence));
        return new Payload(reader.payloadLength(), reader.remainder());
    }

    /// Reads the reply to `PSYNC`, before which a data node sends newlines while it waits for a snapshot.
    public RespReply replyAfterKeepalives(Duration silence) throws IOException {
        socket.setSoTimeout(millis(silence));
        reader.skipKeepalives();
        return reader.read();
    }

    /// Returns the replication stream that follows `+CONTINUE`. No reply can be read afterwards.
    ///
    /// @param silence the timeout of each socket read
    public InputStream stream(Duration silence) throws IOException {
        socket.setSoTimeout(millis(silence));
        return reader.remainder();
    }

    /// Reads the next reply.
    ///
    /// @param timeout applies to each socket read; a node sends a reply all at once
    /// @param what names the reply in the message of a timeout
    private RespReply read(Duration timeout, String what) throws IOException {
        socket.setSoTimeout(millis(timeout));
        try {
            return reader.read();
        } catch (SocketTimeoutException silent) {
            throw new IOException("no " + what + " within " + millis(timeout) + " ms", silent);
        }
    }

    private static Duration total(Duration timeout) {
        return Duration.ofMillis(Math.max((long) millis(timeout) * TIMEOUTS_PER_OPERATION, MIN_TOTAL.toMillis()));
    }

    /// Converts to a socket timeout of at least 1 ms, because 0 would mean no timeout.
    private static int millis(Duration timeout) {
        return Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    }

    @Override
    public void close() {
        account.close();
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // Ignore: the socket is closed anyway.
        }
    }
}
