package io.redisreplicaset.operator.sim.engine;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.ServerChannel;
import io.netty.util.concurrent.Ticker;
import io.redisreplicaset.datanode.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// A Netty transport on a [SimNetwork], for one process. Its event loop runs on virtual time and never blocks.
final class SimTransport implements Transport {
    /// Heap buffers, because a killed process releases nothing, and only the GC can free them then.
    static final ByteBufAllocator ALLOCATOR = new AbstractByteBufAllocator() {
        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            return new UnpooledHeapByteBuf(this, initialCapacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            return newHeapBuffer(initialCapacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    };

    /// An open file descriptor.
    interface Descriptor {
        /// Passes what the kernel holds to the channel's pipeline, and returns whether there was anything.
        boolean poll();

        /// Closes the descriptor behind the channel's back, because its process has ended.
        void abort(boolean isPowerCut);
    }

    private final SimNetwork network;
    private final InetAddress host;
    private final Runnable wake;
    private final Loop loop;
    private final Set<Descriptor> descriptors = new LinkedHashSet<>();

    /// As with epoll, an iteration polls only the descriptors whose state has changed, or that had input last time.
    private final SequencedSet<Descriptor> ready = new LinkedHashSet<>();

    private boolean isAborted;

    /// @param wake schedules an event-loop iteration
    SimTransport(Timeline time, SimNetwork network, InetAddress host, Runnable wake) {
        this.network = network;
        this.host = host;
        this.wake = wake;
        this.loop = new Loop(_ -> new Poller(), new VirtualTicker(time));
    }

    SimNetwork network() {
        return network;
    }

    void markReady(Descriptor descriptor) {
        ready.add(descriptor);
    }

    /// Reports an event of the kernel, which ends the event loop's sleep.
    void wake(Descriptor descriptor) {
        markReady(descriptor);
        wake.run();
    }

    SimSocket connect(InetSocketAddress to) throws IOException {
        if (isAborted) {
            throw new IOException("the process has ended");
        }
        return network.connect(host, to);
    }

    void add(Descriptor descriptor) {
        descriptors.add(descriptor);
    }

    void remove(Descriptor descriptor) {
        descriptors.remove(descriptor);
    }

    boolean isAborted() {
        return isAborted;
    }

    /// Disconnects the process. Nothing that it does afterwards reaches the network.
    void abort(boolean isPowerCut) {
        isAborted = true;
        descriptors.forEach(descriptor -> descriptor.abort(isPowerCut));
        descriptors.clear();
    }

    long nanosUntilNextTimer() {
        return loop.nanosUntilNextTimer();
    }

    @Override
    public boolean defersWrites() {
        return false;
    }

    /// False, so that the data node starts no standby thread.
    @Override
    public boolean canMoveConnections() {
        return false;
    }

    @Override
    public IoHandlerFactory handlers() {
        throw new UnsupportedOperationException("the simulation has no I/O threads");
    }

    @Override
    public ManualIoEventLoop newMainLoop() {
        return loop;
    }

    @Override
    public ServerChannel server() {
        return new SimServerChannel(this);
    }

    @Override
    public Channel client() {
        return new SimChannel(this);
    }

    @Override
    public ServerChannel unixServer() {
        throw new IllegalArgumentException("the simulation has no Unix sockets");
    }

    /// A channel configuration that accepts and ignores socket options.
    static class Config extends DefaultChannelConfig {
        Config(Channel channel) {
            super(channel);
        }

        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            super.setOption(option, value);
            return true;
        }

        @Override
        public ByteBufAllocator getAllocator() {
            return ALLOCATOR;
        }
    }

    private static final class Loop extends ManualIoEventLoop {
        Loop(IoHandlerFactory handlers, Ticker ticker) {
            super(null, Thread.currentThread(), handlers, ticker);
        }

        long nanosUntilNextTimer() {
            long deadline = nextScheduledTaskDeadlineNanos();
            return deadline < 0 ? Long.MAX_VALUE : deadline - ticker().nanoTime();
        }
    }

    private final class VirtualTicker implements Ticker {
        private final Timeline time;
        private long lateNanos;

        VirtualTicker(Timeline time) {
            this.time = time;
        }

        @Override
        public long initialNanoTime() {
            return 0;
        }

        /// Runs by itself after the process has ended, because Netty closes a loop only once some time has passed.
        @Override
        public long nanoTime() {
            lateNanos += isAborted ? 1 : 0;
            return time.now() + lateNanos;
        }

        @Override
        public void sleep(long delay, TimeUnit unit) {
            throw new UnsupportedOperationException("the simulation's only thread must not sleep");
        }
    }

    private final class Poller implements IoHandler {
        @Override
        public int run(IoHandlerContext context) {
            int events = 0;
            for (int left = ready.size(); left > 0; left--) {
                Descriptor descriptor = ready.removeFirst();
                if (descriptors.contains(descriptor) && descriptor.poll()) {
                    markReady(descriptor);
                    events++;
                }
            }
            return events;
        }

        @Override
        public IoRegistration register(IoHandle handle) {
            throw new UnsupportedOperationException("a real socket must not join the simulation");
        }

        @Override
        public void wakeup() {}

        @Override
        public boolean isCompatible(Class<? extends IoHandle> handleType) {
            return false;
        }
    }
}
