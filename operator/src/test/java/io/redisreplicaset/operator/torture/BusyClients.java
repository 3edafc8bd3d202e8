package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.RespReply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// The faults that an application causes with ordinary commands: long scripts, and a paused replica. Thread-safe.
final class BusyClients {
    /// A writing script increments this key first and decrements it last, so only half a script leaves it above 0.
    static final String UNFINISHED_SCRIPTS = "unfinished-scripts";

    /// Far above the set's busy timeout. A script that outlasts it keeps the set from becoming healthy.
    private static final Duration SCRIPT_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(2);
    private static final int RETRY_MILLIS = 100;

    private static final String ENDLESS_LOOP = "while true do end\n";
    private static final String TIMED_LOOP = """
            local function millis()
              local now = redis.call('TIME')
              return now[1] * 1000 + now[2] / 1000
            end
            local deadline = millis() + ARGV[1]
            while millis() < deadline do end
            """;

    private final SetAccess set;
    private final Map<Event, List<Thread>> running = new ConcurrentHashMap<>();

    BusyClients(SetAccess set) {
        this.set = set;
    }

    void begin(Event event, List<String> nodes) throws IOException {
        if (event.fault() == Fault.STALL) {
            for (String node : nodes) {
                pause(node, event.lastingMillis());
            }
        } else {
            running.put(
                    event,
                    nodes.stream()
                            .map(node ->
                                    Thread.ofVirtual().name(event.toString()).start(() -> runScript(event, node)))
                            .toList());
        }
    }

    /// Waits until the clients of this event have a reply or have lost their connections. A pause ends by itself.
    void end(Event event) {
        try {
            for (Thread client : running.getOrDefault(event, List.of())) {
                client.join();
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause(String node, int millis) throws IOException {
        try (NodeConnection connection = set.connectTo(node)) {
            List<String> words = List.of("CLIENT", "PAUSE", String.valueOf(millis), "WRITE");
            if (connection.call(PAUSE_TIMEOUT, words) instanceof RespReply.Failure(String error)) {
                throw new IOException(node + " answered " + error);
            }
        }
    }

    /// Retries while the fault lasts. A timed script that is retried runs only for the rest of that time.
    private void runScript(Event event, String node) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(event.lastingMillis());
        try {
            for (long left = deadline - System.nanoTime(); left > 0; left = deadline - System.nanoTime()) {
                try (NodeConnection connection =
                        event.fault().isWritingScript() ? set.connectToMaster() : set.connectTo(node)) {
                    connection.call(SCRIPT_TIMEOUT, command(event, TimeUnit.NANOSECONDS.toMillis(left)));
                } catch (IOException lost) {
                    // A closed connection is retried, as an error reply is.
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            }
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    /// A data node refuses to repeat a call that it has killed. The retries of an endless script are identical, as an
    /// application's would be, and those of another event are not.
    private static List<String> command(Event event, long remainingMillis) {
        Fault fault = event.fault();
        boolean isEndless = fault == Fault.ENDLESS_SCRIPT || fault == Fault.ENDLESS_WRITING_SCRIPT;
        String loop = isEndless ? ENDLESS_LOOP : TIMED_LOOP;
        long millis = isEndless ? event.atMillis() : remainingMillis;
        if (!fault.isWritingScript()) {
            return List.of("EVAL_RO", loop, "0", String.valueOf(millis));
        }
        String script = "redis.call('INCR', KEYS[1])\n" + loop + "return redis.call('DECR', KEYS[1])";
        return List.of("EVAL", script, "1", UNFINISHED_SCRIPTS, String.valueOf(millis));
    }
}
