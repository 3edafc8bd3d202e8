package io.redisreplicaset.operator.app;

import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/// Hides the `Retry-After` header of a 503 response. A starting API server asks clients to wait several seconds, and
/// the fabric8 client would obey even during a failover. A 429 response keeps the header, because it signals overload.
record WithoutRetryAfter<T>(HttpResponse<T> real) implements HttpResponse<T> {
    static <T> HttpResponse<T> ifUnavailable(HttpResponse<T> response) {
        return response.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE
                ? new WithoutRetryAfter<>(response)
                : response;
    }

    @Override
    public HttpHeaders headers() {
        return HttpHeaders.of(real.headers().map(), (name, _) -> !name.equalsIgnoreCase("Retry-After"));
    }

    @Override
    public int statusCode() {
        return real.statusCode();
    }

    @Override
    public HttpRequest request() {
        return real.request();
    }

    @Override
    public Optional<HttpResponse<T>> previousResponse() {
        return real.previousResponse();
    }

    @Override
    public T body() {
        return real.body();
    }

    @Override
    public Optional<SSLSession> sslSession() {
        return real.sslSession();
    }

    @Override
    public URI uri() {
        return real.uri();
    }

    @Override
    public HttpClient.Version version() {
        return real.version();
    }
}
