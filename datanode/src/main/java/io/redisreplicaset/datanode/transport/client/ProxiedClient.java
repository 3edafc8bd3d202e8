package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.transport.ChannelActions;
import io.redisreplicaset.datanode.transport.ConnectionAddresses;
import io.redisreplicaset.datanode.transport.ProxyFrame;
import io.redisreplicaset.datanode.transport.TlsSessionHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A client of `replicaset-master-port`, which is proxied to the master until this node serves it or it disconnects.
///
/// ```
///   WAITING --a master is known--> ASKING --master accepts-------> PASSING
///    ^   ^                            |                              | master steps down
///    |   '--- rejected, or timeout ---'                              v
///    '------------ unexecuted requests are returned ------------ RETURNING
///
///   any --> GONE: served locally, rejected, or closed
/// ```
/// Client input is read only while a master is connected, and only as fast as that master takes it.
final class ProxiedClient extends ChannelInboundHandlerAdapter implements ProxyConnection.Listener {
    /// The timeout for the master to accept or reject a proxied client, excluding local TLS handshake computation.
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum State {
        WAITING,
        ASKING,
        PASSING,
        RETURNING,
        GONE
    }

    private final MasterPort port;
    private final Engine engine;

    /// Session state and requests not yet sent to the master. Includes input that Netty reads on a half-close although
    /// reading is paused.
    private HandoffBuffer buffered;

    /// Session state and requests being returned by a former master. They precede the locally buffered requests.
    private final HandoffBuffer returned;

    private @Nullable ChannelHandlerContext context;
    private @Nullable ProxyConnection link;
    private ProxyClosePolicy closePolicy;
    private State state = State.WAITING;
    private long waitingSinceNanos;
    private long askedNanos;
    private boolean requestsHaveEnded;
    private boolean clientHasEnded;

    /// Whether the master runs an older release without `REPLICASET CARRY`, so that the client is proxied without
    /// support for moving its session in a switchover.
    private boolean usesLegacyProtocol;

    ProxiedClient(MasterPort port, Engine engine) {
        this.port = port;
        this.engine = engine;
        waitingSinceNanos = port.mainLoop().nanos();
        closePolicy = new MaxAgeClosePolicy(waitingSinceNanos);
        buffered = new HandoffBuffer(engine.clients().queryBufferBudget());
        returned = new HandoffBuffer(engine.clients().queryBufferBudget());
    }

    /// Turns a local session into a proxied connection, because this node is no longer the master.
    static void fromSession(MasterPort port, Engine engine, ChannelHandlerContext ofSession, HandoffBuffer buffered) {
        ProxiedClient proxiedClient = new ProxiedClient(port, engine);
        proxiedClient.buffered = buffered;
        proxiedClient.context = IoThreadBridge.replaceSession(ofSession, proxiedClient);
        proxiedClient.readMore(false);
        // Flush the local session's last replies.
        proxiedClient.context().flush();
        port.awaitMaster(proxiedClient);
    }

    private ChannelHandlerContext context() {
        ChannelHandlerContext ctx = context;
        if (ctx == null) {
            throw new IllegalStateException("the proxied client is not active");
        }
        return ctx;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        context = ctx;
        if (!ConnectionAddresses.of(ctx.channel()).isLoopback() && ProtectedMode.refuses(engine)) {
            // Let an ordinary session send the protected-mode error.
            serveHere();
        } else {
            port.admit(this, engine.clients().size());
        }
    }

    // ------------------------------------------------------------------ routing and timeouts

    /// Advances the state machine according to the current route to the master and the timeouts.
    void poll(MasterRoute route, long nowNanos) {
        switch (state) {
            case WAITING -> choose(route, nowNanos);
            case ASKING -> {
                if (nowNanos - askedNanos - link().computingNanos() >= ANSWER_NANOS) {
                    refused("no answer");
                }
            }
            case PASSING -> applyClosePolicy(route, nowNanos);
            case RETURNING -> {
                if (nowNanos - askedNanos >= MaxAgeClosePolicy.MAX_AGE_NANOS) {
                    end();
                }
            }
            case GONE -> {}
        }
    }

