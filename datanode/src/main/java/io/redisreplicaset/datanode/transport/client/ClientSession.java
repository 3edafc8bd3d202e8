package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.SharedReadBuffer;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import io.redisreplicaset.datanode.transport.socket.ReadSwitch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// One client connection: parses requests, has the engine execute them, and writes the replies.
public final class ClientSession extends ChannelInboundHandlerAdapter implements Connection, MainEventLoop.Unflushed {

    private final Sessions sessions;
    private final MainEventLoop mainLoop;
    private final ClientInput input;
    private final OutputBufferLimiter outputGuard;
    private final SessionHandoff handoff;
    private final JoinedMessages messages = new JoinedMessages();
    private final ReadSwitch readSwitch = new ReadSwitch();
    private final AtomicLong sharedOutput = new AtomicLong();
    private final AtomicLong spilledOutput = new AtomicLong();

    private @Nullable ChannelHandlerContext context;
    private @Nullable Client client;
    private @Nullable Runnable afterFlush;

    private long totalOutputBytes;
    private long lastReadNumber;
    private boolean isReading;
    private boolean isUnflushed;
    private boolean isInBatch;
    private boolean isClosing;
    private boolean isGone;
    private boolean isProxied;
    private boolean isOnIoThread;
    private String remoteAddress = "?:0";
    private String localAddress = "?:0";
    private boolean isLoopback;

