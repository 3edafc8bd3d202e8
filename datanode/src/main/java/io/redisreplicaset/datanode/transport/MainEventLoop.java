package io.redisreplicaset.datanode.transport;

import io.netty.channel.ManualIoEventLoop;
import io.redisreplicaset.datanode.engine.Scheduler;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.resp.RequestBatch;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The event loop of the main thread, which owns the data.
///
/// ```
///   [ requests of all ready connections ] -> replies -> end-of-iteration tasks -> other output -> poll -> sleep
/// ```
public final class MainEventLoop {
    /// The size of one socket read: enough for a deep pipeline, and small enough for the CPU cache. A 64 KiB value fits
    /// with its key, which avoids a second read and a copy.
    public static final int READ_BYTES = 72 * 1024;

    /// The event loop's maximum sleep, even if no work is due.
    private static final long MAX_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ManualIoEventLoop loop;
    private final Transport kind;
    private final TlsPolicy encryption;
    private final HostResolver resolver;
    private final MainThreadQueue inbox;
    private final byte[] scratch = new byte[READ_BYTES];
    private final SharedReadBuffer readBuffer = new SharedReadBuffer(READ_BYTES);
    private final ReplyBatch replies = new ReplyBatch();
    private final IdlePolling idlePolling;
    private final ReadCoalescing readCoalescing = new ReadCoalescing();
    private final QueryBufferPool queryBufferPool = new QueryBufferPool();
    private final PrewarmedConnections spareUpstream = new PrewarmedConnections(this);
    private final List<Unflushed> unflushed = new ArrayList<>();
    private final Deque<RequestBatch> idleBatches = new ArrayDeque<>();
    private @Nullable Throwable failure;
    private volatile boolean isStopping;
    private final Clock clock;
    private volatile long iterationEndNanos;

    /// Must be called on the thread that will run the loop.
    public MainEventLoop(Transport kind, Clock clock, TlsPolicy encryption) {
        this(kind, clock, encryption, HostResolver.SYSTEM);
    }

    MainEventLoop(Transport kind, Clock clock, TlsPolicy encryption, HostResolver resolver) {
        HostResolver.keepAnswersForOneSecond();
        this.resolver = resolver;
        this.kind = kind;
        this.encryption = encryption;
        this.clock = clock;
        this.iterationEndNanos = clock.nanos();
        this.loop = kind.newMainLoop();
        this.idlePolling = new IdlePolling(clock, loop::runNow, LockSupport::parkNanos);
        // Wake the loop with an empty task, since a plain wakeup is lost if the loop is just about to sleep.
        this.inbox = new MainThreadQueue(() -> loop.execute(() -> {}));
    }

    public Transport kind() {
        return kind;
    }

    public TlsPolicy encryption() {
        return encryption;
    }

    public HostResolver resolver() {
        return resolver;
    }

    public PrewarmedConnections spareUpstream() {
        return spareUpstream;
    }

    public ManualIoEventLoop eventLoop() {
        return loop;
    }

    /// Returns a thread-safe executor that runs tasks on the main thread in FIFO order. An exception in a task stops
    /// the node, like any internal error; Netty would only log it. A closed loop drops the task, because a
    /// background thread can report its end after the main thread has stopped waiting for it.
    public Executor tasks() {
        return task -> {
            try {
                loop.execute(() -> runTask(task));
            } catch (RejectedExecutionException rejected) {
                if (!loop.isShutdown()) {
                    throw rejected;
                }
            }
        };
    }

