package io.redisreplicaset.datanode.transport.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.transport.client.ClientSession;
import io.redisreplicaset.datanode.transport.client.ClientSocket;
import io.redisreplicaset.datanode.transport.client.HandoffBuffer;
import io.redisreplicaset.datanode.transport.client.IoThreadBridge;
import io.redisreplicaset.datanode.transport.client.LocalClients;
import io.redisreplicaset.datanode.transport.client.ProtectedMode;
import io.redisreplicaset.datanode.transport.client.ProxyFrame;
import io.redisreplicaset.datanode.transport.client.SessionHandoff;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.tls.TlsSessionHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A client that connected to `replicaset-master-port`. This node forwards its traffic to the master, or serves it
/// directly once this node is the master.
///
/// ```
///   WAITING --a master is known--> ASKING --master accepts-------> PASSING (forwarding)
///    ^   ^                            |                              | master steps down
///    |   '--- rejected, or timeout ---'                              v
///    '------- old master sends back unexecuted requests -------- RETURNING
///
///   any --> GONE: served by this node, rejected, or closed
/// ```
/// Client input is read only while a master is connected, and only as fast as that master takes it.
public final class ProxiedClient extends ChannelInboundHandlerAdapter implements ProxyConnection.Listener {
    private enum State {
        WAITING,
        ASKING,
        PASSING,
        RETURNING,
        GONE
    }

    /// The master cannot distinguish the half-close of a drain from the client's own, after which it may refuse a held
    /// write. So a drain waits this long for an outstanding reply first.
    private static final long MAX_DRAIN_DELAY_NANOS = 1_000_000_000;

    private final MasterPort port;
    private final Sessions sessions;

    /// The client's connection state and requests that have not been sent to the master yet. Requests can arrive
    /// even while reading is paused, because Netty reads all remaining input when a client half-closes.
    private HandoffBuffer buffered;

    /// The client's connection state and unexecuted requests, as sent back by a master that has stepped down. These
    /// requests are older than those in `buffered`, so they must run first.
    private final HandoffBuffer returned;

    private @Nullable ChannelHandlerContext context;
    private @Nullable ProxyConnection link;
    private ProxyClosePolicy closePolicy;
    private State state = State.WAITING;
    private long waitingSinceNanos;
    private long returningSinceNanos;
    private boolean requestsHaveEnded;
    private long requestsEndedNanos;
    private boolean clientHasEnded;
    private boolean awaitsReply;

    /// Whether the master runs an older release that lacks `REPLICASET CARRY`. The client is still forwarded to it,
    /// but cannot be moved to the new master in a switchover.
    private boolean usesLegacyProtocol;

    /// The session state with which the client starts on its first master.
    private byte[] initialState = {};

    public ProxiedClient(MasterPort port, Sessions sessions) {
        this.port = port;
        this.sessions = sessions;
        waitingSinceNanos = port.mainLoop().nanos();
        closePolicy = new MaxAgeClosePolicy(waitingSinceNanos);
        buffered = new HandoffBuffer(sessions.clients().queryBufferBudget());
        returned = new HandoffBuffer(sessions.clients().queryBufferBudget());
    }

    /// Creates a client of `replicaset-external-port`.
    public static ProxiedClient external(MasterPort port, Sessions sessions) {
        ProxiedClient client = new ProxiedClient(port, sessions);
        client.initialState = Sessions.stateOfNewExternalClient();
        return client;
    }

    /// Starts forwarding one of this node's own clients to the new master, after this node has stepped down.
    static void fromSession(
            MasterPort port, Sessions sessions, ChannelHandlerContext ofSession, HandoffBuffer buffered) {
        ProxiedClient proxiedClient = new ProxiedClient(port, sessions);
        proxiedClient.buffered = buffered;
        proxiedClient.context = IoThreadBridge.replaceSession(ofSession, proxiedClient);
        proxiedClient.readMore(false);
        // Send the last replies that this node produced while it was the master.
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
        if (!LocalClients.isLocal(ctx.channel(), sessions.settings()) && ProtectedMode.refuses(sessions)) {
            // Protected mode rejects this client. Do not forward it to the master: handle it here, so that it gets the
            // usual -DENIED error.
            serveHere();
        } else {
            port.admit(this, sessions.clients().size());
        }
    }

    // ---- Routing the client to the master, or timing out

    /// Connects a waiting client to the master once one is known, and enforces the timeouts. Called periodically.
    void poll(MasterRoute route, long nowNanos) {
        switch (state) {
            case WAITING -> choose(route, nowNanos);
            case ASKING -> link().checkDeadline(nowNanos);
            case PASSING -> applyClosePolicy(route, nowNanos);
            case RETURNING -> {
                if (nowNanos - returningSinceNanos >= MaxAgeClosePolicy.MAX_AGE_NANOS) {
                    end();
                }
            }
            case GONE -> {}
        }
    }

    private void applyClosePolicy(MasterRoute route, long nowNanos) {
        switch (closePolicy.at(nowNanos, port.isShuttingDown(), route.leadsAwayFrom(link().master()))) {
            case FORWARDING -> {
                if (requestsHaveEnded) {
                    sendBuffered();
                }
            }
            case DRAINING -> stop();
            case CLOSING -> end();
        }
    }

