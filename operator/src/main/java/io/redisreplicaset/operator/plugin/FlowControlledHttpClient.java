package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.redisreplicaset.operator.http.ForwardingHttpClient;
import java.util.concurrent.CompletableFuture;

/// An HTTP client that gives each WebSocket listener a [FlowControlledWebSocket].
final class FlowControlledHttpClient extends ForwardingHttpClient {
    private final StandardHttpClient<?, ?, ?> real;

    FlowControlledHttpClient(StandardHttpClient<?, ?, ?> real) {
        super(real);
        this.real = real;
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return new StandardWebSocketBuilder(real) {
            @Override
            public CompletableFuture<WebSocket> buildAsync(WebSocket.Listener listener) {
                return super.buildAsync(new FlowControlledWebSocket.Opener(listener));
            }
        };
    }
}
