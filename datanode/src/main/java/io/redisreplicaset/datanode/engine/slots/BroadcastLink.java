package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.slots.BroadcastQueue.Message;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.slots.RoutingMap;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends a queue of Pub/Sub messages to one shard's master as REPLICASET PUBLISH. Nothing is sent twice, so the
/// messages in flight are lost if the connection fails.
final class BroadcastLink {
    private static final byte[] PUBLISH = Ascii.bytes("PUBLISH");
    private static final byte[] ALL = Ascii.bytes("ALL");
    private static final byte[] SHARD = Ascii.bytes("SHARD");
    private static final byte[] EPOCH_CHANNEL = Ascii.bytes(HistoryMarker.CHANNEL);
    private static final int FIRST_MESSAGE = 3;
    private static final int WORDS_PER_MESSAGE = 3;

    private static final long BATCH_BYTES = 32 * 1024;
    private static final long WINDOW_BYTES = 64 * 1024;
    private static final long RECONNECT_NANOS = 500_000_000;

    private final ShardLink.Connector connector;
    private final NodeLog log;
    private final BroadcastQueue queue;
    private RoutingMap.@Nullable Node master;
    private long epoch;
    private @Nullable ShardLink link;
    private long openedNanos;
    private boolean isEstablished;
    private String lastFailure = "";

    BroadcastLink(ShardLink.Connector connector, NodeLog log, BroadcastQueue queue) {
        this.connector = connector;
        this.log = log;
        this.queue = queue;
    }

    BroadcastQueue queue() {
        return queue;
    }

    /// Keeps the last known master if the map names none, as the operator may just not reach it.
    void update(RoutingMap.Shard shard) {
        shard.master().ifPresent(named -> {
            if (!named.equals(master)) {
                close();
            }
            master = named;
            epoch = shard.epoch();
        });
    }

    void flush(long nowNanos) {
        if (master == null || !hasSendable()) {
            return;
        }
        ShardLink open = connect(master, nowNanos);
        isEstablished |= open.unansweredBytes() == 0;
        while (isEstablished && open.failure().isEmpty() && open.unansweredBytes() < WINDOW_BYTES && hasSendable()) {
            open.send(nextBatch(nowNanos));
        }
    }

    /// A message is only forwarded to a later epoch, so nodes with different maps cannot pass it in a circle.
    private boolean hasSendable() {
        return queue.startsWith(message -> message.epoch() < epoch);
    }

    private ShardLink connect(RoutingMap.Node to, long nowNanos) {
        if (link == null || (link.failure().isPresent() && nowNanos - openedNanos >= RECONNECT_NANOS)) {
            link = connector.open(to.host(), to.port());
            openedNanos = nowNanos;
            // Messages stay queued until this empty batch is answered, so a failed connect or login loses none.
            isEstablished = false;
            link.send(header().toArray(byte[][]::new));
        }
        return link;
    }

    private List<byte[]> header() {
        return List.of(MasterLinks.REPLICASET, PUBLISH, Ascii.bytes(Long.toString(epoch)));
    }

    private byte[][] nextBatch(long nowNanos) {
        List<byte[]> words = new ArrayList<>(header());
        long bytes = 0;
        while (bytes < BATCH_BYTES && hasSendable()) {
            Message message = queue.take(nowNanos);
            words.add(message.isForAllShards() ? ALL : SHARD);
            words.add(message.channel());
            words.add(message.text());
            bytes += message.bytes();
        }
        return words.toArray(byte[][]::new);
    }

    /// Reads a batch at the other end of a link.
    ///
    /// @throws ErrorReply it is malformed, or would forge an epoch marker
    static List<Message> parse(Request request, long nowNanos) {
        if ((request.count() - FIRST_MESSAGE) % WORDS_PER_MESSAGE != 0) {
            throw ErrorReply.wrongArity("replicaset|publish");
        }
        if (!request.isLong(2)) {
            throw ErrorReply.notAnInteger();
        }
        List<Message> messages = new ArrayList<>();
        for (int i = FIRST_MESSAGE; i < request.count(); i += WORDS_PER_MESSAGE) {
            boolean isForAll = request.is(i, "all");
            byte[] channel = request.bytes(i + 1);
            if (!(isForAll || request.is(i, "shard")) || Arrays.equals(channel, EPOCH_CHANNEL)) {
                throw new ErrorReply("ERR expected ALL or SHARD, and a channel other than " + HistoryMarker.CHANNEL);
            }
            messages.add(new Message(channel, request.bytes(i + 2), isForAll, request.asLong(2), 0, nowNanos));
        }
        return messages;
    }

    void tick(long nowNanos) {
        queue.expire(nowNanos);
        if (link != null && master != null) {
            link.checkDeadline(nowNanos);
            String failure = link.failure().orElse(lastFailure);
            if (!failure.equals(lastFailure)) {
                lastFailure = failure;
                log.notice("Lost the Pub/Sub link to " + master.host() + ":" + master.port() + ": " + failure);
            }
        }
    }

    void close() {
        if (link != null) {
            link.close("the routing map has changed");
            link = null;
        }
    }
}
