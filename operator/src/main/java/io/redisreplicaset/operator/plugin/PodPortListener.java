package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.PortForward;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A loopback port whose connections are forwarded to a pod's port. Thread-safe.
///
/// fabric8's own listener keeps the connection to the pod after the local one has closed. `redis-cli -c` reconnects on
/// each redirect, so it would fill the data node's `maxclients`.
final class PodPortListener implements Closeable {
    private final ServerSocketChannel listener;

    /// The open connections, and those that the API server has failed.
    private final Queue<PortForward> connections = new ConcurrentLinkedQueue<>();

    private PodPortListener(ServerSocketChannel listener) {
        this.listener = listener;
    }

    static PodPortListener open(PodResource pod, int port) throws IOException {
        PodPortListener opened =
                new PodPortListener(ServerSocketChannel.open().bind(new InetSocketAddress(PortForwards.LOOPBACK, 0)));
        Thread.startVirtualThread(() -> opened.accept(pod, port));
        return opened;
    }

    private void accept(PodResource pod, int port) {
        try {
            while (true) {
                SocketChannel client = listener.accept();
                connections.removeIf(
                        each -> !each.isAlive() && each.getServerThrowables().isEmpty());
                connections.add(pod.portForward(port, new FailingAtEnd(client), client));
            }
        } catch (IOException _) {
            // The listener is closed when the command ends.
        }
    }

    int localPort() {
        return listener.socket().getLocalPort();
    }

    Optional<Throwable> failure() {
        return connections.stream()
                .flatMap(each -> each.getServerThrowables().stream())
                .findFirst();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (PortForward connection : connections) {
            connection.close();
        }
    }

    /// Reports the end of the input as an exception, on which fabric8 closes both directions.
    private record FailingAtEnd(SocketChannel client) implements ReadableByteChannel {
        @Override
        public int read(ByteBuffer into) throws IOException {
            int count = client.read(into);
            if (count < 0) {
                throw new EOFException();
            }
            return count;
        }

        @Override
        public boolean isOpen() {
            return client.isOpen();
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }
}
