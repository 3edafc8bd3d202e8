package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.tls.Credentials;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The port-forward endpoint of a kubelet, to which the API server proxies WebSocket connections. Each message starts
/// with a channel: 0 for data and 1 for errors. The first message of a channel is the port.
final class FakePortForwarder implements AutoCloseable {
    private static final Pattern REQUEST =
            Pattern.compile("(?is)GET /portForward/[^/]+/([^?]+)\\?port=(\\d+) .*Sec-WebSocket-Key: (\\S+).*");

    /// The constants of RFC 6455.
    private static final String ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int FINAL_BINARY = 0x82;
    private static final int FINAL_CLOSE = 0x88;
    private static final int MAX_SHORT_LENGTH = 125;

    private final KubernetesClient client;
    private final String namespace;
    private final ServerSocket listener;

    /// Registers a Kubernetes node with the namespace's name, and binds the existing pods to it.
    FakePortForwarder(KubernetesClient client, String namespace) throws IOException {
        this.client = client;
        this.namespace = namespace;
        listener = Credentials.throwaway(Instant.now(), Duration.ofDays(1), new SecureRandom())
                .context()
                .getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata: {name: %s}
                status:
                  conditions: [{type: Ready, status: "True"}]
                  addresses: [{type: InternalIP, address: 127.0.0.1}]
                  daemonEndpoints: {kubeletEndpoint: {Port: %d}}
                """.formatted(namespace, listener.getLocalPort())).create();
        for (Pod pod : client.pods().inNamespace(namespace).list().getItems()) {
            client.raw("/api/v1/namespaces/" + namespace + "/bindings", "POST", """
                    {"metadata": {"name": "%s"}, "target": {"name": "%s"}}
                    """.formatted(
                            pod.getMetadata().getName(), namespace));
        }
        Thread.startVirtualThread(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = listener.accept();
                Thread.startVirtualThread(() -> serve(caller));
            }
        } catch (IOException _) {
            // The test has closed the listener.
        }
    }

    private void serve(Socket caller) {
        try (caller) {
            DataInputStream in = new DataInputStream(caller.getInputStream());
            OutputStream out = caller.getOutputStream();
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            Matcher request = REQUEST.matcher(head);
            assertThat(request.matches()).as("%s", head).isTrue();
            int port = Integer.parseInt(request.group(2));
            upgrade(out, request.group(3), port);
            String address = client.pods()
                    .inNamespace(namespace)
                    .withName(request.group(1))
                    .require()
                    .getStatus()
                    .getPodIP();
            try (Socket pod = new Socket(address, port)) {
                Thread.startVirtualThread(() -> copyToPod(in, pod));
                byte[] buffer = new byte[MAX_SHORT_LENGTH - 1];
                InputStream replies = pod.getInputStream();
                for (int read = replies.read(buffer); read >= 0; read = replies.read(buffer)) {
                    send(out, 0, Arrays.copyOf(buffer, read));
                }
            } finally {
                out.write(new byte[] {(byte) FINAL_CLOSE, 0});
            }
        } catch (IOException _) {
            // One side has closed the connection.
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void upgrade(OutputStream out, String key, int port) throws IOException, NoSuchAlgorithmException {
        byte[] digest =
                MessageDigest.getInstance("SHA-1").digest((key + ACCEPT_SUFFIX).getBytes(StandardCharsets.UTF_8));
        out.write("""
                HTTP/1.1 101 Switching Protocols\r
                Upgrade: websocket\r
                Connection: Upgrade\r
                Sec-WebSocket-Protocol: v4.channel.k8s.io\r
                Sec-WebSocket-Accept: %s\r
                \r
                """.formatted(Base64.getEncoder().encodeToString(digest)).getBytes(StandardCharsets.UTF_8));
        for (int channel = 0; channel < 2; channel++) {
            send(out, channel, new byte[] {(byte) port, (byte) (port >> 8)});
        }
    }

    private static void send(OutputStream out, int channel, byte[] data) throws IOException {
        out.write(new byte[] {(byte) FINAL_BINARY, (byte) (data.length + 1), (byte) channel});
        out.write(data);
    }

    /// The plugin's messages are unfragmented, and shorter than 64 KiB. Its pings are empty, and need no pong.
    private static void copyToPod(DataInputStream in, Socket pod) {
        try (pod) {
            for (int type = in.readUnsignedByte(); type != FINAL_CLOSE; type = in.readUnsignedByte()) {
                int length = in.readUnsignedByte() & 0x7F;
                byte[] message = new byte[length > MAX_SHORT_LENGTH ? in.readUnsignedShort() : length];
                byte[] mask = in.readNBytes(4);
                for (int i = 0; i < message.length; i++) {
                    message[i] = (byte) (in.readByte() ^ mask[i % 4]);
                }
                if (type == FINAL_BINARY) {
                    pod.getOutputStream().write(message, 1, message.length - 1);
                }
            }
        } catch (IOException _) {
            // Closing the pod's socket ends the other direction too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        client.nodes().withName(namespace).delete();
    }
}
