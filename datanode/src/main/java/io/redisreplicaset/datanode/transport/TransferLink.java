package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.redisreplicaset.datanode.command.KeyBytes;
import io.redisreplicaset.datanode.command.KeyTransfer;
import io.redisreplicaset.datanode.command.KeyTransfer.Failure;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespLimits;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection to a server that gets keys. It carries one transfer at a time, and is kept for the next one.
///
/// ```
///   connecting --> AUTH, SELECT --> keys out, answers in --> idle --> closed
///                       '--------------------------------------'
/// ```
/// No key is sent before the database is chosen: it would go into another one, and perhaps replace what is there.
final class TransferLink extends ChannelInboundHandlerAdapter {
    /// What is given to the socket at a time, so that large values are not in the buffers whole.
    private static final int PART_BYTES = 64 * 1024;

    /// What a read brings, behind half an answer.
    private static final int MAX_ANSWER_BYTES = OwnerLoop.READ_BYTES + 2 * RespLimits.MAX_LINE_BYTES;

    /// Whom it leads to, and as whom: nobody gets a connection that another one's password has opened.
    record Place(String host, int port, List<KeyBytes> login) {
        static Place of(KeyTransfer.Target target) {
            return new Place(target.host(), target.port(), target.login());
        }
    }

    /// Hears of its end.
    interface Listener {
        /// @param unserved a transfer that the other server never heard of, since it had closed the idle connection;
        ///     null for none
        void closed(TransferLink link, @Nullable KeyTransfer unserved);
    }

    private final OwnerLoop owner;
    private final Place place;
    private final Listener listener;
    private final ReplyParser answers = new ReplyParser(MAX_ANSWER_BYTES);
    private @Nullable Channel channel;
    private @Nullable ChannelHandlerContext context;
    private @Nullable KeyTransfer transfer;

    /// The one that is chosen there.
    private long database;

    /// Answers to AUTH and SELECT that have not come.
    private int introductionsDue;

    /// The next key to be sent, and how much of its request has been.
    private int nextKey;

    private int sentBytes;

    /// It was idle before this transfer, whose first answer has not come.
    private boolean isUntried;

    private boolean isClosed;
    private long lastProgressNanos;

    TransferLink(OwnerLoop owner, Place place, Listener listener) {
        this.owner = owner;
        this.place = place;
        this.listener = listener;
    }

    Place place() {
        return place;
    }

    boolean isIdle() {
        return transfer == null && !isClosed;
    }

