package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.ProcessExit;
import io.redisreplicaset.datanode.transport.OwnerLoop;

/// The end of the process, by way of the loop's end.
final class Exit implements ProcessExit {
    private final OwnerLoop loop;
    private Runnable stopListening = () -> {};
    private int code;

    Exit(OwnerLoop loop) {
        this.loop = loop;
    }

    /// What closes the listening sockets, on the owner's thread.
    void stopsListeningBy(Runnable action) {
        stopListening = action;
    }

    int code() {
        return code;
    }

    @Override
    public void exit(int wanted) {
        code = wanted;
        loop.stop();
    }

    @Override
    public void halt(int wanted) {
        if (loop.eventLoop().inEventLoop()) {
            // The kernel would close the listeners last: a client that was just cut off could connect once more.
            stopListening.run();
        }
        Runtime.getRuntime().halt(wanted);
    }
}
