package io.redisreplicaset.datanode.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.KeyMigration;
import io.redisreplicaset.datanode.command.client.KeyMigration.Failure;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespLimits;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection to a MIGRATE target. It runs one transfer at a time, and is kept open for reuse.
///
/// ```
///   connecting --> AUTH, SELECT --> keys out, replies in --> idle --> closed
///                       '--------------------------------------'
/// ```
/// No key is sent until SELECT has succeeded, since it could otherwise overwrite a key in the wrong database.
final class MigrateConnection extends ChannelInboundHandlerAdapter {
    /// The chunk size for socket writes, so that a large value is never buffered in full.
    private static final int PART_BYTES = 64 * 1024;

    /// The maximum size of the reply buffer. It fits one socket read, plus an incomplete reply left from the
    /// previous read.
    private static final int MAX_ANSWER_BYTES = MainEventLoop.READ_BYTES + 2 * RespLimits.MAX_LINE_BYTES;

    /// The pool key: target address and credentials. A client thus never reuses a connection authenticated with another
    /// client's password.
    record PoolKey(String host, int port, List<KeyBytes> login) {
        static PoolKey of(KeyMigration.Target target) {
            return new PoolKey(target.host(), target.port(), target.login());
        }
    }

    /// Notified when the connection closes.
    interface Listener {
        /// @param unserved the MIGRATE to retry on a new connection, because the target server had already
        ///     closed this pooled one; null if there is nothing to retry
        void closed(MigrateConnection link, @Nullable KeyMigration unserved);
    }

    private final MainEventLoop mainLoop;
    private final PoolKey poolKey;
    private final Listener listener;
    private final ReplyParser answers = new ReplyParser(MAX_ANSWER_BYTES);
    private @Nullable Channel channel;
    private @Nullable ChannelHandlerContext context;
    private @Nullable KeyMigration transfer;

    /// The database currently selected on the target.
    private long database;

    /// The number of outstanding replies to AUTH and SELECT.
    private int setupRepliesDue;

    /// The index of the next key to send, and the bytes of its request already sent.
    private int nextKey;

    private int sentBytes;

    /// Whether this is a reused connection that has not yet had a reply in the current transfer.
    private boolean isUntried;

    private boolean isClosed;
    private long lastProgressNanos;

    MigrateConnection(MainEventLoop mainLoop, PoolKey poolKey, Listener listener) {
        this.mainLoop = mainLoop;
        this.poolKey = poolKey;
        this.listener = listener;
    }

    PoolKey poolKey() {
        return poolKey;
    }

    boolean isIdle() {
        return transfer == null && !isClosed;
    }

    /// Starts a transfer. The connection must be new or idle.
    void begin(KeyMigration next) {
        transfer = next;
        nextKey = 0;
        sentBytes = 0;
        lastProgressNanos = mainLoop.nanos();
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            isUntried = true;
            authAndSelect(ctx, next);
        } else {
            HostResolver.resolve(
                    poolKey.host(), poolKey.port(), mainLoop.tasks(), this::connect, _ -> fail(Failure.CONNECTING));
        }
    }

    private void connect(InetSocketAddress target) {
        KeyMigration waiting = transfer;
        if (waiting == null) {
            return;
        }
        long timeoutMillis = waiting.target().timeoutMillis();
        ChannelFuture opening = mainLoop.dial(() ->
                        mainLoop.encryption().secureOutgoing(mainLoop.kind().client(), Directives.TLS_CLUSTER))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(timeoutMillis, Integer.MAX_VALUE))
                .handler(this)
                .connect(target);
        channel = opening.channel();
        ChannelActions.onFailure(opening, () -> fail(Failure.CONNECTING));
    }

    // ---- Sending AUTH, SELECT and the keys to the target server

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        KeyMigration waiting = transfer;
        if (isClosed || waiting == null) {
            ChannelActions.close(ctx);
            return;
        }
        context = ctx;
        lastProgressNanos = mainLoop.nanos();
        authAndSelect(ctx, waiting);
    }

    /// Sends AUTH and SELECT as needed. AUTH is repeated for each transfer, because the target's password may have
    /// changed.
    private void authAndSelect(ChannelHandlerContext ctx, KeyMigration next) {
        RespWriter words = new RespWriter(256);
        setupRepliesDue = 0;
        if (!poolKey.login().isEmpty()) {
            words.array(1 + poolKey.login().size());
            words.bulk("AUTH");
            poolKey.login().forEach(word -> words.bulk(word.bytes()));
            setupRepliesDue++;
        }
        if (next.target().database() != database) {
            database = next.target().database();
            words.request(Ascii.bytes("SELECT"), DecimalText.bytes(database));
            setupRepliesDue++;
        }
        if (setupRepliesDue == 0) {
            sendKeys(ctx, next);
            return;
        }
        ByteBuf bytes = ctx.alloc().directBuffer(words.length());
        bytes.writeBytes(words.buffer(), 0, words.length());
        ChannelActions.write(ctx, bytes);
        ctx.flush();
    }

    /// Sends as much as the socket takes for now.
    private void sendKeys(ChannelHandlerContext ctx, KeyMigration present) {
        while (nextKey < present.size() && ctx.channel().isWritable()) {
            ByteBuf part;
            try {
                part = ctx.alloc().directBuffer(PART_BYTES, PART_BYTES);
            } catch (OutOfMemoryError _) {
                fail(Failure.WRITING); // out of direct memory, which other connections' output is using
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
        KeyMigration present = transfer;
        if (present != null && setupRepliesDue == 0 && ctx.channel().isWritable()) {
            lastProgressNanos = mainLoop.nanos();
            sendKeys(ctx, present);
        }
    }

    // ---- Reading the target server's replies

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
        KeyMigration present = transfer;
        lastProgressNanos = mainLoop.nanos();
        isUntried = false;
        if (present == null) {
            close(); // an unsolicited reply
        } else if (setupRepliesDue > 0) {
            setupRepliesDue--;
            if (error != null) {
                transfer = null;
                present.refused(error);
                close();
            } else if (setupRepliesDue == 0) {
                sendKeys(ctx, present);
            }
        } else if (present.answers() >= nextKey) {
            fail(Failure.READING); // the target sent more replies than it was sent keys
        } else {
            present.answered(error);
            if (present.isOver()) {
                transfer = null;
            }
        }
    }

    // ---- Closing the connection, and handling timeouts and errors

    /// Closes the connection if it has been idle too long, or its transfer has ended or timed out.
    void closeIfTimedOut(long nowNanos, long idleNanos) {
        KeyMigration present = transfer;
        long still = nowNanos - lastProgressNanos;
        if (present == null) {
            if (still >= idleNanos) {
                close();
            }
        } else if (present.hasEnded()) {
            transfer = null;
            close();
        } else if (still >= TimeUnit.MILLISECONDS.toNanos(present.target().timeoutMillis())) {
            fail(failureStage(present));
        }
    }

    private Failure failureStage(KeyMigration present) {
        if (context == null) {
            return Failure.CONNECTING;
        }
        return setupRepliesDue == 0 && nextKey < present.size() ? Failure.WRITING : Failure.READING;
    }

    private void fail(Failure where) {
        KeyMigration lost = transfer;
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
        KeyMigration unserved = transfer;
        transfer = null;
        listener.closed(this, unserved);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        KeyMigration present = transfer;
        if (present == null || isUntried) {
            close();
        } else {
            fail(failureStage(present));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ChannelActions.close(ctx);
        } else {
            mainLoop.fail(cause);
        }
    }
}
