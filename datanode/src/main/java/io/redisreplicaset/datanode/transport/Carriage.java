package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.engine.Engine;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How the client of one session came to this master, and so how it gets to the next one.
final class Carriage {
    private enum Origin {
        /// It asked for this node, and goes nowhere else.
        OWN_PORT,
        /// This node leads it on.
        MASTER_PORT,
        /// It is given back to that node, which leads it on.
        OTHER_NODE
    }

    private final Engine engine;
    private final Optional<MasterPort> port;
    private Origin origin = Origin.OWN_PORT;
    private byte @Nullable [] arriving;

    /// @param port empty on a node of no set
    Carriage(Engine engine, Optional<MasterPort> port) {
        this.engine = engine;
        this.port = port;
    }

    static Carriage ofMasterPort(Engine engine, MasterPort port) {
        Carriage carriage = new Carriage(engine, Optional.of(port));
        carriage.origin = Origin.MASTER_PORT;
        return carriage;
    }

    /// `REPLICASET CARRY` was accepted.
    void arrives(byte[] state) {
        arriving = state;
    }

    /// The yes is written: all behind it has frames, and is meant for the client.
    void endOfBurst(@Nullable ChannelHandlerContext ctx, Client client) {
        byte[] state = arriving;
        if (state == null || ctx == null || !ctx.channel().isActive()) {
            return;
        }
        arriving = null;
        origin = Origin.OTHER_NODE;
        try {
            ctx.pipeline().addBefore(ctx.name(), null, new Frame.Writer());
        } catch (NoSuchElementException _) {
            // One of the `io-threads` has closed the connection just now, and emptied its pipeline.
            return;
        }
        engine.receive(client, state);
    }

    boolean leadsOn() {
        return origin != Origin.OWN_PORT;
    }

    /// Takes the connection from its session, and releases `unrun`.
    void leave(ChannelHandlerContext ctx, byte[] state, ByteBuf unrun) {
        Luggage luggage = new Luggage(engine.clients().requestRoom());
        if (!luggage.add(unrun)
                || !luggage.addState(Unpooled.wrappedBuffer(state))
                || !ctx.channel().isActive()) {
            luggage.clear();
            ChannelActions.closeBehindWrites(ctx);
        } else if (origin == Origin.OTHER_NODE) {
            WayBack.begin(port.orElseThrow(), ctx, luggage);
        } else {
            Passage.carry(port.orElseThrow(), engine, ctx, luggage);
        }
    }
}
