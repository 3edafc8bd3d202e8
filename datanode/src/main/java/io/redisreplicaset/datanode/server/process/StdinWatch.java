package io.redisreplicaset.datanode.server.process;

import java.io.IOException;

/// Shuts the node down when stdin closes. The supervising process holds the other end of the pipe, so this detects its
/// death, even by SIGKILL.
public final class StdinWatch {
    private StdinWatch() {}

    public static void start(Runnable whenClosed) {
        Thread.ofPlatform().daemon().name("stdin").start(() -> {
            try {
                while (System.in.read() >= 0) {
                    // Input is discarded; only EOF matters.
                }
            } catch (IOException broken) {
                // Treat a read error as EOF.
            }
            whenClosed.run();
        });
    }
}
