package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// A TCP proxy that acts as a Service: it routes to the master, or round-robin to the replicas.
///
/// A new connection waits briefly if there is no target, so a client that reconnects during a failover reaches the new
/// master without an error. Connections to a former target are closed, unless that node proxies them to the next
/// master. The traffic is not parsed.
final class LocalServiceProxy implements AutoCloseable {
    /// How long a new client connection waits for a target. Long enough to detect and replace a frozen master.
    static final Duration TARGET_TIMEOUT = Duration.ofSeconds(5);

    /// The retry delay after a node refuses a connection. This happens when the node has died and the routing has
    /// not been updated yet.
    private static final Duration RETRY = Duration.ofMillis(20);

    /// The backoff after `accept` fails, for example when file descriptors run out.
    private static final Duration ACCEPT_BACKOFF = Duration.ofMillis(50);

    /// How long `close` waits for the accept thread to exit.
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(5);

    /// How long a client may keep sending after the node has closed. Closing a socket with unread bytes resets it, and
    /// the client would lose the last replies.
    private static final Duration LINGER = Duration.ofSeconds(1);

    private static final int CONNECT_MILLIS = 1000;
    private static final int MAX_CONNECTIONS = 10_000;
    private static final int BACKLOG = 512;

    private final ServerSocket server;
    private final Duration targetTimeout;
    private final Thread acceptor;
    private final AtomicInteger next = new AtomicInteger();
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final Map<Tunnel, Integer> tunnels = new ConcurrentHashMap<>();
    private List<Integer> targets = List.of();
    private List<Integer> drainingPorts = List.of();

    private record Tunnel(Socket client, Socket node) {
        void close() {
            closeQuietly(client);
            closeQuietly(node);
        }
    }

    private LocalServiceProxy(ServerSocket server, Duration targetTimeout) {
        this.server = server;
        this.targetTimeout = targetTimeout;
        acceptor = Thread.ofVirtual().name("port-" + server.getLocalPort()).unstarted(this::accept);
    }

    /// Starts a proxy that listens on a loopback port.
    ///
    /// @param option the command-line option that sets this port, for the error message
    /// @param targetTimeout how long a connection waits for a target
    /// @throws LocalRunException if the port is in use
    static LocalServiceProxy open(int port, String option, Duration targetTimeout) throws LocalRunException {
        try {
            ServerSocket server = new ServerSocket();
            server.setReuseAddress(true);
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
            LocalServiceProxy front = new LocalServiceProxy(server, targetTimeout);
            front.acceptor.start();
            return front;
        } catch (IOException taken) {
            throw new LocalRunException(
                    "port " + port + " cannot be used: " + PlainReason.of(taken) + "; choose another one with "
                            + option,
                    taken);
        }
    }

    /// Routes new connections to `ports`, and closes connections to ports that are in neither list.
    ///
    /// @param kept ports that get no new connections, but keep the open ones
    void routeTo(List<Integer> ports, List<Integer> kept) {
        synchronized (this) {
            if (targets.equals(ports) && drainingPorts.equals(kept)) {
                return;
            }
            targets = List.copyOf(ports);
            drainingPorts = List.copyOf(kept);
            notifyAll();
        }
        tunnels.forEach((tunnel, port) -> {
            if (!ports.contains(port) && !kept.contains(port)) {
                tunnel.close();
            }
        });
    }

    /// The number of connected clients, including those waiting for a target.
    int connections() {
        return clients.size();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                if (clients.size() >= MAX_CONNECTIONS) {
                    closeQuietly(client);
                } else {
                    clients.add(client);
                    Thread.ofVirtual().start(() -> serve(client));
                }
            } catch (IOException notTaken) {
                if (!server.isClosed()) {
                    LockSupport.parkNanos(ACCEPT_BACKOFF.toNanos());
                }
            }
        }
    }

    private void serve(Socket client) {
        try {
            Optional<Tunnel> tunnel = connect(client);
            if (tunnel.isPresent()) {
                replies(tunnel.get(), Thread.ofVirtual().start(() -> requests(tunnel.get())));
            }
        } catch (IOException gone) {
            // Treat an I/O error as a normal disconnect.
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        } finally {
            closeQuietly(client);
            clients.remove(client);
        }
    }

    /// Connects the client to a target node, or returns empty if no target became available in time.
    private Optional<Tunnel> connect(Socket client) throws IOException, InterruptedException {
        client.setTcpNoDelay(true);
        long deadline = System.nanoTime() + targetTimeout.toNanos();
        for (int port = awaitTarget(deadline); port != 0 && !server.isClosed(); port = awaitTarget(deadline)) {
            Socket node = new Socket();
            try {
                node.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS);
                node.setTcpNoDelay(true);
            } catch (IOException refused) {
                closeQuietly(node);
                awaitLossOf(port, Math.min(RETRY.toNanos(), deadline - System.nanoTime()));
                continue;
            }
            Tunnel tunnel = new Tunnel(client, node);
            tunnels.put(tunnel, port);
            if (isTarget(port) && !server.isClosed()) {
                return Optional.of(tunnel);
            }
            // The targets changed while connecting. Nothing was sent yet, so try the next target.
            tunnels.remove(tunnel);
            closeQuietly(node);
        }
        return Optional.empty();
    }

    private synchronized boolean isTarget(int port) {
        return targets.contains(port);
    }

    /// Waits for a target node, and returns the next port in round-robin order, or 0 on timeout.
    private synchronized int awaitTarget(long deadline) throws InterruptedException {
        return await(() -> !targets.isEmpty(), deadline)
                ? targets.get(Math.floorMod(next.getAndIncrement(), targets.size()))
                : 0;
    }

    /// Waits at most `nanos` for the proxy to stop routing new connections to `port`.
    private void awaitLossOf(int port, long nanos) throws InterruptedException {
        await(() -> !targets.contains(port), System.nanoTime() + nanos);
    }

    /// Waits for a change of the targets that meets the condition; false on timeout.
    private synchronized boolean await(BooleanSupplier condition, long deadline) throws InterruptedException {
        while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return deadline - System.nanoTime() > 0;
    }

    private static void requests(Tunnel tunnel) {
        try {
            pump(tunnel.client(), tunnel.node());
            // Half-close, so that pending requests still get their replies.
            tunnel.node().shutdownOutput();
        } catch (IOException over) {
            tunnel.close();
        }
    }

    private void replies(Tunnel tunnel, Thread requests) throws IOException, InterruptedException {
        try {
            pump(tunnel.node(), tunnel.client());
            tunnel.client().shutdownOutput();
            requests.join(LINGER);
        } finally {
            tunnel.close();
            tunnels.remove(tunnel);
        }
    }

    private static void pump(Socket from, Socket to) throws IOException {
        from.getInputStream().transferTo(to.getOutputStream());
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // Ignore: the socket is closed anyway.
        }
    }

    /// Closes the listener and all connections. The port is free when this returns.
    @Override
    public void close() {
        try {
            server.close();
            // The port is released only when the virtual thread blocked in accept runs again.
            acceptor.join(JOIN_TIMEOUT);
        } catch (IOException alreadyClosed) {
            // Ignore: the socket no longer accepts connections anyway.
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
        // Threads still waiting for a target will find their client socket closed.
        tunnels.keySet().forEach(Tunnel::close);
        clients.forEach(LocalServiceProxy::closeQuietly);
    }
}
