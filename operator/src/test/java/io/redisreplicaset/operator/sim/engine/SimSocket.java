package io.redisreplicaset.operator.sim.engine;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One end of a TCP connection, as the kernel holds it: an ordered byte stream with a window, FIN and RST.
final class SimSocket {
    private final SimNetwork network;
    private final InetSocketAddress local;
    private final InetSocketAddress remote;
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    private final Queue<ByteBuffer> received = new ArrayDeque<>();
    private @Nullable SimSocket peer;
    private Runnable onEvent = () -> {};
    private int windowBytes;
    private int unreadBytes;
    private boolean isEstablished;
    private boolean hasReceivedFin;
    private boolean isReset;
    private boolean isClosed;

    private SimSocket(SimNetwork network, InetSocketAddress local, InetSocketAddress remote) {
        this.network = network;
        this.local = local;
        this.remote = remote;
        this.windowBytes = network.windowBytes();
    }

    static SimSocket connect(SimNetwork network, InetSocketAddress local, InetSocketAddress remote) {
        SimSocket client = new SimSocket(network, local, remote);
        SimSocket server = new SimSocket(network, remote, local);
        client.peer = server;
        server.peer = client;
        client.send(server::receiveSyn);
        return client;
    }

    private void receiveSyn() {
        Optional<Consumer<SimSocket>> listener = network.listenerAt(local).filter(_ -> !peer().isClosed);
        if (listener.isPresent()) {
            isEstablished = true;
            send(() -> peer().isEstablished = true);
            listener.get().accept(this);
        } else {
            isClosed = true;
            sendReset();
        }
    }

    private SimSocket peer() {
        return Objects.requireNonNull(peer);
    }

    /// Each arrival delivers the oldest packet, so random latencies do not reorder the stream.
    private void send(Runnable packet) {
        inFlight.add(packet);
        network.send(local.getAddress(), remote.getAddress(), () -> {
            Runnable oldest = inFlight.poll();
            if (oldest != null) {
                oldest.run();
                peer().onEvent.run();
            }
        });
    }

    private void sendReset() {
        send(() -> peer().isReset = true);
    }

    /// Sets the callback for any change of the socket's state.
    void onEvent(Runnable callback) {
        onEvent = callback;
    }

    InetSocketAddress local() {
        return local;
    }

    InetSocketAddress remote() {
        return remote;
    }

    boolean isEstablished() {
        return isEstablished;
    }

    boolean isReset() {
        return isReset;
    }

    boolean hasInput() {
        return !received.isEmpty();
    }

    boolean isAtEof() {
        return hasReceivedFin && received.isEmpty();
    }

    int writableBytes() {
        return windowBytes;
    }

    /// Sends at most [#writableBytes].
    void write(byte[] bytes) {
        windowBytes -= bytes.length;
        send(() -> peer().receive(bytes));
    }

    private void receive(byte[] bytes) {
        if (isClosed) {
            sendReset();
        } else {
            received.add(ByteBuffer.wrap(bytes));
            unreadBytes += bytes.length;
        }
    }

    byte[] read(int maxBytes) {
        byte[] bytes = new byte[Math.min(maxBytes, unreadBytes)];
        unreadBytes -= bytes.length;
        int filled = 0;
        while (filled < bytes.length) {
            ByteBuffer packet = received.element();
            int count = Math.min(packet.remaining(), bytes.length - filled);
            packet.get(bytes, filled, count);
            filled += count;
            if (!packet.hasRemaining()) {
                received.remove();
            }
        }
        boolean wasFull = peer().windowBytes == 0;
        peer().windowBytes += bytes.length;
        if (wasFull) {
            send(() -> {});
        }
        return bytes;
    }

    void shutdownOutput() {
        send(() -> peer().hasReceivedFin = true);
    }

    /// As on Linux, unread input turns the FIN into an RST.
    void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        onEvent = () -> {};
        if (hasInput()) {
            sendReset();
        } else {
            shutdownOutput();
        }
    }

    /// Drops the socket and its packets in flight without notifying the peer, as a power cut does.
    void vanish() {
        isClosed = true;
        onEvent = () -> {};
        inFlight.clear();
    }
}
