package io.redisreplicaset.operator.shardcoordinator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/// A node of a cluster, on loopback. It is a Redis server unless it has [#setInfo].
final class FakeSourceNode implements AutoCloseable {
    static final String MASTER = "set_role:master\r\n";

    private static final String SETTING = "min-replicas-to-write";

    final List<String> yields = new CopyOnWriteArrayList<>();
    volatile String setInfo = "";
    volatile String fence = "0";
    volatile String slots = "0-16383";
    volatile List<FakeSourceNode> peers = List.of();

    private final ServerSocket server;

    FakeSourceNode() throws IOException {
        server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    void start() {
        Thread.ofVirtual().start(this::serve);
    }

    String host() {
        return server.getInetAddress().getHostAddress();
    }

    int port() {
        return server.getLocalPort();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                for (String header = in.readLine(); header != null; header = in.readLine()) {
                    List<String> words = new ArrayList<>();
                    for (int left = Integer.parseInt(header.substring(1)); left > 0; left--) {
                        String _ = in.readLine();
                        words.add(in.readLine());
                    }
                    client.getOutputStream()
                            .write(reply(String.join(" ", words)).getBytes(UTF_8));
                }
            } catch (IOException _) {
                // The client or the test has closed its socket.
            }
        }
    }

    private String reply(String command) {
        return switch (command) {
            case "CLUSTER NODES" ->
                bulk(line("myself,master")
                        + peers.stream().map(peer -> peer.line("master")).collect(Collectors.joining()));
            case "INFO replicaset" -> bulk(setInfo);
            case "INFO server" -> bulk("redis_version:7.2.0\r\n");
            case "CONFIG GET " + SETTING -> "*2\r\n" + bulk(SETTING) + bulk(fence);
            case "REPLICASET YIELD check" -> "-ERR wrong number of arguments\r\n";
            default -> change(command);
        };
    }

    private String line(String flags) {
        return "%040d %s:%d@1 %s - 0 0 1 connected %s"
                        .formatted(port(), host(), port(), flags, slots)
                        .strip() + "\n";
    }

    private String change(String command) {
        if (command.startsWith("CONFIG SET " + SETTING)) {
            fence = command.substring(command.lastIndexOf(' ') + 1);
        } else if (command.startsWith("REPLICASET YIELD")) {
            yields.add(command);
            setInfo = MASTER + "source_stage:yielded\r\n";
        }
        return "+OK\r\n";
    }

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
