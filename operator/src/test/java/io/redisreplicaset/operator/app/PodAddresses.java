package io.redisreplicaset.operator.app;

import io.redisreplicaset.testing.TestFork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// Allocates an IP address for each pod, on this machine's loopback interface only.
///
/// The API server rejects loopback addresses in endpoints, so other addresses are added to the interface while the
/// tests run. That requires root. Without root, pods get loopback addresses and their Service has no endpoints.
@NullMarked
final class PodAddresses implements AutoCloseable {
    private final List<String> given = new ArrayList<>();
    private final AtomicInteger counter;

    PodAddresses() {
        this(new AtomicInteger());
    }

    private PodAddresses(AtomicInteger counter) {
        this.counter = counter;
    }

    /// Returns another pool, whose addresses do not overlap with this one's. It must be closed separately.
    PodAddresses share() {
        return new PodAddresses(counter);
    }

    synchronized String next() {
        int count = counter.incrementAndGet();
        String address = "10.77." + TestFork.index() + "." + count;
        // Use `replace`, because a killed test run may have left the address behind.
        if (!change("replace", address)) {
            return "127.77." + TestFork.index() + "." + count;
        }
        given.add(address);
        return address;
    }

    /// Whether an EndpointSlice may hold an address like this.
    static boolean isForEndpoints(String address) {
        return !address.startsWith("127.");
    }

    private static boolean change(String verb, String address) {
        try {
            return new ProcessBuilder("ip", "address", verb, address + "/32", "dev", "lo")
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
            return false;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }

    @Override
    public synchronized void close() {
        for (String address : given) {
            boolean _ = change("delete", address);
        }
        given.clear();
    }
}
