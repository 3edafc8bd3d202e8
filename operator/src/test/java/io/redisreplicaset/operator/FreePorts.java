package io.redisreplicaset.operator;

import io.redisreplicaset.testing.TestFork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/// Finds currently unused loopback ports below the ephemeral port range.
@NullMarked
public final class FreePorts {
    private static final int PORTS = 12_000 / TestFork.MAX_FORKS;
    private static final int LOWEST = 20_000 + TestFork.index() * PORTS;
    private static final int TRIES = 200;

    /// The offset from `LOWEST` at which the next search starts.
    private static int cursor = new Random().nextInt(PORTS);

    private FreePorts() {}

    /// Returns the first of `count` consecutive free ports. Successive calls advance through the range, because
    /// the process that got the previous ports may not have bound them yet.
    public static synchronized int findConsecutive(int count) {
        for (int attempt = 0; attempt < TRIES; attempt++) {
            if (cursor + count > PORTS) {
                cursor = 0;
            }
            int first = LOWEST + cursor;
            cursor += count;
            if (areFree(first, count)) {
                return first;
            }
        }
        throw new IllegalStateException("no " + count + " free ports in a row");
    }

    public static boolean areFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.setReuseAddress(true);
                probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            } catch (IOException taken) {
                return false;
            }
        }
        return true;
    }
}
