package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.DefaultByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import java.util.function.BiConsumer;

/// The frames that a master sends to a node that proxies a client with `REPLICASET CARRY`: a type letter, a 4-byte
/// length, and the payload. Framing lets the master return the session to the proxy, in a way that client data cannot
/// imitate.
///
/// ```
///   REPLIES*  [ STATE  REQUESTS*  END ]
/// ```
public enum ProxyFrame {
    /// Replies to forward to the client.
    REPLIES('R'),
    /// The serialized session of a client that the master has stopped serving, as in a switchover. The proxy
    /// responds by half-closing its connection to that master.
    STATE('S'),
    /// Client requests that the master has not executed.
    REQUESTS('Q'),
    /// Marks that the master has returned the client's session and all its unexecuted requests to the proxy. Has no
    /// payload.
    END('E');

    private static final int HEAD_BYTES = 5;
    private static final ProxyFrame[] ALL = values();

    private final char letter;

    ProxyFrame(char letter) {
        this.letter = letter;
    }

    private ByteBuf head(int length) {
        return Unpooled.buffer(HEAD_BYTES).writeByte(letter).writeInt(length);
    }

    /// Builds a complete frame, which a [Writer] passes through unchanged.
    public ByteBufHolder of(ByteBuf bytes) {
        return new DefaultByteBufHolder(Unpooled.wrappedBuffer(head(bytes.readableBytes()), bytes));
    }

    private boolean mayFollow(ProxyFrame before) {
        return switch (this) {
            case REPLIES, STATE -> before == REPLIES;
            case REQUESTS, END -> before == STATE || before == REQUESTS;
        };
    }

    private static ProxyFrame named(byte letter) {
        for (ProxyFrame kind : ALL) {
            if (kind.letter == letter) {
                return kind;
            }
        }
        throw new RespProtocolException("frame: wanted one of R, S, Q and E, got byte " + letter);
    }

    /// The master's side: wraps all session output in [#REPLIES] frames.
    public static final class Writer extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            if (message instanceof ByteBuf replies && replies.isReadable()) {
                ChannelActions.write(ctx, REPLIES.head(replies.readableBytes()));
            }
            ChannelFuture _ = ctx.write(message instanceof ByteBufHolder holder ? holder.content() : message, promise);
        }
    }

    /// The proxy's side: decodes frames. It buffers only the header, and delivers payload bytes as they arrive.
    public static final class Reader {
        private final ByteBuf head =
                Unpooled.wrappedBuffer(new byte[HEAD_BYTES]).clear();
        private ProxyFrame kind = REPLIES;
        private int missing;

        /// @param parts receives payload chunks and must release them; called once for an empty frame
        /// @throws RespProtocolException the framing is invalid
        public void read(ByteBuf bytes, BiConsumer<ProxyFrame, ByteBuf> parts) {
            while (bytes.isReadable()) {
                if (missing > 0) {
                    int count = Math.min(missing, bytes.readableBytes());
                    missing -= count;
                    parts.accept(kind, bytes.readRetainedSlice(count));
                } else if (readHead(bytes) && missing == 0) {
                    parts.accept(kind, Unpooled.EMPTY_BUFFER);
                }
            }
        }

        private boolean readHead(ByteBuf bytes) {
            head.writeBytes(bytes, Math.min(head.writableBytes(), bytes.readableBytes()));
            if (head.isWritable()) {
                return false;
            }
            ProxyFrame before = kind;
            kind = named(head.readByte());
            if (!kind.mayFollow(before)) {
                throw new RespProtocolException("frame: " + kind + " can't follow " + before);
            }
            missing = head.readInt();
            head.clear();
            if (missing < 0) {
                throw new RespProtocolException("frame: wanted a non-negative length, got " + missing);
            }
            return true;
        }
    }
}