    private void applyClosePolicy(MasterRoute route, long nowNanos) {
        switch (closePolicy.at(nowNanos, port.isShuttingDown(), route.leadsAwayFrom(link().master()))) {
            case PASSES -> {}
            case STOPS -> stop();
            case ENDS -> end();
        }
    }

    /// Stops reading from the client. The master answers the requests already forwarded, then closes.
    private void stop() {
        readMore(false);
        endRequests();
    }

    private void choose(MasterRoute route, long nowNanos) {
        switch (route) {
            case MasterRoute.Here() -> serveHere();
            case MasterRoute.There _, MasterRoute.Nowhere _
            when port.connectQueue().hasTimedOut(waitingSinceNanos, nowNanos) ->
                refuse("MASTERDOWN This node knows no master of its set");
            case MasterRoute.There there when port.mayConnect() -> ask(there, nowNanos);
            case MasterRoute.There _, MasterRoute.Nowhere _ -> {}
        }
    }

    private void ask(MasterRoute.There master, long nowNanos) {
        state = State.ASKING;
        askedNanos = nowNanos;
        port.connectQueue().connecting(1);
        ReplicaSetTlsMode.ClientSecurity arrival = Objects.requireNonNullElse(
                context().channel().attr(TlsSessionHandler.CLIENT_SECURITY).get(),
                ReplicaSetTlsMode.ClientSecurity.PLAIN);
        ProxyConnection opening = usesLegacyProtocol
                ? port.plainLink(master, arrival, this)
                : port.link(master, arrival, buffered.state(), this);
        link = opening;
        opening.open();
    }

    /// Converts the connection to an ordinary local session, as when this node is the master.
    private void serveHere() {
        byte[] itsState = buffered.state();
        ByteBuf unrun = buffered.allChunks();
        leave();
        ClientSession session = new ClientSession(engine, port.mainLoop(), SessionHandoff.ofMasterPort(engine, port));
        ChannelHandlerContext ctx = IoThreadBridge.replaceSession(context(), session);
        // Enable reading first, because the buffered requests may make the session pause it again.
        readMore(true);
        session.channelActive(ctx);
        session.takeOver(itsState, unrun);
        if (requestsHaveEnded) {
            session.markProxied();
            session.userEventTriggered(ctx, ChannelInputShutdownEvent.INSTANCE);
        }
    }

    void refuse(String error) {
        ChannelHandlerContext ctx = context();
        leave();
        ByteBuf reply = ctx.alloc().directBuffer();
        reply.writeCharSequence("-" + error + "\r\n", StandardCharsets.US_ASCII);
        ChannelActions.write(ctx, reply);
        ChannelActions.closeAfterWrites(ctx);
    }

    private void end() {
        ProxyConnection open = link;
        ChannelHandlerContext ctx = context();
        leave();
        if (open != null) {
            open.abandon();
        }
        if (closePolicy instanceof DrainClosePolicy
                && !clientHasEnded
                && ctx.channel().isActive()) {
            LingeringCloseHandler.begin(port, ctx);
        } else {
            ChannelActions.closeAfterWrites(ctx);
        }
    }

    private void leave() {
        if (state == State.ASKING) {
            port.connectQueue().connecting(-1);
        }
        state = State.GONE;
        buffered.clear();
        returned.clear();
        port.unregister(this);
    }

    // ------------------------------------------------------------------ events from the master

    @Override
    public void onAccepted() {
        port.connectQueue().connecting(-1);
        state = State.PASSING;
        long nowNanos = port.mainLoop().nanos();
        boolean persists = hasSessionState() || engine.settings().isOn(Directives.REPLICASET_PROXY_PERSISTENT);
        closePolicy = persists ? new DrainClosePolicy(nowNanos) : new MaxAgeClosePolicy(nowNanos);
        buffered.dropState();
        port.onProxyEstablished(this);
        sendBuffered();
    }

    /// Whether the client has session state from a previous master that no new master has accepted yet.
    private boolean hasSessionState() {
        return buffered.state().length > 0;
    }

    /// Sends the buffered requests as fast as the master takes them, then resumes reading from the client.
    private void sendBuffered() {
        ProxyConnection open = link();
        while (buffered.hasRequests() && open.takesMore()) {
            pass(buffered.nextChunk());
        }
        open.flush();
        if (requestsHaveEnded && !buffered.hasRequests()) {
            open.endOfRequests();
        }
        readMore(state == State.PASSING && !buffered.hasRequests() && open.takesMore() && closePolicy.isForwarding());
    }

