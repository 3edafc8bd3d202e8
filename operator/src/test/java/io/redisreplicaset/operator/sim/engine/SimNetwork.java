package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MICROSECOND;
import static io.redisreplicaset.operator.sim.engine.Timeline.MS;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The hosts' listening ports and the paths between them. No address here reaches a real socket.
final class SimNetwork {
    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final int EPHEMERAL_PORTS = 28_000;

    private record Route(InetAddress from, InetAddress to) {}

    private final Timeline time;
    private final int windowBytes;
    private final Map<InetSocketAddress, Consumer<SimSocket>> listeners = new HashMap<>();
    private final Map<InetSocketAddress, Supplier<InetSocketAddress>> services = new HashMap<>();
    private final Set<Route> cuts = new HashSet<>();
    private final Set<InetAddress> poweredOff = new HashSet<>();
    private final Map<InetAddress, Long> maxDelays = new HashMap<>();
    private final List<Runnable> heldPackets = new ArrayList<>();
    private int sockets;

    SimNetwork(Timeline time, int windowBytes) {
        this.time = time;
        this.windowBytes = windowBytes;
    }

    /// The most bytes that may be in flight or unread on a connection. A writer then waits.
    int windowBytes() {
        return windowBytes;
    }

    /// Returns an address of the range that RFC 5737 reserves for documentation.
    static InetAddress host(int number) {
        return InetAddress.ofLiteral("192.0.2." + number);
    }

    void listen(InetSocketAddress address, Consumer<SimSocket> accept) {
        listeners.put(address, accept);
    }

    void stopListening(InetSocketAddress address) {
        listeners.remove(address);
    }

    Optional<Consumer<SimSocket>> listenerAt(InetSocketAddress address) {
        return Optional.ofNullable(listeners.get(address));
    }

    /// Sends each new connection to a Service's address to its endpoint of that moment.
    void route(InetSocketAddress service, Supplier<InetSocketAddress> endpoint) {
        services.put(service, endpoint);
    }

    SimSocket connect(InetAddress from, InetSocketAddress to) {
        var local = new InetSocketAddress(from, FIRST_EPHEMERAL_PORT + (sockets++ % EPHEMERAL_PORTS));
        return SimSocket.connect(
                this, local, services.getOrDefault(to, () -> to).get());
    }

    /// Runs `arrival` after a random latency. A packet that cannot pass is held until it can, as TCP retransmits it.
    void send(InetAddress from, InetAddress to, Runnable arrival) {
        long maxDelay = maxDelays.getOrDefault(from, 0L) + maxDelays.getOrDefault(to, 0L);
        time.after(time.between(50 * MICROSECOND, MS + maxDelay), () -> {
            if (cuts.contains(new Route(from, to)) || poweredOff.contains(to)) {
                heldPackets.add(() -> send(from, to, arrival));
            } else {
                arrival.run();
            }
        });
    }

    /// Blocks one direction between two hosts.
    void cut(InetAddress from, InetAddress to) {
        cuts.add(new Route(from, to));
    }

    void delay(InetAddress host, long maxNanos) {
        maxDelays.put(host, maxNanos);
    }

    void powerOff(InetAddress host) {
        poweredOff.add(host);
    }

    void powerOn(InetAddress host) {
        if (poweredOff.remove(host)) {
            retransmit();
        }
    }

    /// Ends all cuts and delays.
    void heal() {
        cuts.clear();
        maxDelays.clear();
        retransmit();
    }

    private void retransmit() {
        heldPackets.forEach(packet -> time.after(time.between(0, 200 * MS), packet));
        heldPackets.clear();
    }
}
