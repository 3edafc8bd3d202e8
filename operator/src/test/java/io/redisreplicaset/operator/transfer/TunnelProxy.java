package io.redisreplicaset.operator.transfer;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/// An HTTP proxy on loopback that demands a login, and connects every tunnel to one local port.
@NullMarked
final class TunnelProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<String> tunnels = new CopyOnWriteArrayList<>();
    private final String authorization;
    private final int targetPort;

    /// @param login `user:password`
    TunnelProxy(String login, int targetPort) throws IOException {
        this.authorization = "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
        this.targetPort = targetPort;
        untilClosed(() -> {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                untilClosed(() -> serve(client));
            }
        });
    }

    URI endpoint() {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort());
    }

    /// The request line of each tunnel.
    List<String> tunnels() {
        return tunnels;
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            // The client sends nothing after the headers until it has a response, so buffering loses no bytes.
            List<String> head = new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            if (head.stream().noneMatch(line -> line.endsWith(authorization))) {
                respond(
                        client,
                        "407 Login\r\nProxy-Authenticate: Basic realm=\"test\"\r\nConnection: close\r\nContent-Length: 0");
                return;
            }
            tunnels.add(head.getFirst());
            try (Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
                respond(client, "200 OK");
                untilClosed(() -> target.getInputStream().transferTo(client.getOutputStream()));
                client.getInputStream().transferTo(target.getOutputStream());
            }
        }
    }

    private static void respond(Socket client, String head) throws IOException {
        client.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    }

    private interface SocketTask {
        void run() throws IOException;
    }

    private static void untilClosed(SocketTask task) {
        Thread.ofVirtual().start(() -> {
            try {
                task.run();
            } catch (IOException _) {
                // A closed socket ends the task.
            }
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
