package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.transport.MainEventLoop;

/// Exits the process by stopping the event loop.
public final class Exit implements ProcessExit {
    private final MainEventLoop loop;
    private Runnable stopListening = () -> {};
    private int code;

    public Exit(MainEventLoop loop) {
        this.loop = loop;
    }

    /// Sets the action that closes the listening sockets. It runs on the main thread.
    public void setListenerCloser(Runnable action) {
        stopListening = action;
    }

    public int code() {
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
            // Stop listening before exiting. The kernel closes client sockets before listening ones, so a disconnected
            // client could otherwise reconnect to the dying process.
            stopListening.run();
        }
        Runtime.getRuntime().halt(wanted);
    }
}
