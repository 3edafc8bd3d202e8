package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.DefaultByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import java.util.function.BiConsumer;

/// The messages that the master sends to a node that forwards a client to it (`REPLICASET CARRY`). Each has a type
/// letter, a 4-byte length and a payload.
///
/// Most carry replies. A master that steps down also sends back the client's state and unexecuted requests. The framing
/// ensures that reply data is never mistaken for those.
///
/// ```
///   REPLIES*  [ STATE  REQUESTS*  END ]
/// ```
public enum ProxyFrame {
    /// Replies to forward to the client.
    REPLIES('R'),
    /// A client's connection state. A master that steps down sends it to the node that forwards this client. That
    /// node then stops sending requests and half-closes the connection.
    STATE('S'),
    /// Client requests that the old master did not execute. They are sent back, so that the new master can run them.
    REQUESTS('Q'),
    /// The old master's last message to the node that forwards a client: the client's state and all unexecuted
    /// requests have been sent back. It has no payload.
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

    /// Builds a frame of this type with `bytes` as its payload. A [Writer] sends it as it is, without adding
    /// another header.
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
        throw new RespProtocolException("frame: expected one of R, S, Q and E, got byte " + letter);
    }

    /// Runs on the master, for a client that another node forwards to it. Adds a [#REPLIES] frame header to all
    /// output for that client.
    public static final class Writer extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            if (message instanceof ByteBuf replies && replies.isReadable()) {
                ChannelActions.write(ctx, REPLIES.head(replies.readableBytes()));
            }
            ChannelFuture _ = ctx.write(message instanceof ByteBufHolder holder ? holder.content() : message, promise);
        }
    }

    /// Decodes the master's frames on the node that forwards a client to it. Payload bytes are passed on as they
    /// arrive, so only the header is buffered.
    public static final class Reader {
        private final ByteBuf head =
                Unpooled.wrappedBuffer(new byte[HEAD_BYTES]).clear();
        private ProxyFrame kind = REPLIES;
        private int missing;

        /// Splits received bytes into frames, and passes on their payloads.
        ///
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
                throw new RespProtocolException("frame: expected a non-negative length, got " + missing);
            }
            return true;
        }
    }
}
