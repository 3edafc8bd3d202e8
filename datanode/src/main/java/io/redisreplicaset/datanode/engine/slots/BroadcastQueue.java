package io.redisreplicaset.datanode.engine.slots;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// A queue of Pub/Sub messages. It asks publishers to wait while its consumer is slow. Once the consumer has
/// stalled it drops the oldest messages instead, so that a shard that is down does not stop the others.
final class BroadcastQueue {
    private static final long CONGESTED_BYTES = 256 * 1024;
    private static final long STALL_NANOS = 1_000_000_000;

    /// Long enough for a change of master.
    private static final long MAX_AGE_NANOS = 10_000_000_000L;

    /// A published message. The queues of all shards share one instance.
    ///
    /// @param isForAllShards whether the master that delivers it must also send it to the other shards
    /// @param epoch the epoch of the master for which another node sent it here; 0 if it starts here
    /// @param offset the replication offset that must be committed before it leaves its shard
    @SuppressWarnings("ArrayRecordComponent") // the array fields are safe, because equals() is never called
    record Message(byte[] channel, byte[] text, boolean isForAllShards, long epoch, long offset, long arrivalNanos) {
        private static final int OVERHEAD_BYTES = 128;

        long bytes() {
            return OVERHEAD_BYTES + (long) channel.length + text.length;
        }

        Message forOtherShards(long streamOffset) {
            return new Message(channel, text, false, 0, streamOffset, arrivalNanos);
        }
    }

    private final Deque<Message> messages = new ArrayDeque<>();
    private final LongSupplier maxBytes;
    private final Runnable onDrop;
    private long bytes;
    private long progressNanos;

    /// @param maxBytes the limit while the consumer has stalled. Otherwise only the memory budget applies
    BroadcastQueue(LongSupplier maxBytes, Runnable onDrop) {
        this.maxBytes = maxBytes;
        this.onDrop = onDrop;
    }

    void add(Message message, long nowNanos) {
        if (messages.isEmpty()) {
            progressNanos = nowNanos;
        }
        if (isStalled(nowNanos)) {
            dropWhile(_ -> bytes + message.bytes() > maxBytes.getAsLong());
        }
        messages.addLast(message);
        bytes += message.bytes();
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    boolean startsWith(Predicate<Message> condition) {
        return !messages.isEmpty() && condition.test(messages.getFirst());
    }

    Message take(long nowNanos) {
        progressNanos = nowNanos;
        Message first = messages.removeFirst();
        bytes -= first.bytes();
        return first;
    }

    boolean isCongested(long nowNanos) {
        return bytes > CONGESTED_BYTES && !isStalled(nowNanos);
    }

    private boolean isStalled(long nowNanos) {
        return nowNanos - progressNanos >= STALL_NANOS;
    }

    void expire(long nowNanos) {
        dropWhile(message -> nowNanos - message.arrivalNanos > MAX_AGE_NANOS);
    }

    void dropAll() {
        dropWhile(_ -> true);
    }

    private void dropWhile(Predicate<Message> condition) {
        while (startsWith(condition)) {
            bytes -= messages.removeFirst().bytes();
            onDrop.run();
        }
    }
}
