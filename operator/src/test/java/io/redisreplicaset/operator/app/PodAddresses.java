package io.redisreplicaset.operator.app;

import io.redisreplicaset.operator.TestFork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// An address for each pod, on this machine's loopback link and nowhere else.
///
/// An API server takes no loopback address for an endpoint, so the link is given others while the tests run; that is
/// root's to do. Anybody else's pods have loopback addresses, and their Service leads nowhere.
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

    /// Another pool that gives none of this one's addresses, and is closed by itself.
    PodAddresses share() {
        return new PodAddresses(counter);
    }

    synchronized String next() {
        int count = counter.incrementAndGet();
        String address = "10.77." + TestFork.index() + "." + count;
        // An earlier run may have been killed before it could take it away.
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
    }
}
