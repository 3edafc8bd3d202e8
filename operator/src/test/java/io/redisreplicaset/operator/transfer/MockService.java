package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;

/// An HTTP server on loopback that records requests, for responses that a real server cannot be made to give.
@NullMarked
final class MockService implements AutoCloseable {
    record Request(String method, URI uri, Headers headers, String body) {}

    /// @param missingBytes how many more bytes are announced than sent
    record Response(int status, String body, int missingBytes, Map<String, String> headers) {
        Response(int status, String body) {
            this(status, body, 0, Map.of());
        }
    }

    private static final String PASSWORD = "for-the-mock";
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();

    MockService(Function<Request, Response> handler) throws IOException {
        this(HttpServer.create(ANY_PORT, 0), handler);
    }

    /// Serves HTTPS with a new certificate, which is written to `ca.crt` in the directory.
    static MockService withTls(Path directory, Function<Request, Response> handler) throws Exception {
        String keytool = Path.of(System.getProperty("java.home"), "bin/keytool").toString();
        String options =
                "-genkeypair -alias mock -keyalg EC -dname CN=mock -ext san=ip:127.0.0.1 -keystore mock.p12 -storepass "
                        + PASSWORD;
        List<String> command = Stream.concat(Stream.of(keytool), Stream.of(options.split(" ", -1)))
                .toList();
        assertThat(new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
        KeyStore store = KeyStore.getInstance(directory.resolve("mock.p12").toFile(), PASSWORD.toCharArray());
        String certificate = Base64.getMimeEncoder()
                .encodeToString(store.getCertificate("mock").getEncoded());
        Files.writeString(
                directory.resolve("ca.crt"),
                "-----BEGIN CERTIFICATE-----\n" + certificate + "\n-----END CERTIFICATE-----");
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(ANY_PORT, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return new MockService(server, handler);
    }

    private MockService(HttpServer server, Function<Request, Response> handler) {
        this.server = server;
        server.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1);
                Request request = new Request(
                        exchange.getRequestMethod(), exchange.getRequestURI(), exchange.getRequestHeaders(), body);
                requests.add(request);
                Response response = handler.apply(request);
                byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().add("ETag", "\"tag\"");
                response.headers().forEach(exchange.getResponseHeaders()::set);
                int length = bytes.length + response.missingBytes();
                exchange.sendResponseHeaders(response.status(), length == 0 ? -1 : length);
                exchange.getResponseBody().write(bytes);
                exchange.getResponseBody().flush();
            }
        });
        server.start();
    }

    URI endpoint() {
        return URI.create((server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort());
    }

    List<Request> requests() {
        return requests;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
