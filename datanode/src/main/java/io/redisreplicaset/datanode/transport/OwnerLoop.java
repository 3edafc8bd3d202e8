package io.redisreplicaset.datanode.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.ManualIoEventLoop;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.Clock;
import io.redisreplicaset.datanode.engine.Engine;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The event loop whose thread owns the data.
///
/// ```
///   run: [ requests of all ready connections ] -> their replies -> end of turn -> flush who was written to -> sleep
/// ```
public final class OwnerLoop {
    /// What one read may take in: enough for a deep pipeline, small enough to stay in the cache. A value of
    /// 64 KiB fits with its key, and is spared a second read and a copy.
    static final int READ_BYTES = 72 * 1024;

    /// Sleeps no longer than this, whatever the engine says.
    private static final long MAX_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ManualIoEventLoop loop;
    private final TransportKind kind;
    private final Encryption encryption;
    private final OwnerInbox inbox;
    private final byte[] scratch = new byte[READ_BYTES];
    private final ReplyBatch replies = new ReplyBatch();
    private final Lingering lingering = new Lingering();
    private final SpareInput spareInput = new SpareInput();
    private final SpareLinks spareUpstream = new SpareLinks(this);
    private final List<Unflushed> unflushed = new ArrayList<>();
    private @Nullable Throwable failure;
    private volatile boolean isStopping;
    private final Clock clock;
    private volatile long turnNanos;

    /// Must be called on the thread that will run the loop.
    public OwnerLoop(TransportKind kind, Clock clock, Encryption encryption) {
        HostResolver.keepAnswersForOneSecond();
        this.kind = kind;
        this.encryption = encryption;
        this.clock = clock;
        this.turnNanos = clock.nanos();
        this.loop = new ManualIoEventLoop(Thread.currentThread(), kind.handlers());
        // A task, since a bare wake-up is lost on a loop that is only about to sleep.
        this.inbox = new OwnerInbox(() -> loop.execute(() -> {}));
    }

    public TransportKind kind() {
        return kind;
    }

    public Encryption encryption() {
        return encryption;
    }

    /// A socket for a link to another node or to a Sentinel. One with TLS counts as connected behind its handshake.
    Channel newLink() {
        return encryption.ofLink(kind.client(), Directives.TLS_REPLICATION);
    }

    /// Opens a connection on this loop that sends at once, and reads as much at a time as a client's does.
    Bootstrap dial(ChannelFactory<Channel> sockets) {
        return new Bootstrap()
                .group(loop)
                .channelFactory(sockets)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(READ_BYTES));
    }

    SpareLinks spareUpstream() {
        return spareUpstream;
    }

    Channel newPlainLink() {
        return kind.client();
    }

    public ManualIoEventLoop eventLoop() {
        return loop;
    }

    /// Runs tasks on the owner's thread, in the order in which they come; any thread may hand them over. The loop
    /// itself would only print what a task throws: this stops the node, as any fault of its own does.
    public Executor tasks() {
        return task -> loop.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error fault) {
                fail(fault);
            }
        });
    }

    OwnerInbox inbox() {
        return inbox;
    }

    long nanos() {
        return clock.nanos();
    }

    /// Where a read puts its bytes for as long as they are parsed; shared, since one thread parses.
    byte[] scratch() {
        return scratch;
    }

    ReplyBatch replies() {
        return replies;
    }

    SpareInput spareInput() {
        return spareInput;
    }

    /// A connection that was written to.
    interface Unflushed {
        void flush();
    }

    /// A connection was written to outside of its own burst; it is flushed at the end of the turn.
    void flushLater(Unflushed connection) {
        unflushed.add(connection);
    }

    /// When the last turn ended, by the monotonic clock; any thread may ask: this is how liveness is known.
    public long lastTurnNanos() {
        return turnNanos;
    }

    /// Runs until [#stop].
    public void run(Engine engine) {
        engine.servesMeanwhile(this::serve);
        while (!isStopping) {
            runReady(engine.maySleepNanos());
            replies.flush();
            inbox.runBatch();
            endOfTurn(engine);
        }
        inbox.close();
        Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException("the engine met a fault of its own", cause);
        }
        for (int i = 0; i < unflushed.size(); i++) {
            unflushed.get(i).flush();
        }
        loop.runNow();
        replies.flush();
    }

    private void runReady(long maySleepNanos) {
        if (maySleepNanos <= 0) {
            // Not run(0): that waits until something arrives.
            loop.runNow();
        } else if (maySleepNanos < Lingering.NANOS || !lingers()) {
            loop.run(Math.min(MAX_SLEEP_NANOS, maySleepNanos));
        }
    }

    /// @return whether anything has come meanwhile, and was run
    private boolean lingers() {
        // Where its own writes are events, the loop would always find something.
        if (kind.defersWrites() || !lingering.isWorthTrying()) {
            return false;
        }
        long end = clock.nanos() + Lingering.NANOS;
        while (loop.runNow() == 0) {
            if (clock.nanos() - end >= 0) {
                lingering.wasInVain();
                return false;
            }
        }
        lingering.hasFound();
        return true;
    }

    /// Reads all ready connections in the middle of a turn. That is possible behind the reading of a turn only.
    private void serve() {
        loop.runNow();
        replies.flush();
        inbox.runBatch();
        flush();
        turnNanos = clock.nanos();
    }

    private void endOfTurn(Engine engine) {
        engine.endOfTurn();
        flush();
        engine.outputIsSent();
        turnNanos = clock.nanos();
    }

    private void flush() {
        for (int i = 0; i < unflushed.size(); i++) {
            unflushed.get(i).flush();
        }
        unflushed.clear();
    }

    /// A fault of ours was met: [#run] ends by throwing it.
    void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
        isStopping = true;
    }

    /// Lets [#run] return after its present turn; any thread may call it.
    public void stop() {
        isStopping = true;
        loop.wakeup();
    }
}
