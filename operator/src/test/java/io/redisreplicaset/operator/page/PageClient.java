package io.redisreplicaset.operator.page;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// A raw HTTP client for the dashboard. It uses HTTP/1.0 to avoid chunked responses.
@NullMarked
public record PageClient(String address) {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final String DATA = "data: ";

    /// The first frame of the set's server-sent event stream.
    public JsonNode frame(String set) throws IOException {
        try (Socket socket = send("GET /events?" + set)) {
            String line = lines(socket)
                    .lines()
                    .filter(each -> each.startsWith(DATA))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the stream has ended without a frame"));
            return new JsonMapper().readTree(line.substring(DATA.length()));
        }
    }

    /// The complete HTTP response, including the status line.
    public String answer(String request) throws IOException {
        try (Socket socket = send(request)) {
            return lines(socket).lines().collect(Collectors.joining("\n"));
        }
    }

    /// Sends a request with the Host and Origin headers that the dashboard itself would send.
    Socket send(String request) throws IOException {
        URI uri = URI.create(address);
        Socket socket = new Socket(uri.getHost(), uri.getPort());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        String host = uri.getAuthority();
        String text = request + " HTTP/1.0\r\nHost: " + host + "\r\nOrigin: http://" + host + "\r\n\r\n";
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    static BufferedReader lines(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }
}
