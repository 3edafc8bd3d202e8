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

/// What a master sends to a node that has brought it a client by `REPLICASET CARRY`: a letter, four bytes of length,
/// and as many bytes. So the master can give the client back, and nothing that a client stores or echoes can pass for
/// that.
///
/// ```
///   REPLIES*  [ STATE  REQUESTS*  END ]
/// ```
enum Frame {
    /// For the client.
    REPLIES('R'),
    /// The master serves the client no more. The other node answers by closing its side.
    STATE('S'),
    /// What the client has sent, and the master has not run.
    REQUESTS('Q'),
    /// That was all. It has no bytes.
    END('E');

    private static final int HEAD_BYTES = 5;
    private static final Frame[] ALL = values();

    private final char letter;

    Frame(char letter) {
        this.letter = letter;
    }

    private ByteBuf head(int length) {
        return Unpooled.buffer(HEAD_BYTES).writeByte(letter).writeInt(length);
    }

    /// A whole frame, which a [Writer] lets pass as it is.
    ByteBufHolder of(ByteBuf bytes) {
        return new DefaultByteBufHolder(Unpooled.wrappedBuffer(head(bytes.readableBytes()), bytes));
    }

    private boolean mayFollow(Frame before) {
        return switch (this) {
            case REPLIES, STATE -> before == REPLIES;
            case REQUESTS, END -> before == STATE || before == REQUESTS;
        };
    }

    private static Frame named(byte letter) {
        for (Frame kind : ALL) {
            if (kind.letter == letter) {
                return kind;
            }
        }
        throw new RespProtocolException("frame: wanted one of R, S, Q and E, got byte " + letter);
    }

    /// The master's end: whatever a session writes becomes [#REPLIES].
    static final class Writer extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            if (message instanceof ByteBuf replies && replies.isReadable()) {
                ChannelActions.write(ctx, REPLIES.head(replies.readableBytes()));
            }
            ChannelFuture _ = ctx.write(message instanceof ByteBufHolder whole ? whole.content() : message, promise);
        }
    }

    /// The other end. It keeps nothing but a head: the bytes of a frame are told as they come.
    static final class Reader {
        private final ByteBuf head =
                Unpooled.wrappedBuffer(new byte[HEAD_BYTES]).clear();
        private Frame kind = REPLIES;
        private int missing;

        /// @param parts gets the bytes to release; for a frame without any it is called once
        /// @throws RespProtocolException these are no frames
        void read(ByteBuf bytes, BiConsumer<Frame, ByteBuf> parts) {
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
            Frame before = kind;
            kind = named(head.readByte());
            if (!kind.mayFollow(before)) {
                throw new RespProtocolException("frame: " + kind + " can't follow " + before);
            }
            missing = head.readInt();
            head.clear();
            if (missing < 0) {
                throw new RespProtocolException("frame: wanted a length from 0 up, got " + missing);
            }
            return true;
        }
    }
}
