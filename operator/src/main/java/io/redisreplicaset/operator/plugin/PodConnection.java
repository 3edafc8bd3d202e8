package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Secret;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.ClientAuth;
import io.redisreplicaset.operator.api.TlsSpec;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.tls.ClientTls;
import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// A binary-safe RESP2 connection to one data node, through a port-forward. It uses TLS if the set does. Not
/// thread-safe. An `IOException` names the data node, and leaves the connection closed.
final class PodConnection implements Closeable {
    private static final int BUFFER_BYTES = 32 * 1024;

    /// The slowest upload that is not a timeout: a data node replies only once it has the whole command.
    private static final int MIN_BYTES_PER_MILLI = 100;

    /// Authenticates a new connection.
    @FunctionalInterface
    interface Login {
        Login NONE = _ -> {};

        void perform(PodConnection connection) throws PluginException, IOException;

        static Login of(String user, String password) {
            return connection -> {
                if (connection.call("AUTH", user, password) instanceof PodReply.Failure(String error)) {
                    throw new PluginException(connection.pod + " refused the login as " + user + ": " + error);
                }
            };
        }

        /// Logs in as applications do, with the password from the set's Secret.
        static Login defaultUser(TargetSet.Single set) throws PluginException {
            AuthSpec.SecretRef reference = NodeSecret.reference(set.resource());
            return of("default", required(set, reference.name(), reference.key()));
        }
    }

    private final PortForwards forwards;
    private final String pod;
    private final Duration timeout;

    /// The TCP socket beneath TLS. Closing it cannot block, and wakes a blocked writer.
    private final Socket socket;

    private final InputStream in;
    private final OutputStream out;

    private PodConnection(PortForwards forwards, String pod, Duration timeout, Socket socket, Socket outermost)
            throws IOException {
        this.forwards = forwards;
        this.pod = pod;
        this.timeout = timeout;
        this.socket = socket;
        in = new BufferedInputStream(outermost.getInputStream(), BUFFER_BYTES);
        out = new BufferedOutputStream(outermost.getOutputStream(), BUFFER_BYTES);
    }

    /// @param set the replica set or shard that has the pod
    /// @param timeout the longest silence of the data node while a reply is due
    static PodConnection open(PortForwards forwards, TargetSet.Single set, String pod, Login login, Duration timeout)
            throws PluginException, IOException {
        Optional<SSLContext> tls = tls(set);
        int port = forwards.localPort(pod, NodePorts.REDIS);
        Socket socket = new Socket(PortForwards.LOOPBACK, port);
        try {
            socket.setTcpNoDelay(true);
            Socket outermost = tls.isEmpty()
                    ? socket
                    : tls.get().getSocketFactory().createSocket(socket, pod, port, /* autoClose= */ true);
            PodConnection connection = new PodConnection(forwards, pod, timeout, socket, outermost);
            login.perform(connection);
            return connection;
        } catch (PluginException | IOException | RuntimeException failed) {
            socket.close();
            throw failed;
        }
    }

    /// Verifies the CA but no name, because the API server has chosen the pod. If the set requires a client
    /// certificate, presents that of its data nodes.
    private static Optional<SSLContext> tls(TargetSet.Single set) throws PluginException {
        String connection = Names.connectionSecret(set.name());
        Optional<String> authorities = entry(set, connection, TlsSecret.AUTHORITIES);
        if (authorities.isEmpty()) {
            return Optional.empty();
        }
        TlsSpec spec = set.resource().getSpec().tls();
        boolean needsCertificate = spec != null && spec.clientAuth() == ClientAuth.REQUIRED;
        String nodes = Names.nodesTlsSecret(set.name());
        try {
            return Optional.of(ClientTls.fromPem(
                    connection,
                    authorities.get(),
                    nodes,
                    needsCertificate ? required(set, nodes, TlsSecret.CERTIFICATE) : "",
                    needsCertificate ? required(set, nodes, TlsSecret.KEY) : ""));
        } catch (InvalidTlsSecretException invalid) {
            throw new PluginException(PluginException.messageOf(invalid));
        }
    }

    private static String required(TargetSet set, String secret, String key) throws PluginException {
        return entry(set, secret, key)
                .orElseThrow(() -> new PluginException("there is no Secret " + secret + " with the key " + key));
    }

    private static Optional<String> entry(TargetSet set, String secret, String key) {
        return set.named().sibling(secret).find(Secret.class).flatMap(found -> NodeSecret.password(found, key));
    }

    String pod() {
        return pod;
    }

    /// Encodes the words of a command as UTF-8.
    static List<byte[]> command(String... words) {
        return Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    PodReply call(String... words) throws IOException {
        return call(command(words));
    }

    PodReply call(List<byte[]> command) throws IOException {
        return pipeline(List.of(command)).getFirst();
    }

    /// Sends all commands at once, and returns one reply for each. Another thread writes, so that neither side waits
    /// for the other to drain its socket, and the timeout also covers a data node that reads nothing.
    List<PodReply> pipeline(List<List<byte[]>> commands) throws IOException {
        long bytes = commands.stream()
                .flatMap(List::stream)
                .mapToLong(word -> word.length)
                .sum();
        long millis = timeout.toMillis() + bytes / MIN_BYTES_PER_MILLI;
        try {
            socket.setSoTimeout(Math.clamp(millis, 1, Integer.MAX_VALUE));
            Thread writer = Thread.startVirtualThread(() -> write(commands));
            List<PodReply> replies = new ArrayList<>(commands.size());
            while (replies.size() < commands.size()) {
                replies.add(PodReply.read(in));
            }
            writer.join();
            return replies;
        } catch (SocketTimeoutException _) {
            throw failure("no reply within " + millis + " ms");
        } catch (IOException broken) {
            throw failure(PluginException.messageOf(broken));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure("interrupted");
        }
    }

    private void write(List<List<byte[]>> commands) {
        try {
            for (List<byte[]> command : commands) {
                writeLine("*" + command.size());
                for (byte[] word : command) {
                    writeLine("$" + word.length);
                    out.write(word);
                    writeLine("");
                }
            }
            out.flush();
        } catch (IOException _) {
            // The reader reports the broken connection, after any error that the data node sent first.
        }
    }

    private void writeLine(String line) throws IOException {
        out.write((line + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    /// Has no cause, because the user is shown only the root cause of an exception.
    private IOException failure(String reason) throws IOException {
        close();
        return new IOException(forwards.failure().orElse("the connection to " + pod + " failed: " + reason));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
