package io.redisreplicaset.operator.local;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
final class LocalServiceProxyIT {
    private final List<AutoCloseable> open = new ArrayList<>();
    private int port;
    private LocalServiceProxy front;

    @BeforeEach
    void openFront() throws LocalRunException {
        port = FreePorts.findConsecutive(1);
        front = LocalServiceProxy.open(port, "--port", ofMinutes(1));
    }

    @AfterEach
    void closeAll() throws Exception {
        front.close();
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    @Test
    void a_client_connection_is_forwarded_to_the_backend() throws IOException {
        front.routeTo(List.of(echo("a")), List.of());

        assertThat(ask(connect(), "hello")).isEqualTo("a:hello");
    }

    @Test
    void routes_to_several_nodes_round_robin() throws IOException {
        front.routeTo(List.of(echo("a"), echo("b")), List.of());

        List<String> answers = new ArrayList<>();
        for (int connection = 0; connection < 4; connection++) {
            answers.add(ask(connect(), "x"));
        }
        assertThat(answers).containsExactlyInAnyOrder("a:x", "a:x", "b:x", "b:x");
    }

    @Test
    void a_connection_waits_until_there_is_a_backend() throws IOException {
        Socket client = connect();
        client.getOutputStream().write("early\n".getBytes(StandardCharsets.US_ASCII));

        front.routeTo(List.of(echo("a")), List.of());

        assertThat(line(client)).isEqualTo("a:early");
    }

    @Test
    void a_connection_is_closed_if_no_backend_appears_in_time() throws Exception {
        front.close();
        front = LocalServiceProxy.open(port, "--port", ofMillis(500));
        long began = System.nanoTime();
        Socket client = connect();

        assertThat(client.getInputStream().read()).isEqualTo(-1);

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(ofMillis(500));
    }

    @Test
    void a_connection_refused_by_the_only_backend_waits_for_a_new_backend() throws IOException {
        front.routeTo(List.of(FreePorts.findConsecutive(1)), List.of());
        Socket client = connect();
        client.getOutputStream().write("hello\n".getBytes(StandardCharsets.US_ASCII));
        await("the connection").atMost(ofSeconds(20)).until(() -> front.connections() == 1);

        front.routeTo(List.of(echo("b")), List.of());

        assertThat(line(client)).isEqualTo("b:hello");
    }

    @Test
    void a_backend_that_refuses_connections_is_skipped() throws IOException {
        int dead = FreePorts.findConsecutive(1);
        front.routeTo(List.of(dead, echo("b")), List.of());

        for (int connection = 0; connection < 6; connection++) {
            assertThat(ask(connect(), "x")).isEqualTo("b:x");
        }
    }

    @Test
    void removing_a_backend_closes_only_its_connections() throws IOException {
        int a = echo("a");
        int b = echo("b");
        front.routeTo(List.of(a), List.of());
        Socket toA = connect();
        assertThat(ask(toA, "x")).isEqualTo("a:x");
        front.routeTo(List.of(a, b), List.of());
        Socket toB = connect();
        while (!ask(toB, "x").equals("b:x")) {
            toB = connect();
        }

        front.routeTo(List.of(b), List.of());

        assertThat(toA.getInputStream().read()).isEqualTo(-1);
        assertThat(ask(toB, "y")).isEqualTo("b:y");
    }

    @Test
    void a_draining_backend_keeps_its_connections_and_gets_no_new_ones() throws IOException {
        int a = echo("a");
        int b = echo("b");
        front.routeTo(List.of(a), List.of());
        Socket carried = connect();
        assertThat(ask(carried, "x")).isEqualTo("a:x");

        front.routeTo(List.of(b), List.of(a));

        assertThat(ask(carried, "y")).isEqualTo("a:y");
        assertThat(ask(connect(), "z")).isEqualTo("b:z");
        front.routeTo(List.of(b), List.of());
        assertThat(carried.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void a_half_closed_client_still_gets_its_reply() throws IOException {
        front.routeTo(List.of(countingUntilTheEnd()), List.of());
        Socket client = connect();
        client.getOutputStream().write(new byte[200_000]);

        client.shutdownOutput();

        assertThat(line(client)).isEqualTo("200000");
    }

    @Test
    void a_close_by_the_backend_closes_the_client_connection() throws IOException {
        ServerSocket node = listen(client -> {});
        front.routeTo(List.of(node.getLocalPort()), List.of());

        assertThat(connect().getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void bytes_are_forwarded_unchanged() throws Exception {
        front.routeTo(List.of(mirror()), List.of());
        byte[] sent = new byte[3_000_000];
        new Random(7).nextBytes(sent);
        Socket client = connect();
        Thread writer = Thread.ofVirtual().start(() -> {
            try {
                client.getOutputStream().write(sent);
                client.shutdownOutput();
            } catch (IOException broken) {
                throw new IllegalStateException(broken);
            }
        });

        assertThat(client.getInputStream().readAllBytes()).isEqualTo(sent);
        assertThat(writer.join(ofSeconds(20))).isTrue();
    }

    @Test
    void a_thousand_concurrent_connections_are_served_without_a_leak() throws IOException {
        front.routeTo(List.of(echo("a")), List.of());
        assertThat(ask(connect(), "warm")).isEqualTo("a:warm");
        int threads = ManagementFactory.getThreadMXBean().getThreadCount();
        List<Socket> clients = new ArrayList<>();
        for (int number = 0; number < 1000; number++) {
            clients.add(connect());
        }

        for (int number = 0; number < 1000; number++) {
            assertThat(ask(clients.get(number), "n" + number)).isEqualTo("a:n" + number);
        }
        assertThat(front.connections()).isEqualTo(1001);
        assertThat(ManagementFactory.getThreadMXBean().getThreadCount())
                .as("a connection costs no thread of the system")
                .isLessThan(threads + 50);

        for (Socket client : clients) {
            client.close();
        }
        await("the end of all").atMost(ofSeconds(30)).until(() -> front.connections() == 1);
    }

    @Test
    void closing_the_proxy_closes_established_connections() throws IOException {
        front.routeTo(List.of(echo("a")), List.of());
        Socket served = connect();
        assertThat(ask(served, "x")).isEqualTo("a:x");

        front.close();

        assertThat(FreePorts.areFree(port, 1)).isTrue();
        assertThat(served.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void closing_the_proxy_closes_connections_that_wait_for_a_backend() throws IOException {
        Socket waiting = connect();
        await("the connection").atMost(ofSeconds(20)).until(() -> front.connections() == 1);

        front.close();

        assertThat(FreePorts.areFree(port, 1)).isTrue();
        assertThat(waiting.getInputStream().read()).isEqualTo(-1);
    }

    // ------------------------------------------------------------------ clients and nodes

    private Socket connect() throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
        client.setSoTimeout(20_000);
        open.add(client);
        return client;
    }

    private static String ask(Socket client, String words) throws IOException {
        client.getOutputStream().write((words + "\n").getBytes(StandardCharsets.US_ASCII));
        return line(client);
    }

    private static String line(Socket client) throws IOException {
        StringBuilder line = new StringBuilder();
        InputStream in = client.getInputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.append((char) next);
        }
        return line.toString();
    }

    private interface Service {
        void serve(Socket client) throws IOException;
    }

    /// Starts a fake data node that echoes each line, prefixed with its name.
    private int echo(String name) throws IOException {
        return listen(client -> {
                    for (String line = line(client); !line.isEmpty(); line = line(client)) {
                        client.getOutputStream().write((name + ":" + line + "\n").getBytes(StandardCharsets.US_ASCII));
                    }
                })
                .getLocalPort();
    }

    private int mirror() throws IOException {
        return listen(client -> client.getInputStream().transferTo(client.getOutputStream()))
                .getLocalPort();
    }

    private int countingUntilTheEnd() throws IOException {
        return listen(client -> {
                    long count = client.getInputStream().transferTo(OutputStream.nullOutputStream());
                    client.getOutputStream().write((count + "\n").getBytes(StandardCharsets.US_ASCII));
                })
                .getLocalPort();
    }

    private ServerSocket listen(Service service) throws IOException {
        ServerSocket server = new ServerSocket(0, 2000, InetAddress.getLoopbackAddress());
        open.add(server);
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try {
                    Socket client = server.accept();
                    Thread.ofVirtual().start(() -> serve(service, client));
                } catch (IOException closed) {
                    // The test is over.
                }
            }
        });
        return server;
    }

    private static void serve(Service service, Socket client) {
        try (client) {
            service.serve(client);
        } catch (IOException over) {
            // A real data node also ignores a broken client connection.
        }
    }
}