    /// Begins a transfer. Only for a link that is new or idle.
    void begin(KeyTransfer next) {
        transfer = next;
        nextKey = 0;
        sentBytes = 0;
        lastProgressNanos = owner.nanos();
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            isUntried = true;
            introduce(ctx, next);
        } else {
            HostResolver.resolve(
                    place.host(), place.port(), owner.tasks(), this::connect, _ -> fail(Failure.CONNECTING));
        }
    }

    private void connect(InetSocketAddress target) {
        KeyTransfer waiting = transfer;
        if (waiting == null) {
            return;
        }
        long timeoutMillis = waiting.target().timeoutMillis();
        ChannelFuture opening = owner.dial(
                        () -> owner.encryption().ofLink(owner.kind().client(), Directives.TLS_CLUSTER))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(timeoutMillis, Integer.MAX_VALUE))
                .handler(this)
                .connect(target);
        channel = opening.channel();
        ChannelActions.onFailure(opening, () -> fail(Failure.CONNECTING));
    }

    // ------------------------------------------------------------------ what is sent

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        KeyTransfer waiting = transfer;
        if (isClosed || waiting == null) {
            ChannelActions.close(ctx);
            return;
        }
        context = ctx;
        lastProgressNanos = owner.nanos();
        introduce(ctx, waiting);
    }

    /// The password is given each time: the other server may have another one by now.
    private void introduce(ChannelHandlerContext ctx, KeyTransfer next) {
        RespWriter words = new RespWriter(256);
        introductionsDue = 0;
        if (!place.login().isEmpty()) {
            words.array(1 + place.login().size());
            words.bulk("AUTH");
            place.login().forEach(word -> words.bulk(word.bytes()));
            introductionsDue++;
        }
        if (next.target().database() != database) {
            database = next.target().database();
            words.request(Ascii.bytes("SELECT"), DecimalText.bytes(database));
            introductionsDue++;
        }
        if (introductionsDue == 0) {
            sendKeys(ctx, next);
            return;
        }
        ByteBuf bytes = ctx.alloc().directBuffer(words.length());
        bytes.writeBytes(words.buffer(), 0, words.length());
        ChannelActions.write(ctx, bytes);
        ctx.flush();
    }

    /// Sends as much as the socket takes for now.
    private void sendKeys(ChannelHandlerContext ctx, KeyTransfer present) {
        while (nextKey < present.size() && ctx.channel().isWritable()) {
            ByteBuf part;
            try {
                part = ctx.alloc().directBuffer(PART_BYTES, PART_BYTES);
            } catch (OutOfMemoryError _) {
                fail(Failure.WRITING); // the buffers are full of what others are sent
                return;
            }
            while (nextKey < present.size() && part.isWritable()) {
                byte[] request = present.request(nextKey);
                int count = Math.min(part.writableBytes(), request.length - sentBytes);
                part.writeBytes(request, sentBytes, count);
                sentBytes += count;
                if (sentBytes == request.length) {
                    nextKey++;
                    sentBytes = 0;
                }
            }
            ChannelActions.write(ctx, part);
        }
        ctx.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        KeyTransfer present = transfer;
        if (present != null && introductionsDue == 0 && ctx.channel().isWritable()) {
            lastProgressNanos = owner.nanos();
            sendKeys(ctx, present);
        }
    }

    // ------------------------------------------------------------------ what is answered

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            byte[] arrived = new byte[bytes.readableBytes()];
            bytes.readBytes(arrived);
            answers.feed(arrived, 0, arrived.length);
            for (RespValue answer = answers.next(); answer != null && !isClosed; answer = answers.next()) {
                take(ctx, answer instanceof RespValue.Failure(String error) ? error : null);
            }
        } catch (RespProtocolException _) {
            fail(Failure.READING);
        } finally {
            bytes.release();
        }
    }

    private void take(ChannelHandlerContext ctx, @Nullable String error) {
        KeyTransfer present = transfer;
        lastProgressNanos = owner.nanos();
        isUntried = false;
        if (present == null) {
            close(); // nobody has asked
        } else if (introductionsDue > 0) {
            introductionsDue--;
            if (error != null) {
                transfer = null;
                present.refused(error);
                close();
            } else if (introductionsDue == 0) {
                sendKeys(ctx, present);
            }
        } else if (present.answers() >= nextKey) {
            fail(Failure.READING); // an answer for a key that was not sent
        } else {
            present.answered(error);
            if (present.isOver()) {
                transfer = null;
            }
        }
    }

    // ------------------------------------------------------------------ the end

    /// Closes it where nothing happens on it any more.
    void closeIfStill(long nowNanos, long idleNanos) {
        KeyTransfer present = transfer;
        long still = nowNanos - lastProgressNanos;
        if (present == null) {
            if (still >= idleNanos) {
                close();
            }
        } else if (present.hasEnded()) {
            transfer = null;
            close();
        } else if (still >= TimeUnit.MILLISECONDS.toNanos(present.target().timeoutMillis())) {
            fail(whereItIs(present));
        }
    }

    private Failure whereItIs(KeyTransfer present) {
        if (context == null) {
            return Failure.CONNECTING;
        }
        return introductionsDue == 0 && nextKey < present.size() ? Failure.WRITING : Failure.READING;
    }

    private void fail(Failure where) {
        KeyTransfer lost = transfer;
        transfer = null;
        if (lost != null) {
            lost.failed(where);
        }
        close();
    }

    void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        Channel open = channel;
        if (open != null) {
            ChannelActions.close(open);
        }
        KeyTransfer unserved = transfer;
        transfer = null;
        listener.closed(this, unserved);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        KeyTransfer present = transfer;
        if (present == null || isUntried) {
            close();
        } else {
            fail(whereItIs(present));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ChannelActions.close(ctx);
        } else {
            owner.fail(cause);
        }
    }
}
