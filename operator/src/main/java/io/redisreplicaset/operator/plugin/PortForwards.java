package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The port-forwards of one command, and the first failure of a connection through them. Thread-safe.
final class PortForwards implements Closeable {
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private record PodPort(String pod, int port) {}

    private final NamedSet named;
    private final Map<PodPort, LocalPortForward> open = new ConcurrentHashMap<>();

    PortForwards(NamedSet named) {
        this.named = named;
    }

    /// Returns the loopback port that leads to a pod's port, and opens it on first use.
    int localPort(String pod, int port) {
        return open.computeIfAbsent(new PodPort(pod, port), _ -> named.pod(pod).portForward(port, LOOPBACK, 0))
                .getLocalPort();
    }

    Optional<String> failure() {
        return open.entrySet().stream()
                .flatMap(each -> each.getValue().getServerThrowables().stream()
                        .map(cause -> "cannot port-forward to " + each.getKey().pod() + ": "
                                + PluginException.messageOf(cause)))
                .findFirst();
    }

    @Override
    public void close() throws IOException {
        for (LocalPortForward forward : open.values()) {
            forward.close();
        }
    }
}
