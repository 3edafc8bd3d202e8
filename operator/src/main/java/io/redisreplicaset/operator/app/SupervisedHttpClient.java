package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.model.annotation.Version;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/// A JDK `HttpClient` that sends its requests through a [ConnectionPool]. It comes with its own builder, because the
/// fabric8 Kubernetes client accepts a JDK client only that way.
final class SupervisedHttpClient extends HttpClient {
    private final ConnectionPool pool;

    private SupervisedHttpClient(ConnectionPool pool) {
        this.pool = pool;
    }

    static JdkHttpClientFactory factory() {
        return new JdkHttpClientFactory() {
            @Override
            protected HttpClient.Builder createNewHttpClientBuilder() {
                return new PoolBuilder(super.createNewHttpClientBuilder());
            }
        };
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, HttpResponse.BodyHandler<T> body) {
        return pool.send(request, body).thenApply(WithoutRetryAfter::ifUnavailable);
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, HttpResponse.BodyHandler<T> body, HttpResponse.PushPromiseHandler<T> pushes) {
        return pool.client().sendAsync(request, body, pushes);
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> body)
            throws IOException, InterruptedException {
        return pool.client().send(request, body);
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return pool.newWebSocketBuilder();
    }

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return pool.client().cookieHandler();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return pool.client().connectTimeout();
    }

    @Override
    public Redirect followRedirects() {
        return pool.client().followRedirects();
    }

    @Override
    public Optional<ProxySelector> proxy() {
        return pool.client().proxy();
    }

    @Override
    public SSLContext sslContext() {
        return pool.client().sslContext();
    }

    @Override
    public SSLParameters sslParameters() {
        return pool.client().sslParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return pool.client().authenticator();
    }

    @Override
    public Version version() {
        return pool.client().version();
    }

    @Override
    public Optional<Executor> executor() {
        return pool.client().executor();
    }

    private record PoolBuilder(HttpClient.Builder real) implements HttpClient.Builder {
        @Override
        public HttpClient build() {
            return new SupervisedHttpClient(new ConnectionPool(real::build));
        }

        @Override
        public HttpClient.Builder cookieHandler(CookieHandler value) {
            real.cookieHandler(value);
            return this;
        }

        @Override
        public HttpClient.Builder connectTimeout(Duration value) {
            real.connectTimeout(value);
            return this;
        }

        @Override
        public HttpClient.Builder sslContext(SSLContext value) {
            real.sslContext(value);
            return this;
        }

        @Override
        public HttpClient.Builder sslParameters(SSLParameters value) {
            real.sslParameters(value);
            return this;
        }

        @Override
        public HttpClient.Builder executor(Executor value) {
            real.executor(value);
            return this;
        }

        @Override
        public HttpClient.Builder followRedirects(Redirect value) {
            real.followRedirects(value);
            return this;
        }

        @Override
        public HttpClient.Builder version(Version value) {
            real.version(value);
            return this;
        }

        @Override
        public HttpClient.Builder priority(int value) {
            real.priority(value);
            return this;
        }

        @Override
        public HttpClient.Builder proxy(ProxySelector value) {
            real.proxy(value);
            return this;
        }

        @Override
        public HttpClient.Builder authenticator(Authenticator value) {
            real.authenticator(value);
            return this;
        }
    }
}
