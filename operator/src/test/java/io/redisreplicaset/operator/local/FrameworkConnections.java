package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Connections to the master in each state in which job queues and session stores keep theirs. None reconnects.
final class FrameworkConnections implements AutoCloseable {
    private final int port;
    private final String key;
    private final List<Socket> sockets = new ArrayList<>();
    private final Connection producer;
    private final List<Connection> workers = new ArrayList<>();
    private final Connection subscriber;
    private final Connection transaction;
    private final Connection watcher;
    private final Connection named;

    /// Sends inline commands and reads replies by the line, which works for both protocols.
    private record Connection(Socket socket, BufferedReader replies) {
        Connection send(String... commands) throws IOException {
            String text = String.join("\r\n", commands) + "\r\n";
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            return this;
        }

        /// Reads up to the first line that contains `wanted`, and fails on an error before it.
        String expect(String wanted) throws IOException {
            String line;
            do {
                line = replies.readLine();
                assertThat(line).as("the reply before '%s'", wanted).isNotNull().doesNotStartWith("-");
            } while (!line.contains(wanted));
            return line;
        }
    }

    /// @param key the prefix of all keys, channels and client names
    FrameworkConnections(int port, String key) throws IOException {
        this.port = port;
        this.key = key;
        producer = connect();
        for (String blocking : List.of(
                "BRPOP %s:list 0",
                "BLMOVE %s:wait %s:active RIGHT LEFT 0", "BZPOPMIN %s:marker 0", "XREAD BLOCK 0 STREAMS %s:stream $")) {
            workers.add(connect().send("CLIENT SETNAME " + key + ":worker", blocking.replace("%s", key)));
        }
        subscriber = connect().send("HELLO 3", "SUBSCRIBE " + key + ":channel");
        subscriber.expect(key + ":channel");
        transaction = connect().send("MULTI", "SET " + key + ":queued queued-value");
        transaction.expect("+QUEUED");
        watcher = connect().send("WATCH " + key + ":watched");
        watcher.expect("+OK");
        named = connect().send("HELLO 3 SETNAME " + key + ":named", "SELECT 3");
        named.expect("+OK");
        awaitBlockedWorkers();
    }

    private Connection connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(socket);
        socket.setSoTimeout((int) RunningSet.TIMEOUT.toMillis());
        return new Connection(
                socket, new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)));
    }

    private void awaitBlockedWorkers() {
        await("workers that are blocked on the master")
                .atMost(RunningSet.TIMEOUT)
                .until(() -> {
                    producer.send("CLIENT LIST", "ECHO listed");
                    int blocked = 0;
                    for (String line = producer.expect(""); !line.equals("listed"); line = producer.expect("")) {
                        blocked += line.contains(" name=" + key + ":worker ") && line.contains(" flags=b") ? 1 : 0;
                    }
                    return blocked == workers.size();
                });
    }

    /// Sends a pipeline whose replies [#assertAllContinue] reads.
    void sendPipeline() throws IOException {
        producer.send("INCR " + key + ":n", "INCR " + key + ":n", "INCR " + key + ":n");
    }

    /// To be called once, after [#sendPipeline] and a switchover.
    void assertAllContinue() throws IOException {
        for (int count = 1; count <= 3; count++) {
            assertThat(producer.expect("")).isEqualTo(":" + count);
        }
        awaitBlockedWorkers();
        producer.send(
                "LPUSH " + key + ":list job",
                "LPUSH " + key + ":wait job",
                "ZADD " + key + ":marker 1 job",
                "XADD " + key + ":stream * field job",
                "PUBLISH " + key + ":channel news");
        for (Connection worker : workers) {
            worker.expect("job");
        }
        subscriber.expect(">3");
        subscriber.expect("news");
        transaction.send("EXEC", "GET " + key + ":queued").expect("queued-value");
        watcher.send("MULTI", "SET " + key + ":watched x", "EXEC").expect("*-1");
        assertThat(named.send("CLIENT INFO").expect(" name=")).contains("name=" + key + ":named", "db=3", "resp=3");
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