    /// Stops forwarding the client's requests. The master answers those that it has already received, then closes
    /// the connection.
    private void stop() {
        readMore(false);
        endRequests();
    }

    /// Avoids a type switch, which the JVM would link while a new master's first client waits.
    private void choose(MasterRoute route, long nowNanos) {
        if (route instanceof MasterRoute.Here) {
            serveHere();
        } else if (port.connectQueue().hasTimedOut(waitingSinceNanos, nowNanos)) {
            refuse("MASTERDOWN This node knows no master of its set");
        } else if (route instanceof MasterRoute.There there && port.mayConnect()) {
            ask(there);
        }
    }

    private void ask(MasterRoute.There master) {
        state = State.ASKING;
        port.connectQueue().connecting(1);
        ReplicaSetTlsMode.ClientSecurity arrival = Objects.requireNonNullElse(
                context().channel().attr(TlsSessionHandler.CLIENT_SECURITY).get(),
                ReplicaSetTlsMode.ClientSecurity.PLAIN);
        ProxyConnection opening = usesLegacyProtocol
                ? port.plainLink(master, arrival, this)
                : port.link(master, arrival, stateForMaster(), this);
        link = opening;
        opening.open();
    }

    /// Serves the client on this node instead of forwarding it, normally because this node is the master.
    private void serveHere() {
        byte[] sessionState = stateForMaster();
        ByteBuf unrun = buffered.allChunks();
        leave();
        ClientSession session =
                new ClientSession(sessions, port.mainLoop(), SessionHandoff.ofMasterPort(sessions, port));
        ChannelHandlerContext ctx = IoThreadBridge.replaceSession(context(), session);
        // Resume reading before running the buffered requests. One of them may pause reading again, and resuming
        // afterwards would undo that.
        readMore(true);
        session.channelActive(ctx);
        session.takeOver(sessionState, unrun);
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

    // ---- Handling replies and events from the master's connection

    @Override
    public void onAccepted() {
        port.connectQueue().connecting(-1);
        state = State.PASSING;
        long nowNanos = port.mainLoop().nanos();
        boolean persists = hasSessionState() || sessions.settings().isOn(Directives.REPLICASET_PROXY_PERSISTENT);
        closePolicy = persists ? new DrainClosePolicy(nowNanos) : new MaxAgeClosePolicy(nowNanos);
        ClientSocket.of(context().channel()).ifPresent(link()::chargeTo);
        buffered.dropState();
        port.onProxyEstablished(this);
        sendBuffered();
    }

    /// Whether the client is between two masters: this node holds its connection state from the old master, and no
    /// new master has accepted it yet.
    private boolean hasSessionState() {
        return buffered.state().length > 0;
    }

    private byte[] stateForMaster() {
        return hasSessionState() ? buffered.state() : initialState;
    }

    /// Forwards the client's buffered requests to the master, as far as backpressure allows. Once all are sent,
    /// resumes reading from the client.
    private void sendBuffered() {
        ProxyConnection open = link();
        while (buffered.hasRequests() && open.takesMore()) {
            pass(buffered.nextChunk());
        }
        open.flush();
        if (requestsHaveEnded && !buffered.hasRequests() && !delaysHalfClose()) {
            open.endOfRequests();
        }
        readMore(state == State.PASSING && !buffered.hasRequests() && open.takesMore() && closePolicy.isForwarding());
    }

    private boolean delaysHalfClose() {
        return awaitsReply && !clientHasEnded && port.mainLoop().nanos() - requestsEndedNanos < MAX_DRAIN_DELAY_NANOS;
    }

    /// Called when the master rejects a client that this node wants to forward to it. Most errors are retried,
    /// because the master may just be changing. A permanent error is sent to the client.
    @Override
    public void refused(String why) {
        port.connectQueue().connecting(-1);
        state = State.WAITING;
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
                awaitsReply = false;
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

    /// Starts moving the client away from a master that has stepped down. That master sends back every request that
    /// it did not execute. Half-closing the connection tells it that no more requests will come.
    private void beginReturn() {
        if (state == State.PASSING) {
            state = State.RETURNING;
            returningSinceNanos = port.mainLoop().nanos();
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
    public void readsMore(boolean enabled) {
        if (enabled && state == State.PASSING) {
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

    // ---- Handling requests and events from the client's connection

    /// Pauses or resumes reading from the client. Reading stays off once the client has closed its sending side,
    /// because a read would fail.
    private void readMore(boolean enabled) {
        ChannelHandlerContext ctx = context();
        boolean reads = enabled && !requestsHaveEnded;
        if (ctx.channel().config().isAutoRead() != reads) {
            ctx.channel().config().setAutoRead(reads);
        }
    }

    private void pass(ByteBuf bytes) {
        closePolicy.onRequest();
        awaitsReply = true;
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
                // The client closed its sending side while being moved to a new master. It may be gone, so disconnect
                // it. Otherwise a pending BLPOP could pop an element that nobody receives.
                end();
            } else {
                endRequests();
            }
        }
    }

    private void endRequests() {
        if (!requestsHaveEnded) {
            requestsHaveEnded = true;
            requestsEndedNanos = port.mainLoop().nanos();
        }
        if (state == State.PASSING) {
            sendBuffered();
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