    private void runTask(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error fault) {
            fail(fault);
        }
    }

    public MainThreadQueue inbox() {
        return inbox;
    }

    public long nanos() {
        return clock.nanos();
    }

    /// The buffer that holds input while it is parsed. All connections share it, since only the main thread parses.
    public byte[] scratch() {
        return scratch;
    }

    /// A read buffer for connections on this event loop to share.
    public SharedReadBuffer readBuffer() {
        return readBuffer;
    }

    /// All connections share one batch. A second one exists for the requests that are served during a long script.
    public RequestBatch borrowBatch() {
        return idleBatches.isEmpty() ? new RequestBatch() : idleBatches.pop();
    }

    public void returnBatch(RequestBatch batch) {
        batch.clear();
        idleBatches.push(batch);
    }

    public ReplyBatch replies() {
        return replies;
    }

    public ReadCoalescing readCoalescing() {
        return readCoalescing;
    }

    public QueryBufferPool queryBufferPool() {
        return queryBufferPool;
    }

    /// A connection with output that awaits a flush.
    public interface Unflushed {
        void flush();
    }

    /// Schedules a flush of the connection at the end of the event-loop iteration. This is for output that is not
    /// an immediate reply, such as a Pub/Sub message.
    public void flushLater(Unflushed connection) {
        unflushed.add(connection);
    }

    /// The monotonic time at which the last event-loop iteration ended. Thread-safe; used for liveness checks.
    public long lastIterationNanos() {
        return iterationEndNanos;
    }

    /// Runs until [#stop].
    public void run(Scheduler scheduler) {
        scheduler.onScriptYield(this::serve);
        while (!isStopping) {
            runReady(scheduler);
            endOfIteration(scheduler);
        }
        inbox.close();
        throwIfFailed();
        scheduler.flushStream();
        for (int i = 0; i < unflushed.size(); i++) {
            unflushed.get(i).flush();
        }
        loop.runNow();
        replies.flush();
    }

    /// Runs one iteration of [#run] without blocking, for a caller that controls the clock.
    ///
    /// @return how many nanoseconds may pass until the next iteration, unless I/O or a task arrives
    public long runOnce(Scheduler scheduler) {
        loop.runNow();
        endOfIteration(scheduler);
        throwIfFailed();
        long nanos = scheduler.maySleepNanos();
        return nanos <= 0 ? 0 : beforeSleep(scheduler, nanos);
    }

    private void throwIfFailed() {
        Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException("internal error on the main thread", cause);
        }
    }

    private void runReady(Scheduler scheduler) {
        long nanos = scheduler.maySleepNanos();
        boolean mayPause = readCoalescing.beginIteration(scheduler.commandsProcessed()) && !scheduler.isOnCommitPath();
        if (nanos <= 0) {
            // Poll without blocking. Netty's `run(0)` would block until an event arrives.
            loop.runNow();
            return;
        }
        // Never poll with io_uring. It reports completed writes as events, which would be mistaken for new requests.
        boolean foundWork = !kind.defersWrites() && idlePolling.run(nanos, mayPause);
        if (!foundWork) {
            loop.run(beforeSleep(scheduler, nanos));
        }
    }

    private static long beforeSleep(Scheduler scheduler, long nanos) {
        return Math.clamp(scheduler.beforeSleep(nanos), 1, MAX_SLEEP_NANOS);
    }

    /// Serves other clients while a long script runs, by running the event loop recursively. It must not be called
    /// while the outer loop is still reading sockets.
    private void serve() {
        loop.runNow();
        replies.flush();
        inbox.runBatch();
        flush();
        iterationEndNanos = clock.nanos();
    }

    private void endOfIteration(Scheduler scheduler) {
        replies.flush();
        inbox.runBatch();
        scheduler.endOfIteration();
        flush();
        scheduler.outputIsSent();
        iterationEndNanos = clock.nanos();
    }

    private void flush() {
        for (int i = 0; i < unflushed.size(); i++) {
            unflushed.get(i).flush();
        }
        unflushed.clear();
    }

    /// Stops the loop after an internal error, which [#run] then throws.
    public void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
        isStopping = true;
    }

    /// Closes all connections and the selector after [#run] has returned. Needed only if the process lives on.
    public void close() {
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
        while (!loop.isTerminated()) {
            loop.runNow();
        }
        readBuffer.release();
    }

    /// Makes [#run] return after the current iteration. Thread-safe.
    public void stop() {
        isStopping = true;
        loop.wakeup();
    }
}
