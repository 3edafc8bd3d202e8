package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.PushOutput.PushSink;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Joins each client's short announcements during a large fan-out. A single one is too short for a chunk, so its copies
/// could fill the memory. A batch can go to disk, and until it is complete, all clients share its messages.
final class AnnouncementBatches {
    /// Batching begins after this much output. All batches together also take at most this much heap.
    private static final long MAX_BYTES = 2 << 20;

    private static final int BATCH_BYTES = 14 * 1024;
    private static final int REFERENCE_BYTES = 8;

    private static final class Batch {
        final List<byte[]> messages = new ArrayList<>();
        int bytes;
    }

    private final SequencedMap<Client, Batch> batches = new LinkedHashMap<>();
    private final RespWriter joined = new RespWriter(BATCH_BYTES + Chunks.MIN_OFF_HEAP_BYTES);
    private final PushSink sink;
    private byte[] lastMessage = {};
    private long burstBytes;
    private long heapBytes;

    AnnouncementBatches(PushSink sink) {
        this.sink = sink;
    }

    void add(Client client, RespWriter message) {
        int length = message.length();
        burstBytes += ReplyGate.costOf(length);
        if (burstBytes <= MAX_BYTES || length >= Chunks.MIN_OFF_HEAP_BYTES || !message.isContiguous()) {
            flush(client);
            sink.deliver(client, message);
            return;
        }
        if (!Arrays.equals(lastMessage, 0, lastMessage.length, message.buffer(), 0, length)) {
            lastMessage = message.toBytes();
            heapBytes += length;
        }
        Batch batch = batches.computeIfAbsent(client, _ -> new Batch());
        batch.messages.add(lastMessage);
        batch.bytes += length;
        heapBytes += REFERENCE_BYTES;
        if (heapBytes > MAX_BYTES) {
            flushAll();
        } else if (batch.bytes >= BATCH_BYTES) {
            flush(client);
        }
    }

    /// Must be called before any other output to the client.
    void flush(Client client) {
        Batch batch = batches.isEmpty() ? null : batches.remove(client);
        if (batch != null && !client.isClosing()) {
            joined.clear();
            batch.messages.forEach(message -> joined.asSink().append(message, 0, message.length));
            sink.deliver(client, joined);
        }
    }

    private void flushAll() {
        while (!batches.isEmpty()) {
            flush(batches.firstEntry().getKey());
        }
        heapBytes = 0;
    }

    void endBurst() {
        flushAll();
        burstBytes = 0;
    }

    void forget(Client client) {
        batches.remove(client);
    }
}
