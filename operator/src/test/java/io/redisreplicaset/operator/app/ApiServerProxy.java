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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// A TCP proxy between one client and the API server that can simulate an outage. After the outage the client's watch
/// on the sets has expired, as happens within minutes in a busy cluster: watch requests are rewritten to a
/// resourceVersion older than the CRD until the client relists. (For other kinds, a new API server still has the whole
/// history.)
@NullMarked
final class ApiServerProxy implements Interceptor, AutoCloseable {
    private final Config real;
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> silenced = ConcurrentHashMap.newKeySet();
    private final AtomicInteger watches = new AtomicInteger();
    private final AtomicInteger refusedSetRequests = new AtomicInteger();
    private final AtomicInteger hanging = new AtomicInteger();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile Predicate<String> hangs = _ -> false;
    private volatile boolean isSilent;
    private volatile boolean hasExpired;
    private volatile boolean isCut;
    private volatile boolean hasRefusedInformer;

    ApiServerProxy(Config real) throws IOException {
        this.real = real;
        Thread.ofVirtual().start(this::accept);
    }

    KubernetesClient client() {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(ClusterClient.withShortTimeouts(real))
                        .withMasterUrl("https://127.0.0.1:" + listener.getLocalPort())
                        .build())
                .withKubernetesSerialization(ClusterClient.serialization())
                .withHttpClientFactory(SupervisedHttpClient.factory())
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("expiry", this))
                .build();
    }

    synchronized void cut() throws IOException {
        isCut = true;
        // Expire the watch now: a request that is built during the outage may be the first to succeed after it.
        hasExpired = true;
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    /// Drops all data without a reset. The connections made until [#heal] stay dead.
    synchronized void silence() {
        isSilent = true;
        silenced.addAll(sockets);
    }

    /// Makes requests for the matching paths hang until this proxy is closed.
    void hang(Predicate<String> paths) {
        hangs = paths;
    }

    int hangingRequests() {
        return hanging.get();
    }

    /// Counts the attempts to read or write a single set while the path was cut.
    int refusedSetRequests() {
        return refusedSetRequests.get();
    }

    /// Whether the client has tried to list or watch the sets while the path was cut.
    boolean hasRefusedInformer() {
        return hasRefusedInformer;
    }

    int watchRequests() {
        return watches.get();
    }

    void heal() {
        isSilent = false;
        isCut = false;
    }

    /// Whether the watch is expired: true from [#cut] until the client relists the sets.
    boolean hasExpired() {
        return hasExpired;
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (hangs.test(request.uri().getPath())) {
            hanging.incrementAndGet();
            closed.join();
        }
        if (request.uri().toString().contains("watch=true")) {
            watches.incrementAndGet();
        }
        if (isCut && request.uri().getPath().contains("/redisreplicasets/")) {
            refusedSetRequests.incrementAndGet();
        }
        if (isCut && request.uri().getPath().endsWith("/redisreplicasets")) {
            hasRefusedInformer = true;
        }
        if (hasExpired && request.uri().getPath().endsWith("/redisreplicasets")) {
            String uri = request.uri().toString();
            hasExpired = uri.contains("watch=true");
            if (hasExpired) {
                builder.uri(URI.create(uri.replaceFirst("resourceVersion=\\d+", "resourceVersion=1")));
            }
        }
    }

    private void accept() {
        try {
            while (true) {
                forwardConnection(listener.accept());
            }
        } catch (IOException over) {
            // The test is over.
        }
    }

    private synchronized void forwardConnection(Socket caller) throws IOException {
        if (isCut) {
            caller.close();
            return;
        }
        Socket server = new Socket(
                listener.getInetAddress(), URI.create(real.getMasterUrl()).getPort());
        sockets.addAll(Set.of(caller, server));
        if (isSilent) {
            silenced.addAll(sockets);
        }
        Thread.ofVirtual().start(() -> pump(caller, server));
        Thread.ofVirtual().start(() -> pump(server, caller));
    }

    private void pump(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[16_384];
            int count;
            while ((count = from.getInputStream().read(buffer)) >= 0) {
                if (!silenced.contains(from)) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
            if (silenced.contains(from)) {
                // A silenced connection does not forward the close either.
                closed.join();
            }
        } catch (IOException ended) {
            // Both sockets are closed, so both sides see the disconnect.
        }
    }

    @Override
    public void close() throws IOException {
        closed.complete(true);
        listener.close();
        cut();
    }
}
