package io.redisreplicaset.datanode.transport.standby;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.redisreplicaset.datanode.engine.member.BusyResponder;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.StandbyThread;
import io.redisreplicaset.datanode.transport.client.ClientSession;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A second event loop that answers the operator and other nodes while the main thread is busy. It never waits for the
/// main thread.
///
/// It accepts all connections on the Redis port, but keeps only the control connections: the operator's and incoming
/// heartbeats ([ControlConnection]). A client socket goes to its "home loop" (the main loop or an I/O thread), so
/// clients pay no extra cost.
///
/// ```
///   accepted --main thread is free--> home loop --first bytes of a control connection--> this loop
///       '------main thread is busy--> this loop, without a session --main thread is free--> home loop, or stays
/// ```
/// Methods run on this loop unless documented otherwise.
public final class StandbyLoop {

    /// Accepting pauses while this many accepted connections are not yet registered with an event loop.
    private static final int MAX_ARRIVALS = 256;

    /// The maximum number of new connections that may wait for a busy main thread. At the limit, the oldest
    /// unauthenticated one is closed.
    private static final int MAX_WAITING_CONNECTIONS = 1024;

    /// A connection may wait at least this long for the main thread before it is closed to admit a newer one. A
    /// short delay therefore drops no connections, even if many arrive at once.
    private static final long MIN_STAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long TICK_MILLIS = 50;
    private static final long PUSH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FLUSH_MILLIS = 1000;

    private record Arrival(Channel channel, EventLoop home) {}

    private static final class WaitingConnection {
        final long cameNanos;
        boolean isLoggedIn;

        /// The callback that finishes setting up this connection when the main thread is no longer busy. Null
        /// during the TLS handshake.
        @Nullable
        Runnable resume;

        WaitingConnection(long cameNanos) {
            this.cameNanos = cameNanos;
        }
    }

    private final MainEventLoop mainLoop;
    private final BusyResponder responder;
    private final Supplier<ClientSession> sessions;
    private final EventLoop loop;
    private final AtomicLong heldBytes = new AtomicLong();

    /// Accepted connections that are not yet registered with an event loop. The main thread normally registers
    /// them. While it is busy, this class's thread does.
    private final Queue<Arrival> arrivals = new LinkedBlockingQueue<>();

    private final Map<Channel, WaitingConnection> waitingConnections = new LinkedHashMap<>();
    private final Set<ControlConnection> connections = new LinkedHashSet<>();
    private final Set<Channel> pausedListeners = new LinkedHashSet<>();
    private final AtomicBoolean isMainCalled = new AtomicBoolean();
    private boolean wasBusy;
    private long nextPushNanos;

