package io.redisreplicaset.operator.app;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/// An HTTP client for the operator's health and metrics port.
final class OperatorHttp {
    private OperatorHttp() {}

    /// Returns the response body for any status code.
    static String get(OperatorProcess operator, String path) throws IOException {
        var connection = (HttpURLConnection)
                URI.create("http://127.0.0.1:" + operator.port() + path).toURL().openConnection();
        boolean isOk = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        try (var body = isOk ? connection.getInputStream() : connection.getErrorStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
