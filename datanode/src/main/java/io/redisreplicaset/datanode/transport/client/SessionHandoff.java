package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps a client connected during a switchover, by moving its session to the new master and proxying its requests
/// there. How this works depends on how the client reached this node.
public final class SessionHandoff {
    /// Takes over a connection whose session has ended on this node.
    public interface Proxy {
        /// Forwards a client of this node to the new master.
        void forward(Sessions sessions, ChannelHandlerContext ctx, HandoffBuffer buffer);

        /// Returns a client to the node that forwarded it here.
        void sendBack(ChannelHandlerContext ctx, HandoffBuffer buffer);
    }

    private enum Origin {
        /// The client chose this specific node, by connecting to its regular Redis port. It stays here when the
        /// master changes.
        OWN_PORT,
        /// The client connected to `replicaset-master-port`, which always leads to the current master. After a
        /// switchover, this node forwards its requests to the new master.
        MASTER_PORT,
        /// The client is connected to another node, which forwards its requests here. After a switchover, that
        /// node forwards them to the new master instead.
        OTHER_NODE
    }

    private final Sessions sessions;
    private final Optional<? extends Proxy> port;
    private Origin origin = Origin.OWN_PORT;
    private byte @Nullable [] arriving;

    /// @param port the listener that forwards clients to the current master; empty on a standalone node
    public SessionHandoff(Sessions sessions, Optional<? extends Proxy> port) {
        this.sessions = sessions;
        this.port = port;
    }

    public static SessionHandoff ofMasterPort(Sessions sessions, Proxy port) {
        SessionHandoff handoff = new SessionHandoff(sessions, Optional.of(port));
        handoff.origin = Origin.MASTER_PORT;
        return handoff;
    }

    /// Stores a client's serialized session state. Another node sends it with `REPLICASET CARRY`, before it starts
    /// to forward that client's requests here.
    void acceptState(byte[] state) {
        arriving = state;
    }

    /// Restores a client session that another node has sent with `REPLICASET CARRY`, after that command's reply is
    /// written. All later output is wrapped in frames, which that node relays to the client.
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
            // An I/O thread has just closed the connection and removed its Netty handlers, so there is nothing left to
            // do.
            return;
        }
        sessions.receive(client, state);
    }

    boolean canHandOff() {
        return origin != Origin.OWN_PORT;
    }

    /// Detaches the client's connection from its local session, so that the client can continue on the new master.
    /// Releases the buffer `unexecuted`, which holds the requests that have not run yet, and `readAhead` behind it.
    void handOff(ChannelHandlerContext ctx, byte[] state, ByteBuf unexecuted, List<ByteBuf> readAhead) {
        HandoffBuffer buffer = new HandoffBuffer(sessions.clients().queryBufferBudget());
        boolean fits = buffer.add(unexecuted);
        buffer.adopt(readAhead);
        if (!fits
                || !buffer.addState(Unpooled.wrappedBuffer(state))
                || !ctx.channel().isActive()) {
            buffer.clear();
            ChannelActions.closeAfterWrites(ctx);
        } else if (origin == Origin.OTHER_NODE) {
            port.orElseThrow().sendBack(ctx, buffer);
        } else {
            port.orElseThrow().forward(sessions, ctx, buffer);
        }
    }
}
