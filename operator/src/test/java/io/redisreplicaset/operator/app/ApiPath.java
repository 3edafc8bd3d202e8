package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// One client's way to the API server, which can be cut. Afterwards its watches have expired, as those of a busy
/// cluster do in minutes: each asks for a version that the API server has forgotten, until the client lists anew.
@NullMarked
final class ApiPath implements Interceptor, AutoCloseable {
    private final Config real;
    private final ServerSocket entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<String> watched = ConcurrentHashMap.newKeySet();
    private final Set<String> expired = ConcurrentHashMap.newKeySet();
    private volatile boolean isCut;

    ApiPath(Config real) throws IOException {
        this.real = real;
        Thread.ofVirtual().start(this::accept);
    }

    KubernetesClient client() {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(ClusterClient.impatient(real))
                        .withMasterUrl("https://127.0.0.1:" + entrance.getLocalPort())
                        .build())
                .withKubernetesSerialization(ClusterClient.serialization())
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("expiry", this))
                .build();
    }

    synchronized void cut() throws IOException {
        isCut = true;
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    void mend() {
        expired.addAll(watched);
        isCut = false;
    }

    /// The paths of the watches that were not begun anew yet.
    Set<String> expired() {
        return Set.copyOf(expired);
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        String path = request.uri().getPath();
        String uri = request.uri().toString();
        if (uri.contains("watch=true")) {
            watched.add(path);
            if (expired.contains(path)) {
                builder.uri(URI.create(uri.replaceFirst("resourceVersion=\\d+", "resourceVersion=1")));
            }
        } else if (request.method().equals("GET")) {
            expired.remove(path);
        }
    }

    private void accept() {
        try {
            while (true) {
                lead(entrance.accept());
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private synchronized void lead(Socket caller) throws IOException {
        if (isCut) {
            caller.close();
            return;
        }
        Socket server = new Socket(
                entrance.getInetAddress(), URI.create(real.getMasterUrl()).getPort());
        sockets.addAll(Set.of(caller, server));
        Thread.ofVirtual().start(() -> pump(caller, server));
        Thread.ofVirtual().start(() -> pump(server, caller));
    }

    private static void pump(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Both sides see that it is closed.
        }
    }

    @Override
    public void close() throws IOException {
        entrance.close();
        cut();
    }
}