    /// Handles the master's refusal of this proxied client. Retries unless the error is permanent, because a node
    /// that was just promoted or demoted may soon answer differently.
    @Override
    public void refused(String why) {
        port.connectQueue().connecting(-1);
        state = State.WAITING;
        link().abandon();
        link = null;
        if (why.startsWith("ERR max number of clients") || why.startsWith(ReplicaSetTlsMode.REFUSED)) {
            refuse(why);
        } else if (why.startsWith("ERR unknown subcommand") && hasSessionState()) {
            refuse("READONLY The set has another master, which can't take this connection over");
        } else if (why.startsWith("ERR unknown subcommand")) {
            usesLegacyProtocol = true;
        }
    }

    @Override
    public void onFrame(ProxyFrame kind, ByteBuf bytes) {
        boolean isKept = switch (kind) {
            case REPLIES -> {
                closePolicy.onReply();
                ChannelActions.write(context(), bytes);
                yield true;
            }
            case STATE -> {
                beginReturn();
                yield returned.addState(bytes);
            }
            case REQUESTS -> returned.add(bytes);
            case END -> {
                bytes.release();
                waitAgain();
                yield true;
            }
        };
        if (!isKept) {
            end();
        }
    }

    /// Starts taking the client's session back from a master that has stepped down. Half-closes the connection to
    /// that master, so that it knows when it has received all the requests that it must return.
    private void beginReturn() {
        if (state == State.PASSING) {
            state = State.RETURNING;
            askedNanos = port.mainLoop().nanos();
            readMore(false);
            link().endOfRequests();
            link().readMore(true);
        }
    }

    private void waitAgain() {
        link().abandon();
        link = null;
        buffered.putInFront(returned);
        state = State.WAITING;
        waitingSinceNanos = port.mainLoop().nanos();
        context().flush();
        port.awaitMaster(this);
    }

    @Override
    public void repliesRead() {
        ChannelHandlerContext ctx = context();
        ctx.flush();
        if (state == State.PASSING) {
            link().readMore(ctx.channel().isWritable());
        }
    }

    @Override
    public void readsMore(boolean wanted) {
        if (wanted && state == State.PASSING) {
            sendBuffered();
        } else {
            readMore(false);
        }
    }

    @Override
    public void closed() {
        end();
    }

    private ProxyConnection link() {
        ProxyConnection open = link;
        if (open == null) {
            throw new IllegalStateException("no link to the master in state " + state);
        }
        return open;
    }

    // ------------------------------------------------------------------ events from the client

    /// Pauses or resumes reading from the client. Never resumes after a half-close, when a read would fail.
    private void readMore(boolean wanted) {
        ChannelHandlerContext ctx = context();
        boolean reads = wanted && !requestsHaveEnded;
        if (ctx.channel().config().isAutoRead() != reads) {
            ctx.channel().config().setAutoRead(reads);
        }
    }

    private void pass(ByteBuf bytes) {
        closePolicy.onRequest();
        link().send(bytes);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (state == State.GONE || requestsHaveEnded) {
            bytes.release();
        } else if (state != State.PASSING || buffered.hasRequests()) {
            if (!buffered.add(bytes)) {
                end();
            }
        } else if (closePolicy.stopsBefore(bytes)) {
            bytes.release();
            stop();
        } else {
            pass(bytes);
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

    /// Handles a half-close: a client may shut down its output after its last request and still wait for the reply.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            clientHasEnded = true;
            if (hasSessionState() || state == State.RETURNING) {
                // Disconnect a client that half-closes while its session moves to a new master. It may be gone, and its
                // pending BLPOP would pop an element that is never delivered.
                end();
            } else {
                endRequests();
            }
        }
    }

    private void endRequests() {
        if (!requestsHaveEnded) {
            requestsHaveEnded = true;
            if (state == State.PASSING) {
                sendBuffered();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (state != State.GONE) {
            leave();
        }
        ProxyConnection open = link;
        if (open != null) {
            open.abandon();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException || cause instanceof OutOfMemoryError) {
            ChannelActions.close(ctx);
        } else {
            port.mainLoop().fail(cause);
        }
    }
}