    public ClientSession(Sessions sessions, MainEventLoop mainLoop, SessionHandoff handoff) {
        this.sessions = sessions;
        this.handoff = handoff;
        this.mainLoop = mainLoop;
        this.input = new ClientInput(this, sessions, mainLoop);
        this.outputGuard = new OutputBufferLimiter(sessions);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        isOnIoThread = !ctx.executor().inEventLoop();
        ConnectionAddresses addresses = ConnectionAddresses.of(ctx.channel());
        remoteAddress = addresses.remote();
        localAddress = addresses.local();
        isLoopback = LocalClients.isLocal(ctx.channel(), sessions.settings());
        ClientSocket.of(ctx.channel()).ifPresent(socket -> socket.servedBy(this));
        client = sessions.connected(this);
        if (client != null && !isLoopback && ProtectedMode.refuses(sessions)) {
            send(ProtectedMode.REFUSAL, 0, ProtectedMode.REFUSAL.length);
            closeAfterFlush();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            sessions.stats().netInputBytes += bytes.readableBytes();
            sessions.stats().readsProcessed++;
            if (client == null || isClosing || client.isClosing()) {
                return;
            }
            isReading = true;
            if (input.receive(client, bytes)
                    && !isOnIoThread
                    && ctx.channel().config().getRecvByteBufAllocator() instanceof SharedReadBuffer buffer) {
                buffer.readOn();
            }
        } finally {
            bytes.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        isReading = false;
        if (isOnIoThread) {
            // Flush at the end of the event-loop iteration, so that the I/O thread is woken only once for all replies.
            markUnflushed();
        } else if (mainLoop.kind().defersWrites()) {
            // With io_uring, flush now instead of batching. A batched reply would not reach the kernel until the
            // event-loop iteration ends, so a long script could delay it.
            flush();
        } else {
            isInBatch = true;
            // Only these reads can lead to a pause. I/O threads and io_uring batch their reads themselves.
            lastReadNumber = mainLoop.readCoalescing().recordRead(lastReadNumber);
            mainLoop.replies().add(this, pendingBytes());
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (client != null) {
            sessions.recount(client);
        }
    }

    /// Like [#hasInputEnded], but without a system call: false until the close has been read.
    boolean hasReadClose() {
        return readSwitch.hasEnded();
    }

    boolean isReadingOn() {
        return readSwitch.isOn();
    }

    boolean runsLongScript() {
        return readSwitch.isOffFor(StopReason.LONG_SCRIPT);
    }

    void endOfBurst(Client activeClient) {
        handoff.endOfBurst(context, activeClient);
    }

    @Override
    public void resume() {
        readMore(true, StopReason.SENT_AHEAD);
        if (client != null) {
            input.runPending(client);
        }
        if (readSwitch.hasEnded()) {
            // The client has closed its sending side. `flush` is what closes such a connection, so schedule it even if
            // there are no replies.
            markUnflushed();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (runsLongScript()) {
            // The client's script is still running, so postpone the cleanup until it ends. The script may be inside a
            // MULTI that subscribes afterwards, and that subscription would never be removed.
            isGone = true;
            close();
            return;
        }
        Client activeClient = client;
        if (activeClient != null) {
            client = null;
            sessions.disconnected(activeClient);
        }
        isClosing = true;
        input.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ChannelActions.close(ctx);
            return;
        }
        // An internal error may have left the state inconsistent, so stop the node.
        mainLoop.fail(cause);
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        if (length > PreparedOutput.BUFFER_BYTES) {
            prepare(bytes, offset, length).send();
            return;
        }
        if (length == 0 || isClosing) {
            return;
        }
        if (reserveBuffer(length)) {
            write(copyToBuffer(bytes, offset, length));
        } else {
            PreparedOutput output = new PreparedOutput(this);
            output.appendUnreserved(bytes, offset, length);
            output.send();
        }
    }

    @Override
    public Outgoing prepare(byte[] bytes, int offset, int length) {

        PreparedOutput output = new PreparedOutput(this);
        output.append(bytes, offset, length);
        return output;
    }

    @Override
    public Outgoing prepare(RespWriter replies) {

        PreparedOutput output = new PreparedOutput(this);
        replies.writeTo(output);
        return output;
    }

    boolean isClosing() {
        return isClosing;
    }

    /// Adjusts the count of unsent bytes that refer to `source`. Thread-safe, because I/O threads call it when they
    /// release a buffer.
    void countOutput(SharedBytes source, int bytes) {
        if (!source.isChunk()) {
            sharedOutput.addAndGet(bytes);
        } else if (source.isOnDisk()) {
            spilledOutput.addAndGet(bytes);
        }
    }

    @Override
    public long spilledOutputBytes() {
        return spilledOutput.get();
    }

    @Override
    public long totalOutputBytes() {
        return totalOutputBytes;
    }

    @Override
    public long sharedOutputBytes() {
        return sharedOutput.get();
    }

    boolean reserveBuffer(int length) {
        return client == null || sessions.outputBudget().reserveBuffer(client, length);
    }

    boolean reserveOrClose(int length) {
        return client == null || sessions.outputBudget().reserveOrClose(client, length);
    }

    /// See [OutputBufferBudget#store].
    @Nullable
    SharedBytes storeOutput(byte[] bytes, int offset, int length) {
        return client == null ? null : sessions.outputBudget().store(client, bytes, offset, length);
    }

    /// Copies the bytes into a direct buffer. Closes the connection if none can be allocated.
    ByteBuf copyToBuffer(byte[] bytes, int offset, int size) {
        try {
            return context().alloc().directBuffer(size, size).writeBytes(bytes, offset, size);
        } catch (OutOfMemoryError _) {
            if (client != null && !isClosing) {
                sessions.limitReport().closed(client, pendingBytes() + size);
            }
            close();
            return Unpooled.EMPTY_BUFFER;
        }
    }

    void write(ByteBuf piece) {
        if (isClosing) {
            piece.release();
            return;
        }
        totalOutputBytes += piece.readableBytes();
        if (isUnflushed
                && piece.readableBytes() < Chunks.MIN_OFF_HEAP_BYTES
                && client != null
                && client.subscriptions().count() > 0) {
            messages.add(context(), piece);
        } else {
            messages.writeTo(context());
            ChannelActions.write(context(), piece);
        }
        if (!isReading) {
            markUnflushed();
        }
        outputGuard.check(this, client);
    }

    @Override
    public void enforceOutputLimit() {
        outputGuard.check(this, client);
    }

    @Override
    public void markProxied() {
        isProxied = true;
    }

    @Override
    public void acceptHandoff(byte[] state) {
        handoff.acceptState(state);
    }

    /// Starts serving a client that was waiting for a master or connected to the previous one (see
    /// [ProxiedClient]). Restores its connection state, then runs its pending requests in `unrun` and releases that
    /// buffer.
    public void takeOver(byte[] state, ByteBuf unrun) {
        Client activeClient = client;
        if (activeClient != null && !isClosing) {
            sessions.receive(activeClient, state);
            input.append(activeClient, unrun);
        }
        unrun.release();
    }

    @Override
    public boolean asksForMaster() {
        return isProxied || handoff.canHandOff();
    }

    @Override
    public boolean handOff(byte[] state, ByteBuffer waitingRequest) {
        if (isClosing || readSwitch.hasEnded() || !handoff.canHandOff()) {
            return false;
        }
        ByteBuf received = input.asReceived();
        if (received == null) {
            return false;
        }
        ChannelHandlerContext ctx = context();
        ByteBuf unrun = Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(waitingRequest), received);
        List<ByteBuf> readAhead = input.takeReadAhead();
        leaveBatch(ctx);
        channelInactive(ctx);
        context = null;
        handoff.handOff(ctx, state, unrun, readAhead);
        return true;
    }

    /// Called when the client blocks in a command such as BLPOP. If it has already closed its sending side, it is
    /// disconnected: it may be gone, and an element popped for it would be lost.
    @Override
    public void waitsForKeys() {
        if (client != null && readSwitch.hasEnded()) {
            client.closeAfterReply();
            markUnflushed();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            readSwitch.end();
            if (client != null && client.blockReason() instanceof BlockReason.ForKeys) {
                waitsForKeys();
            }
            flush();
        }
    }

    void markUnflushed() {
        if (!isUnflushed) {
            isUnflushed = true;
            mainLoop.flushLater(this);
        }
    }

    @Override
    public void flush() {
        isUnflushed = false;
        isInBatch = false;
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            messages.writeTo(ctx);
            sessions.stats().writesProcessed += pendingBytes() > 0 ? 1 : 0;
            ctx.flush();
        }
        Client activeClient = client;
        if (activeClient == null) {
            return;
        }
        sessions.recount(activeClient);
        if (afterFlush != null) {
            afterFlush.run();
        }
        if (!readSwitch.hasEnded() || activeClient.waitsForEndOfIteration()) {
            return;
        }
        boolean isAnswered = (input.isDone(activeClient) || activeClient.blockReason() instanceof BlockReason.ForKeys)
                && activeClient.heldBytes() == 0;
        if (isAnswered && (isProxied || pendingBytes() > 0)) {
            closeAfterFlush();
        } else if (!isProxied && (isAnswered || !isOnlySlowed(activeClient))) {
            close();
        }
    }

