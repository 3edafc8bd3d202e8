package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.AttributeKey;
import io.redisreplicaset.datanode.config.SetTls;
import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.membership.MasterRoute;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One client on the port of the master, until this node serves it or it is gone.
///
/// ```
///   WAITING --a master is known--> ASKING --it takes the client--> PASSING
///      ^                              |
///      '--- refused, or no answer ----'        any --> GONE: served here, refused, or closed
/// ```
/// What the client sends is read only while there is somewhere to send it to, and only as fast as it gets there.
final class Passage extends ChannelInboundHandlerAdapter implements MasterLink.Listener {
    /// How long the master may take to say whether it takes the client. This node's part of a handshake is extra.
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Set on a connection with TLS.
    static final AttributeKey<SetTls.Arrival> ARRIVAL = AttributeKey.valueOf("arrival");

    private enum State {
        WAITING,
        ASKING,
        PASSING,
        GONE
    }

    private final MasterPort port;
    private final Engine engine;
    private final long cameNanos;

    /// What was read although nobody asked for it: a transport does that when the client has closed its side.
    private final Deque<ByteBuf> early = new ArrayDeque<>();

    private @Nullable ChannelHandlerContext context;
    private @Nullable MasterLink link;
    private PassageClock clock;
    private State state = State.WAITING;
    private long askedNanos;
    private boolean requestsHaveEnded;

    Passage(MasterPort port, Engine engine) {
        this.port = port;
        this.engine = engine;
        cameNanos = port.owner().nanos();
        clock = new PassageClock(cameNanos);
    }

    private ChannelHandlerContext context() {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            throw new IllegalStateException("a passage that was never active");
        }
        return ctx;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        if (!Addresses.of(ctx.channel()).isLoopback() && ProtectedMode.refuses(engine)) {
            // An ordinary session knows what to say to that.
            serveHere();
        } else {
            port.came(this, engine.clients().size());
        }
    }

    // ------------------------------------------------------------------ by the clock

    /// Takes the next step, if there is one.
    void look(MasterRoute route, long nowNanos) {
        switch (state) {
            case WAITING -> choose(route, nowNanos);
            case ASKING -> {
                if (nowNanos - askedNanos - link().computingNanos() >= ANSWER_NANOS) {
                    refused("no answer");
                }
            }
            case PASSING -> endInTime(nowNanos);
            case GONE -> {}
        }
    }

    private void endInTime(long nowNanos) {
        switch (clock.at(nowNanos, port.nodeEnds())) {
            case PASSES -> {}
            case STOPS -> {
                // The master answers what it has, and closes; the client's next request is read by nobody.
                readMore(false);
                endRequests();
            }
            case ENDS -> end();
        }
    }

    private void choose(MasterRoute route, long nowNanos) {
        switch (route) {
            case MasterRoute.Here() -> serveHere();
            case MasterRoute.There _, MasterRoute.Nowhere _
            when port.line().isPatienceOver(cameNanos, nowNanos) ->
                refuse("MASTERDOWN This node knows no master of its set");
            case MasterRoute.There there when port.mayAsk() -> ask(there, nowNanos);
            case MasterRoute.There _, MasterRoute.Nowhere _ -> {}
        }
    }

    private void ask(MasterRoute.There master, long nowNanos) {
        state = State.ASKING;
        askedNanos = nowNanos;
        port.line().asking(1);
        SetTls.Arrival arrival = context().channel().attr(ARRIVAL).get();
        MasterLink opening = port.link(master, arrival == null ? SetTls.Arrival.PLAIN : arrival, this);
        link = opening;
        opening.open();
    }

    /// This node is the master: the connection is one like any other from here on.
    private void serveHere() {
        leave();
        ClientSession session = new ClientSession(engine, port.owner());
        ChannelHandlerContext ctx = Handover.replaceSession(context(), session);
        // First: what has come already may give the session a reason to stop.
        readMore(true);
        session.channelActive(ctx);
        if (!early.isEmpty()) {
            early.forEach(bytes -> session.channelRead(ctx, bytes));
            early.clear();
            session.channelReadComplete(ctx);
        }
        if (requestsHaveEnded) {
            ChannelActions.closeBehindWrites(ctx);
        }
    }

    void refuse(String error) {
        ChannelHandlerContext ctx = context();
        leave();
        ByteBuf reply = ctx.alloc().directBuffer();
        reply.writeCharSequence("-" + error + "\r\n", StandardCharsets.US_ASCII);
        ChannelActions.write(ctx, reply);
        ChannelActions.closeBehindWrites(ctx);
    }

    private void end() {
        MasterLink open = link;
        ChannelHandlerContext ctx = context();
        leave();
        if (open != null) {
            open.abandon();
        }
        ChannelActions.closeBehindWrites(ctx);
    }

    private void leave() {
        if (state == State.ASKING) {
            port.line().asking(-1);
        }
        state = State.GONE;
        port.left(this);
    }

    // ------------------------------------------------------------------ what the master says

    @Override
    public void taken() {
        port.line().asking(-1);
        state = State.PASSING;
        clock = new PassageClock(port.owner().nanos());
        port.settled(this);
        MasterLink open = link();
        if (!early.isEmpty()) {
            early.forEach(this::pass);
            early.clear();
            open.flush();
        }
        if (requestsHaveEnded) {
            open.endOfRequests();
        }
        readMore(true);
    }

    /// A node that has just been promoted, or deposed, may know better in a moment.
    @Override
    public void refused(String why) {
        port.line().asking(-1);
        state = State.WAITING;
        link().abandon();
        link = null;
        if (why.startsWith("ERR max number of clients") || why.startsWith(SetTls.REFUSED)) {
            refuse(why);
        }
    }

    @Override
    public void replied(ByteBuf bytes) {
        clock.answered();
        ChannelActions.write(context(), bytes);
    }

    @Override
    public void repliesRead() {
        ChannelHandlerContext ctx = context();
        ctx.flush();
        link().readMore(ctx.channel().isWritable());
    }

    @Override
    public void readsMore(boolean wanted) {
        readMore(wanted && clock.listens());
    }

    @Override
    public void closed() {
        end();
    }

    private MasterLink link() {
        MasterLink open = link;
        if (open == null) {
            throw new IllegalStateException("no link to the master in state " + state);
        }
        return open;
    }

    // ------------------------------------------------------------------ what the client says

    /// To read where the other side has closed its own is an error.
    private void readMore(boolean wanted) {
        ChannelHandlerContext ctx = context();
        boolean reads = wanted && !requestsHaveEnded;
        if (ctx.channel().config().isAutoRead() != reads) {
            ctx.channel().config().setAutoRead(reads);
        }
    }

    private void pass(ByteBuf bytes) {
        clock.asked();
        link().send(bytes);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        switch (state) {
            case WAITING, ASKING -> early.add(bytes);
            case PASSING -> pass(bytes);
            case GONE -> bytes.release();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (state == State.PASSING) {
            link().flush();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (state == State.PASSING) {
            link().readMore(ctx.channel().isWritable());
        }
    }

    /// A client may close its side behind its last request, and wait for the reply.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            endRequests();
        }
    }

    private void endRequests() {
        if (!requestsHaveEnded) {
            requestsHaveEnded = true;
            if (state == State.PASSING) {
                link().endOfRequests();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (state != State.GONE) {
            leave();
        }
        MasterLink open = link;
        if (open != null) {
            open.abandon();
        }
        early.forEach(ByteBuf::release);
        early.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ChannelActions.close(ctx);
        } else {
            port.owner().fail(cause);
        }
    }
}
