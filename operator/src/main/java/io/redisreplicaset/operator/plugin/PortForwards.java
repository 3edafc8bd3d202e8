package io.redisreplicaset.operator.plugin;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The port-forwards of one command, and the first failure of a connection through them. Thread-safe.
final class PortForwards implements Closeable {
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private record PodPort(String pod, int port) {}

    private final NamedSet named;
    private final Map<PodPort, PodPortListener> open = new HashMap<>();

    PortForwards(NamedSet named) {
        this.named = named;
    }

    /// Returns the loopback port that leads to a pod's port, and opens it on first use.
    synchronized int localPort(String pod, int port) throws IOException {
        PodPort target = new PodPort(pod, port);
        PodPortListener listener = open.get(target);
        if (listener == null) {
            listener = PodPortListener.open(named.pod(pod), port);
            open.put(target, listener);
        }
        return listener.localPort();
    }

    synchronized Optional<String> failure() {
        return open.entrySet().stream()
                .flatMap(each -> each.getValue().failure().stream()
                        .map(cause -> "cannot port-forward to " + each.getKey().pod() + ": "
                                + PluginException.messageOf(cause)))
                .findFirst();
    }

    @Override
    public synchronized void close() throws IOException {
        for (PodPortListener listener : open.values()) {
            listener.close();
        }
    }
}
