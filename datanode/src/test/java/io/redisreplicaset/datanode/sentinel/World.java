package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.RespValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Simulates Sentinels and servers in virtual time, on a network with seeded faults. Ports identify the processes.
final class World {
    static final String HOST = "10.0.0.1";

    /// A simulated process that accepts connections.
    abstract static class Endpoint {
        final World world;
        final int port;
        boolean isUp = true;

        /// The side of the network partition. No message passes between different sides.
        int side;

        Endpoint(World world, int port) {
            this.world = world;
            this.port = port;
        }

        abstract RespValue serve(Pipe pipe, List<String> words);

        void kill() {
            isUp = false;
            world.cut(pipe -> pipe.caller.equals(this) || pipe.callee.equals(this));
        }
    }

    /// One connection. Messages arrive in order, and once one is lost, all later ones are lost too.
    final class Pipe {
        final SimSentinel caller;
        final Endpoint callee;
        boolean isSubscribed;
        private final SentinelMachine machine;
        private final long connection;
        private long lastArrival;
        private boolean isSilent;

        Pipe(SimSentinel caller, long connection, Endpoint callee) {
            this.caller = caller;
            this.machine = caller.machine;
            this.connection = connection;
            this.callee = callee;
        }

        private void carry(Runnable arrival) {
            isSilent |= caller.side != callee.side || happens(lossRate);
            if (!isSilent) {
                lastArrival = Math.max(lastArrival, now + 1 + (happens(lateRate) ? random.nextInt(1500) : 0));
                after(lastArrival - now, () -> {
                    if (pipes.contains(this)) {
                        arrival.run();
                    }
                });
            }
        }

        void send(List<String> words) {
            carry(() -> answer(callee.serve(this, words)));
            if (happens(duplicateRate) && Set.of("SENTINEL", "PUBLISH").contains(words.getFirst())) {
                after(random.nextInt(8000), () -> {
                    if (callee.isUp) {
                        callee.serve(this, words);
                    }
                });
            }
        }

        void answer(RespValue value) {
            carry(() -> caller.deliver(machine, it -> it.received(connection, value)));
        }
    }

    private record Due(long at, long order, Runnable action) {}

    final SplittableRandom random;
    final List<SimServer> servers = new ArrayList<>();
    final List<SimSentinel> sentinels = new ArrayList<>();
    final Set<Pipe> pipes = new LinkedHashSet<>();
    final List<String> trace = new ArrayList<>();
    final Map<Long, Integer> leaders = new TreeMap<>();
    final TreeMap<Long, Integer> masters = new TreeMap<>(Map.of(0L, 6380));
    long now;
    double lossRate;
    double lateRate;
    double duplicateRate;

    private final PriorityQueue<Due> eventQueue =
            new PriorityQueue<>(Comparator.comparingLong(Due::at).thenComparingLong(Due::order));
    private long lastOrder;

    private World(long seed) {
        random = new SplittableRandom(seed);
    }

    /// Creates three servers and `sentinelCount` Sentinels, and runs them until they have discovered each other.
    static World converged(long seed, int sentinelCount, int quorum, String... more) {
        World world = new World(seed);
        for (int i = 0; i < 3; i++) {
            world.servers.add(new SimServer(world, 6380 + i, i == 0 ? 0 : 6380));
        }
        List<String> file = new ArrayList<>(List.of(
                "sentinel monitor m " + HOST + " 6380 " + quorum,
                "sentinel down-after-milliseconds m 1000",
                "sentinel failover-timeout m 4000"));
        file.addAll(List.of(more));
        for (int i = 0; i < sentinelCount; i++) {
            world.sentinels.add(new SimSentinel(world, 26380 + i, file));
            world.run(world.random.nextInt(100));
        }
        world.run(3000);
        world.trace.clear();
        return world;
    }

    Stream<Endpoint> endpoints() {
        return Stream.concat(servers.stream(), sentinels.stream());
    }

    boolean happens(double rate) {
        return random.nextDouble() < rate;
    }

    void after(long millis, Runnable action) {
        eventQueue.add(new Due(now + millis, lastOrder++, action));
    }

    void run(long millis) {
        long end = now + millis;
        while (!eventQueue.isEmpty() && eventQueue.element().at() <= end) {
            Due next = eventQueue.remove();
            now = next.at();
            next.action().run();
        }
        now = end;
    }

    void connect(SimSentinel caller, long connection, int port) {
        SentinelMachine machine = caller.machine;
        Optional<Endpoint> callee = endpoints()
                .filter(party -> party.port == port && party.isUp && party.side == caller.side)
                .findFirst();
        if (callee.isEmpty()) {
            after(1, () -> caller.deliver(machine, it -> it.disconnected(connection)));
            return;
        }
        Pipe pipe = new Pipe(caller, connection, callee.get());
        pipes.add(pipe);
        caller.pipes.put(connection, pipe);
        after(1, () -> caller.deliver(machine, it -> it.connected(connection, HOST)));
    }

    void cut(Predicate<Pipe> which) {
        for (Pipe pipe : pipes.stream().filter(which).toList()) {
            pipes.remove(pipe);
            after(1, () -> pipe.caller.deliver(pipe.machine, it -> it.disconnected(pipe.connection)));
        }
    }

    void note(int port, String text) {
        trace.add(now + " " + port + " " + text);
    }

    /// Returns the trace with shortened IDs and without the common host address.
    String traceText() {
        return String.join("\n", trace).replaceAll("0{35}(\\d{5})", "id$1").replaceAll(Pattern.quote(HOST) + "[ :]", "")
                + "\n";
    }
}
