package io.redisreplicaset.operator.archiver;

import com.sun.net.httpserver.HttpServer;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.transfer.BackupLogin;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/// Answers the operator's polls over HTTP. It serves times and error messages, never data.
final class ReportServer implements AutoCloseable {
    private final HttpServer server;

    /// @param listen `HOST:PORT`, or `:PORT` for all addresses
    /// @param body answers a request for `path`, given its query
    ReportServer(String listen, String path, UnaryOperator<String> body) throws IOException {
        Address address = BackupLogin.address(listen.startsWith(":") ? "*" + listen : listen);
        server = HttpServer.create(
                listen.startsWith(":")
                        ? new InetSocketAddress(address.port())
                        : new InetSocketAddress(address.host(), address.port()),
                0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(path, exchange -> {
            try (exchange) {
                String query =
                        Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
                byte[] bytes = body.apply(query).getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        });
        server.start();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
