package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.transport.ChannelActions;
import io.redisreplicaset.datanode.transport.ProxyFrame;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Hands a client's session off to the next master in a switchover. The method depends on how the client reached this
/// master.
final class SessionHandoff {
    private enum Origin {
        /// The client connected to this specific node through `port`, so a switchover does not move it to the
        /// next master.
        OWN_PORT,
        /// The client connected to this node's `replicaset-master-port`, so after a switchover this node
        /// proxies it to the next master.
        MASTER_PORT,
        /// The client is proxied by another node. It is returned to that node, which proxies it to the next master.
        OTHER_NODE
    }

    private final Engine engine;
    private final Optional<MasterPort> port;
    private Origin origin = Origin.OWN_PORT;
    private byte @Nullable [] arriving;

    /// @param port empty on a standalone node
    SessionHandoff(Engine engine, Optional<MasterPort> port) {
        this.engine = engine;
        this.port = port;
    }

    static SessionHandoff ofMasterPort(Engine engine, MasterPort port) {
        SessionHandoff handoff = new SessionHandoff(engine, Optional.of(port));
        handoff.origin = Origin.MASTER_PORT;
        return handoff;
    }

    /// Stores the serialized session of a client that another node is about to proxy here with `REPLICASET CARRY`.
    void acceptState(byte[] state) {
        arriving = state;
    }

    /// Turns the connection into a proxied client's session, once the reply to the proxy node's `REPLICASET CARRY`
    /// is written. All later output is framed and meant for that client.
    void endOfBurst(@Nullable ChannelHandlerContext ctx, Client client) {
        byte[] state = arriving;
        if (state == null || ctx == null || !ctx.channel().isActive()) {
            return;
        }
        arriving = null;
        origin = Origin.OTHER_NODE;
        try {
            ctx.pipeline().addBefore(ctx.name(), null, new ProxyFrame.Writer());
        } catch (NoSuchElementException _) {
            // One of the `io-threads` has closed the connection just now, and emptied its pipeline.
            return;
        }
        engine.receive(client, state);
    }

    boolean canHandOff() {
        return origin != Origin.OWN_PORT;
    }

    /// Detaches the connection from its session to hand it off. Releases `unexecuted`, the requests not yet executed.
    void handOff(ChannelHandlerContext ctx, byte[] state, ByteBuf unexecuted) {
        HandoffBuffer buffer = new HandoffBuffer(engine.clients().queryBufferBudget());
        if (!buffer.add(unexecuted)
                || !buffer.addState(Unpooled.wrappedBuffer(state))
                || !ctx.channel().isActive()) {
            buffer.clear();
            ChannelActions.closeAfterWrites(ctx);
        } else if (origin == Origin.OTHER_NODE) {
            HandoffReturnHandler.begin(port.orElseThrow(), ctx, buffer);
        } else {
            ProxiedClient.fromSession(port.orElseThrow(), engine, ctx, buffer);
        }
    }
}