    /// Whether the client waits only where Redis would not make it wait, so that it is still owed its replies.
    private static boolean isOnlySlowed(Client activeClient) {
        return switch (activeClient.blockReason()) {
            case null -> true;
            case BlockReason.Postponed held -> held.reason().isFlowControl();
            case BlockReason.ForScan _, BlockReason.ForKeys _ -> true;
            case BlockReason.ForAcks _, BlockReason.ForDisk _, BlockReason.ForTransfer _, BlockReason.ForShutdown _ ->
                false;
        };
    }

    @Override
    public boolean hasInputEnded() {
        return readSwitch.hasEnded()
                || (context != null
                        && ClientSocket.of(channel())
                                .filter(ClientSocket::hasPeerClosed)
                                .isPresent());
    }

    @Override
    public boolean isBackedUp() {
        return input.isBackedUp();
    }

    @Override
    public boolean mayHideClose() {
        return !readSwitch.hasEnded() && input.mayHideClose();
    }

    @Override
    public void liftSocketLimits() {
        ClientSocket.of(channel()).ifPresent(ClientSocket::uninstall);
    }

    @Override
    public long pendingBytes() {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            return 0;
        }
        ChannelOutboundBuffer buffer = ctx.channel().unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes() + messages.bytes();
    }

    @Override
    public int inputBytes() {
        return input.residentBytes();
    }

    @Override
    public void discardInput() {
        input.clear();
    }

    @Override
    public int parsedInputBytes() {
        return input.parsedBytes();
    }

    @Override
    public int freeInputBytes() {
        return input.freeBytes();
    }

    @Override
    public void readMore(boolean enabled, StopReason why) {
        ChannelHandlerContext ctx = context;
        if (why == StopReason.NO_MEMORY && client != null) {
            input.setPaused(client, !enabled);
        } else if (ctx != null) {
            boolean wasOn = readSwitch.isOn();
            readSwitch.setReading(ctx.channel(), enabled, why);
            if (readSwitch.isOn() != wasOn) {
                input.readingChanged(!wasOn);
            }
        }
        if (!enabled && why == StopReason.HELD_REPLIES && client != null) {
            sessions.clients().beginsToWait(client);
        }
        if (enabled && why == StopReason.LONG_SCRIPT) {
            mainLoop.tasks().execute(() -> {
                if (isGone) {
                    channelInactive(context());
                } else if (client != null && !client.isClosing() && !client.isBlocked() && !runsLongScript()) {
                    resume();
                }
            });
        }
    }

    @Override
    public void closeAfterFlush() {
        ChannelHandlerContext ctx = context;
        if (ctx != null && !isClosing) {
            isClosing = true;
            messages.writeTo(ctx);
            ChannelActions.closeAfterWrites(ctx);
        }
    }

    @Override
    public void close() {
        if (context != null && !isClosing && (isOnIoThread || isUnflushed)) {
            // Send the pending replies now. They are normally flushed at the end of the event-loop iteration, but the
            // connection will be closed by then.
            messages.writeTo(context);
            context.flush();
        }
        abort();
    }

    /// Closes the connection immediately and drops unsent replies, for example when the client exceeds its output
    /// buffer limit.
    void abort() {
        isClosing = true;
        if (client != null) {
            // Mark the client as closing now. Netty reports the disconnect only later, and until then a blocked command
            // such as BLPOP could still be served.
            client.closeAfterReply();
        }
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            leaveBatch(ctx);
            ChannelActions.close(ctx);
        }
    }

    /// Sends the replies that are waiting for the batched flush. They would otherwise be lost if another client's
    /// command, such as CLIENT KILL, ends this session first.
    private void leaveBatch(ChannelHandlerContext ctx) {
        messages.writeTo(ctx);
        if (isInBatch) {
            isInBatch = false;
            ctx.flush();
        }
    }

    /// Ends this session before it has read any input. The socket stays open, so that a new session can take it
    /// over.
    ///
    /// @return false if the connection is already closing, for example because the client was rejected
    public boolean withdraw() {
        boolean isOpen = client != null && !isClosing;
        if (isOpen) {
            sessions.stats().connectionsReceived--;
        }
        channelInactive(context());
        context = null;
        return isOpen;
    }

    public void afterFlush(Runnable task) {
        afterFlush = task;
    }

    /// The engine's state for this client; null once the connection is refused or closed.
    @Nullable
    public Client client() {
        return client;
    }

    Channel channel() {
        return context().channel();
    }

    public ChannelHandlerContext context() {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            throw new IllegalStateException("the client session is not active");
        }
        return ctx;
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String localAddress() {
        return localAddress;
    }

    @Override
    public boolean isLoopback() {
        return isLoopback;
    }

    @Override
    public int descriptor() {
        return ConnectionAddresses.descriptor(channel());
    }
}
