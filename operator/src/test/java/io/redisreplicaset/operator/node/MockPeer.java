package io.redisreplicaset.operator.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A server on loopback that runs the same script for each connection.
public final class MockPeer implements AutoCloseable {
    public interface Script {
        void run(Socket connection) throws IOException, InterruptedException;
    }

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Queue<Socket> connections = new ConcurrentLinkedQueue<>();

    /// The script's connection stays open after it returns.
    public MockPeer(Script script) throws IOException {
        Thread.ofPlatform().daemon().start(() -> accept(script));
    }

    /// Sends `start`, and then `repeated` for as long as the connection lasts.
    public static MockPeer endless(String start, String repeated, Duration pause) throws IOException {
        return new MockPeer(connection -> {
            write(connection, start);
            while (true) {
                write(connection, repeated);
                Thread.sleep(pause);
            }
        });
    }

    public static void write(Socket connection, String text) throws IOException {
        connection.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public String host() {
        return server.getInetAddress().getHostAddress();
    }

    public int port() {
        return server.getLocalPort();
    }

    private void accept(Script script) {
        try {
            while (true) {
                Socket connection = server.accept();
                connections.add(connection);
                Thread.ofPlatform().daemon().start(() -> run(script, connection));
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    private static void run(Script script, Socket connection) {
        try {
            script.run(connection);
        } catch (IOException | InterruptedException _) {
            // The caller has disconnected.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket connection : connections) {
            connection.close();
        }
    }
}
