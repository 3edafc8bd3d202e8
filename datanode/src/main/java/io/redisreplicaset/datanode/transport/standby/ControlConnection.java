package io.redisreplicaset.datanode.transport.standby;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.member.BusyResponder;
import io.redisreplicaset.datanode.resp.RequestParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.StandbyThread;
import io.redisreplicaset.datanode.transport.client.ClientSession;
import io.redisreplicaset.datanode.transport.client.IoThreadBridge;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A connection from the operator, or a heartbeat connection from another node. A separate thread, the [StandbyLoop],
/// does its I/O. The main thread normally executes its requests. While the main thread is busy, the [BusyResponder]
/// answers those that it supports.
///
/// Both threads take requests from one buffer, under this object's lock. The standby thread waits until the main thread
/// has answered all that it took, so replies stay in order and none is sent twice.
final class ControlConnection extends ChannelInboundHandlerAdapter {
    /// Reading from the socket pauses while this many bytes of input are waiting for the main thread.
    private static final int MAX_WAITING_BYTES = 2 * StandbyThread.READ_BYTES;

    private final StandbyLoop standby;
    private final BusyResponder responder;

    // This field and the next two are used only by the thread that does this connection's I/O.
    private @Nullable ChannelHandlerContext context;
    private @Nullable Runnable delivery;
    private boolean hasInputEnded;

    // Requests that have not been answered yet. The I/O thread and the main thread share this field and the following
    // ones, under this object's lock.
    private final HeldInput input;
    private BusyResponder.@Nullable Login login = BusyResponder.Login.ANONYMOUS;
    private boolean hasLoginChanged;
    private boolean isDeliveryQueued;
    private boolean isReadingPaused;
    private long deliveries;

    /// Whether the main thread has taken requests from this connection that it may not have answered yet. Main
    /// thread only.
    private boolean isSessionAtWork;

    ControlConnection(StandbyLoop standby) {
        this.standby = standby;
        this.responder = standby.responder();
        this.input = standby.newInput();
    }

    private ChannelHandlerContext context() {
        return Objects.requireNonNull(context);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        standby.add(this);
        standby.whenMainIsBack(ctx.channel(), this::attachSession);
    }

    private void attachSession() {
        ChannelHandlerContext ctx = context();
        if (!ctx.channel().isActive()) {
            return;
        }
        ClientSession session = standby.newSession();
        session.afterFlush(() -> handBack(session));
        IoThreadBridge handover = IoThreadBridge.withoutWaiting(standby.mainLoop(), session);
        ChannelHandlerContext ofSession = ctx.pipeline().addLast(handover).lastContext();
        delivery = () -> deliver(session, handover, ofSession);
        ctx.fireChannelActive();
        queueDelivery();
        if (hasInputEnded) {
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    @Override
    public synchronized void channelRead(ChannelHandlerContext ctx, Object message) {
        if (!ctx.channel().isOpen()) {
            ReferenceCountUtil.release(message);
        } else if (input.add((ByteBuf) message)) {
            answerIfBusy();
            queueDelivery();
            if (input.peek().length >= MAX_WAITING_BYTES) {
                isReadingPaused = true;
                ctx.channel().config().setAutoRead(false);
            }
        } else {
            ChannelActions.close(ctx);
        }
    }

    private synchronized void queueDelivery() {
        if (delivery != null && !isDeliveryQueued) {
            isDeliveryQueued = true;
            standby.mainLoop().inbox().putWithoutWaiting(delivery);
        }
    }

    // ---- Answering on the standby thread while the main thread is busy

    synchronized void answerIfBusy() {
        BusyResponder.Login state = login;
        if (state == null || input.isEmpty() || !context().channel().isWritable() || !responder.isNeeded()) {
            return;
        }
        RequestParser parser = new RequestParser();
        parser.limits(MAX_WAITING_BYTES, false);
        String localAddress = ConnectionAddresses.of(context().channel()).local();
        RespWriter replies = new RespWriter();
        byte[] bytes = input.peek();
        int at = 0;
        while (replies.length() < MAX_WAITING_BYTES && parses(parser, bytes, at)) {
            Optional<BusyResponder.Login> next = responder.answer(parser.request(), state, localAddress, replies);
            if (next.isEmpty()) {
                break;
            }
            at += parser.consumed();
            state = next.get();
        }
        input.drop(at);
        hasLoginChanged |= !state.equals(login);
        login = state;
        if (state.user() != null) {
            standby.loggedIn(context().channel());
        }
        resumeReading();
        send(replies);
    }

    /// Parses the next request. Returns false if it is incomplete or malformed. The main thread sends the protocol
    /// error later.
    private static boolean parses(RequestParser parser, byte[] bytes, int at) {
        try {
            return parser.parse(bytes, at, bytes.length);
        } catch (RespProtocolException _) {
            return false;
        }
    }

    synchronized void push(String event) {
        if (login != null && login.watches() && context().channel().isWritable()) {
            RespWriter push = new RespWriter();
            responder.push(event, login, push);
            send(push);
        }
    }

    private void send(RespWriter replies) {
        if (replies.length() > 0) {
            ChannelActions.write(context(), Unpooled.wrappedBuffer(replies.buffer(), 0, replies.length()));
            context().flush();
        }
    }

    private synchronized void resumeReading() {
        if (isReadingPaused && input.peek().length < MAX_WAITING_BYTES && !hasInputEnded) {
            isReadingPaused = false;
            context().channel().config().setAutoRead(true);
        }
    }

    // ---- Passing requests to the main thread, and taking them back

    private void deliver(ClientSession session, IoThreadBridge handover, ChannelHandlerContext ofSession) {
        byte[] bytes;
        synchronized (this) {
            isDeliveryQueued = false;
            Client client = session.client();
            if (hasLoginChanged && login != null && client != null) {
                responder.restore(client, login);
            }
            hasLoginChanged = false;
            bytes = input.take();
            if (bytes.length == 0) {
                return;
            }
            login = null;
            deliveries++;
            if (isReadingPaused) {
                ofSession.executor().execute(this::resumeReading);
            }
        }
        isSessionAtWork = true;
        handover.deliver(ofSession, bytes);
        // Send the reply now. The usual flush at the end of the event-loop iteration could be delayed by another
        // client's long command.
        session.flush();
    }

    /// A standby thread answers this connection while the main thread is busy. This re-enables it once the main
    /// thread has answered all requests that it took. The switch is queued behind those replies, so replies stay in
    /// order.
    private void handBack(ClientSession session) {
        Client client = session.client();
        if (isSessionAtWork && client != null && session.inputBytes() == 0) {
            responder.loginOf(client).ifPresent(state -> {
                isSessionAtWork = false;
                long delivered = deliveries();
                standby.eventLoop().execute(() -> takeBack(state, delivered));
            });
        }
    }

    private synchronized long deliveries() {
        return deliveries;
    }

    private synchronized void takeBack(BusyResponder.Login state, long delivered) {
        if (delivered == deliveries) {
            login = state;
            answerIfBusy();
        }
    }

    // ---- Handling end of input, disconnects and errors

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            hasInputEnded = true;
            if (isAllAnswered()) {
                ChannelActions.closeAfterWrites(ctx);
            }
        }
        ctx.fireUserEventTriggered(event);
    }

    private synchronized boolean isAllAnswered() {
        return login != null && input.isEmpty();
    }

    @Override
    public synchronized void channelInactive(ChannelHandlerContext ctx) {
        standby.remove(this);
        if (delivery == null) {
            input.take();
        }
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        standby.failed(ctx, cause);
    }
}
