package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Supplier;

/// A loopback port that leads to a data node although its pod is replaced. It stands in for a Service or a DNS name.
final class PodRelay implements AutoCloseable {
    private static final int CONNECT_MILLIS = 5_000;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final OperatedSet set;
    private final Supplier<String> podName;

    /// @param podName called for each connection
    PodRelay(OperatedSet set, Supplier<String> podName) throws IOException {
        this.set = set;
        this.podName = podName;
        Thread.ofVirtual().start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = listener.accept();
                Thread.ofVirtual().start(() -> relay(caller));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void relay(Socket caller) {
        try (caller;
                Socket node = new Socket()) {
            Pod pod = set.client()
                    .pods()
                    .inNamespace(set.namespace())
                    .withName(podName.get())
                    .require();
            node.connect(new InetSocketAddress(pod.getStatus().getPodIP(), 6379), CONNECT_MILLIS);
            Thread.ofVirtual().start(() -> copy(caller, node));
            copy(node, caller);
        } catch (IOException | RuntimeException notRunning) {
            // The caller sees a closed connection, and retries.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Both sockets are closed, so both sides see the disconnect.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