    /// Starts the thread that answers the operator and peers while the main thread is busy. Called on the main thread.
    public StandbyLoop(MainEventLoop mainLoop, BusyResponder responder, Supplier<ClientSession> sessions) {
        this.mainLoop = mainLoop;
        this.responder = responder;
        this.sessions = sessions;
        ThreadFactory threads = StandbyThread::new;
        this.loop = new MultiThreadIoEventLoopGroup(1, threads, mainLoop.kind().handlers()).next();
        Future<?> _ = loop.scheduleWithFixedDelay(this::tickOrFail, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    public EventLoop eventLoop() {
        return loop;
    }

    MainEventLoop mainLoop() {
        return mainLoop;
    }

    BusyResponder responder() {
        return responder;
    }

    /// Creates the client session for a new connection. Thread-safe.
    ClientSession newSession() {
        return sessions.get();
    }

    /// Creates a buffer that holds a connection's input until the main thread can process it. All these buffers
    /// share one memory limit. Thread-safe.
    HeldInput newInput() {
        return new HeldInput(heldBytes);
    }

    // ---- Accepting connections, and handing clients to the main thread

    /// Creates the Netty handler that accepts new connections.
    ///
    /// @param prepare configures an accepted channel, and returns the event loop to use if it is an ordinary client
    /// @return the handler to install on a listening socket
    public ChannelHandler acceptor(Function<Channel, EventLoop> prepare) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object accepted) {
                Channel channel = (Channel) accepted;
                arrivals.add(new Arrival(channel, prepare.apply(channel)));
                callMain();
                if (responder.isNeeded()) {
                    takeArrivals();
                }
                if (arrivals.size() >= MAX_ARRIVALS && pausedListeners.add(ctx.channel())) {
                    ctx.channel().config().setAutoRead(false);
                }
            }
        };
    }

    /// Asks the main thread to register the accepted connections. At most one such task is queued, however long that
    /// thread is busy.
    private void callMain() {
        if (isMainCalled.compareAndSet(false, true)) {
            mainLoop.tasks().execute(() -> {
                isMainCalled.set(false);
                for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
                    ChannelFuture _ = next.home.register(next.channel);
                }
                loop.execute(this::mainIsBack);
            });
        }
    }

    private void mainIsBack() {
        List<Runnable> due = new ArrayList<>();
        waitingConnections
                .values()
                .removeIf(waitingConnection -> waitingConnection.resume != null && due.add(waitingConnection.resume));
        due.forEach(Runnable::run);
        resumeAccepting();
    }

    private void takeArrivals() {
        while (!arrivals.isEmpty() && (waitingConnections.size() < MAX_WAITING_CONNECTIONS || closeOldestWaiting())) {
            Arrival next = arrivals.poll();
            if (next != null) {
                Channel channel = next.channel;
                waitingConnections.put(channel, new WaitingConnection(mainLoop.nanos()));
                ChannelFuture _ = loop.register(channel);
                ChannelFuture _ =
                        channel.closeFuture().addListener(_ -> loop.execute(() -> waitingConnections.remove(channel)));
            }
        }
        resumeAccepting();
    }

    private boolean closeOldestWaiting() {
        Optional<Channel> oldest = waitingConnections.entrySet().stream()
                .filter(entry -> !entry.getValue().isLoggedIn)
                .findFirst()
                .filter(entry -> mainLoop.nanos() - entry.getValue().cameNanos >= MIN_STAY_NANOS)
                .map(Map.Entry::getKey);
        oldest.ifPresent(channel -> {
            waitingConnections.remove(channel);
            ChannelActions.close(channel);
        });
        return oldest.isPresent();
    }

    private void resumeAccepting() {
        if (arrivals.size() < MAX_ARRIVALS) {
            pausedListeners.forEach(listener -> listener.config().setAutoRead(true));
            pausedListeners.clear();
        }
    }

    /// Runs `resume` on this event loop when the main thread is no longer busy. If the channel is not among the
    /// waiting connections, `resume` runs immediately. A second call for the same channel replaces the callback.
    void whenMainIsBack(Channel channel, Runnable resume) {
        WaitingConnection waitingConnection = waitingConnections.get(channel);
        if (waitingConnection == null) {
            resume.run();
        } else {
            waitingConnection.resume = resume;
            callMain();
        }
    }

    void loggedIn(Channel channel) {
        WaitingConnection waitingConnection = waitingConnections.get(channel);
        if (waitingConnection != null) {
            waitingConnection.isLoggedIn = true;
        }
    }

    // ---- Serving operator and heartbeat connections

    void add(ControlConnection connection) {
        connections.add(connection);
    }

    void remove(ControlConnection connection) {
        connections.remove(connection);
    }

    private void tickOrFail() {
        try {
            tick();
        } catch (RuntimeException fault) {
            fail(fault);
        }
    }

    private void tick() {
        boolean isBusy = responder.isNeeded();
        if (isBusy) {
            takeArrivals();
            long nowNanos = mainLoop.nanos();
            boolean pushes = !wasBusy || nowNanos >= nextPushNanos;
            if (pushes) {
                nextPushNanos = nowNanos + PUSH_NANOS;
            }
            for (ControlConnection connection : List.copyOf(connections)) {
                connection.answerIfBusy();
                if (pushes) {
                    connection.push(wasBusy ? "alive" : "busy");
                }
            }
        }
        wasBusy = isBusy;
    }

    /// Closes a connection that threw an exception and has no client session to handle it. Thread-safe.
    void failed(ChannelHandlerContext ctx, Throwable cause) {
        ChannelActions.close(ctx);
        if (!(cause instanceof IOException || cause instanceof OutOfMemoryError)) {
            fail(cause);
        }
    }

    private void fail(Throwable fault) {
        mainLoop.tasks().execute(() -> mainLoop.fail(fault));
    }

    /// Waits until this loop has attempted all queued writes. Called on the main thread before the process exits.
    public void flush() {
        loop.submit(() -> {}).awaitUninterruptibly(FLUSH_MILLIS);
    }
}
