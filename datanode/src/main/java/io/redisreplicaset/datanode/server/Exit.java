package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.ProcessExit;
import io.redisreplicaset.datanode.transport.MainEventLoop;

/// Exits the process by stopping the event loop.
final class Exit implements ProcessExit {
    private final MainEventLoop loop;
    private Runnable stopListening = () -> {};
    private int code;

    Exit(MainEventLoop loop) {
        this.loop = loop;
    }

    /// Sets the action that closes the listening sockets. It runs on the main thread.
    void setListenerCloser(Runnable action) {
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
            // Close the listening sockets first. On exit the kernel closes them last, which would let a
            // just-disconnected client reconnect.
            stopListening.run();
        }
        Runtime.getRuntime().halt(wanted);
    }
}
