package io.redisreplicaset.datanode.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.KeyMigration;
import io.redisreplicaset.datanode.command.client.KeyMigration.Failure;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.OutgoingConnection;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection to a MIGRATE target. It runs one transfer at a time, and is kept open for reuse.
///
/// ```
///   connecting --> AUTH, SELECT --> keys out, replies in --> idle --> closed
///                       '--------------------------------------'
/// ```
/// No key is sent until SELECT has succeeded, since it could otherwise overwrite a key in the wrong database.
final class MigrateConnection extends OutgoingConnection {
    /// The chunk size for socket writes, so that a large value is never buffered in full.
    private static final int PART_BYTES = 64 * 1024;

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

    private final PoolKey poolKey;
    private final Listener listener;
    private final ReplyParser answers = new ReplyParser(MAX_UNPARSED_BYTES);
    private @Nullable KeyMigration transfer;

    /// The database currently selected on the target.
    private long database;

    /// The number of outstanding replies to AUTH and SELECT.
    private int setupRepliesDue;

    /// The parts of the requests that have yet to be sent. Invalid once the transfer has ended.
    private Deque<ByteBuffer> unsent = new ArrayDeque<>();

    private long sentBytes;

    /// Whether this is a reused connection that has not yet had a reply in the current transfer.
    private boolean isUntried;

    private long lastProgressNanos;

    MigrateConnection(MainEventLoop mainLoop, PoolKey poolKey, Listener listener) {
        super(mainLoop);
        this.poolKey = poolKey;
        this.listener = listener;
    }

    PoolKey poolKey() {
        return poolKey;
    }

    boolean isIdle() {
        return transfer == null && !isClosed();
    }

    /// Starts a transfer. The connection must be new or idle.
    void begin(KeyMigration next) {
        transfer = next;
        unsent = new ArrayDeque<>(next.requests().asByteBuffers());
        sentBytes = 0;
        lastProgressNanos = mainLoop.nanos();
        if (isOpen()) {
            isUntried = true;
            authAndSelect(next);
        } else {
            connect(
                    poolKey.host(),
                    poolKey.port(),
                    Duration.ofMillis(next.target().timeoutMillis()));
        }
    }

    @Override
    protected Channel newSocket() {
        return mainLoop.encryption().secureOutgoing(mainLoop.kind().client(), Directives.TLS_CLUSTER);
    }

    // ---- Sending AUTH, SELECT and the keys to the target server

    @Override
    protected void onOpen() {
        lastProgressNanos = mainLoop.nanos();
        authAndSelect(Objects.requireNonNull(transfer));
    }

    /// Sends AUTH and SELECT as needed. AUTH is repeated for each transfer, because the target's password may have
    /// changed.
    private void authAndSelect(KeyMigration next) {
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
            sendKeys(next);
            return;
        }
        write(words);
        channel().flush();
    }

    /// Sends as much as the socket takes for now.
    private void sendKeys(KeyMigration present) {
        while (!present.hasEnded() && !unsent.isEmpty() && channel().isWritable()) {
            ByteBuf part;
            try {
                part = channel().alloc().directBuffer(PART_BYTES, PART_BYTES);
            } catch (OutOfMemoryError _) {
                fail(Failure.WRITING); // out of direct memory, which other connections' output is using
                return;
            }
            while (!unsent.isEmpty() && part.isWritable()) {
                ByteBuffer first = unsent.removeFirst();
                int count = Math.min(part.writableBytes(), first.limit());
                part.writeBytes(first.slice(0, count));
                sentBytes += count;
                if (count < first.limit()) {
                    unsent.addFirst(first.slice(count, first.limit() - count));
                }
            }
            write(part);
        }
        channel().flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        KeyMigration present = transfer;
        if (present != null && setupRepliesDue == 0 && channel().isWritable()) {
            lastProgressNanos = mainLoop.nanos();
            sendKeys(present);
        }
    }

    // ---- Reading the target server's replies

    @Override
    protected void onBytes(ByteBuf bytes) {
        try {
            answers.feed(ByteBufUtil.getBytes(bytes), 0, bytes.readableBytes());
            for (RespValue answer = answers.next(); answer != null && !isClosed(); answer = answers.next()) {
                take(answer instanceof RespValue.Failure(String error) ? error : null);
            }
        } catch (RespProtocolException _) {
            fail(Failure.READING);
        }
    }

    private void take(@Nullable String error) {
        KeyMigration present = transfer;
        lastProgressNanos = mainLoop.nanos();
        isUntried = false;
        if (present == null) {
            close("a reply arrived without a request");
        } else if (setupRepliesDue > 0) {
            setupRepliesDue--;
            if (error != null) {
                transfer = null;
                present.refused(error);
                close(error);
            } else if (setupRepliesDue == 0) {
                sendKeys(present);
            }
        } else if (sentBytes < present.unansweredRequestEnd()) {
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
                close("idle");
            }
        } else if (present.hasEnded()) {
            transfer = null;
            close("the transfer has ended");
        } else if (still >= TimeUnit.MILLISECONDS.toNanos(present.target().timeoutMillis())) {
            fail(failureStage());
        }
    }

    private Failure failureStage() {
        if (!wasOpened()) {
            return Failure.CONNECTING;
        }
        return setupRepliesDue == 0 && !unsent.isEmpty() ? Failure.WRITING : Failure.READING;
    }

    private void fail(Failure where) {
        KeyMigration lost = transfer;
        transfer = null;
        if (lost != null) {
            lost.failed(where);
        }
        close("the transfer has failed");
    }

    @Override
    protected void onClosed(String why) {
        KeyMigration unfinished = transfer;
        transfer = null;
        if (unfinished != null && !isUntried) {
            unfinished.failed(failureStage());
        }
        listener.closed(this, isUntried ? unfinished : null);
    }
}
