package io.redisreplicaset.datanode.transport;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Implements `io-threads`: extra threads that read and write client sockets. Those system calls are the main cost of
/// small requests.
///
/// The main thread parses requests and encodes replies. Both take little more than one pass over the bytes, which
/// costs no more than fetching the result from another core.
public final class IoThreads {
    private static final long FLUSH_MILLIS = 1000;

    private final EventLoopGroup loops;
    private final Map<EventExecutor, SharedReadBuffer> readBuffers = new HashMap<>();

    public IoThreads(int count, Transport kind) {
        loops = new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory("io", true), kind.handlers());
        loops.forEach(loop -> readBuffers.put(loop, new SharedReadBuffer(MainEventLoop.READ_BYTES)));
    }

    public EventLoopGroup loops() {
        return loops;
    }

    public SharedReadBuffer readBufferOf(EventLoop loop) {
        return Objects.requireNonNull(readBuffers.get(loop));
    }

    /// Waits until the I/O threads have attempted all queued writes. Called before the process exits.
    public void flush() {
        loops.forEach(loop -> loop.submit(() -> {}).awaitUninterruptibly(FLUSH_MILLIS));
    }
}
