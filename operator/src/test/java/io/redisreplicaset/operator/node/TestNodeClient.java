package io.redisreplicaset.operator.node;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A test client for data nodes on localhost. The methods that take a port open one connection per call.
public final class TestNodeClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private TestNodeClient() {}

    /// Sends a command and returns the reply as text. An error keeps its leading `-`.
    public static String ask(int port, String... words) throws IOException {
        try (NodeConnection connection = open(port)) {
            return ask(connection, words);
        }
    }

    public static NodeConnection open(int port) throws IOException {
        return NodeConnection.open("127.0.0.1", port, Optional.empty(), TIMEOUT);
    }

    /// Opens an authenticated connection that may send control commands.
    public static NodeConnection open(int port, String password) throws IOException {
        return NodeConnection.open("127.0.0.1", port, Optional.of(password), TIMEOUT);
    }

    public static String ask(NodeConnection connection, String... words) throws IOException {
        return words(connection.call(TIMEOUT, List.of(words)));
    }

    /// Parses a RESP reply.
    public static RespReply reply(byte[] wire) throws IOException {
        return new RespReader(new ByteArrayInputStream(wire)).read();
    }

    private static String words(RespReply reply) {
        return switch (reply) {
            case RespReply.Text(String text) -> text;
            case RespReply.Failure(String error) -> "-" + error;
            case RespReply.IntegerReply(long number) -> String.valueOf(number);
            case RespReply.Bulk(String text) -> text;
            case RespReply.Absent _ -> "(nil)";
            case RespReply.Sequence(List<RespReply> elements) -> {
                List<String> all = new ArrayList<>();
                elements.forEach(element -> all.add(words(element)));
                yield String.join(" ", all);
            }
        };
    }

    /// The PID of the data node that listens on `port`.
    public static long pid(int port) throws IOException {
        return Long.parseLong(ask(port, "INFO", "server")
                .lines()
                .filter(line -> line.startsWith("process_id:"))
                .findFirst()
                .orElseThrow()
                .substring("process_id:".length())
                .strip());
    }

    public static StatusMap status(int port, String password) throws IOException, StatusMap.MissingField {
        try (NodeConnection connection = open(port, password)) {
            return status(connection);
        }
    }

    public static StatusMap status(NodeConnection connection) throws IOException, StatusMap.MissingField {
        return StatusMap.of(connection.call(TIMEOUT, List.of("REPLICASET", "STATUS")));
    }
}
