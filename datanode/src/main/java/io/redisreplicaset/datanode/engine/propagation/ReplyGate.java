package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection.Outgoing;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Delays client output until a quorum has the writes that it depends on. If the [AofBuffer] requires it, the output
/// also waits for the AOF.
///
/// A reply waits until a quorum reaches the replication offset at which it was produced. Reads wait too, because they
/// may show an unacknowledged write.
///
/// Pub/Sub messages, keyspace events and invalidations are called *announcements* here. They are produced before their
/// write has an offset, so [#stamp] assigns one later. A replica delays only announcements.
///
/// One FIFO queue serves all clients, which keeps each client's output in order.
public final class ReplyGate {
    /// Once a client has this many bytes of held replies, its socket is no longer read.
    public static final long MAX_HELD_BYTES_PER_CLIENT = 1024 * 1024;

    /// The object overhead of each queued reply.
    private static final int ENTRY_BYTES = 192;

    /// Marks a delayed Pub/Sub message whose replication offset is not known yet, because the write that caused it
    /// may still be running.
    private static final long UNSTAMPED = Long.MAX_VALUE;

    private static final String NO_QUORUM = "NOQUORUM not enough voters acked in time; the outcome of what was sent on"
            + " this connection and not answered is unknown";

    private static final class Held {
        final Client client;
        final Outgoing output;
        final long bytes;
        final long position;

        /// Whether this output is the reply to a command that read or wrote keys.
        boolean isDataReply;

        boolean hasAnnouncement;
        long offset;
        long deadlineNanos;

        Held(Client client, Outgoing output, long bytes, long position) {
            this.client = client;
            this.output = output;
            this.bytes = bytes;
            this.position = position;
        }
    }

    private final Deque<Held> queue = new ArrayDeque<>();
    private final List<Held> unstamped = new ArrayList<>();
    private final AnnouncementBatches batches = new AnnouncementBatches(this::announceNow);
    private BiConsumer<Client, String> timeoutListener = (_, _) -> {};
    private long heldBytes;
    private boolean isOn;
    private long committedOffset;
    private long announceableOffset;
    private long awaitedOffset;
    private long timeoutNanos;
    private long lastDeadlineNanos;
    private long delayedUntilNanos = Long.MIN_VALUE;
    private long maxDelayNanos;
    private long firstCommitDeadlineNanos = Long.MIN_VALUE;

    // New replies are delayed until the AOF has been written up to this position.
    private long awaitedPosition;
    private long journaledPosition;

    /// Sets whether client output waits until a quorum has acknowledged the writes that it depends on.
    public void on(boolean enabled) {
        endBurst();
        isOn = enabled;
        release();
    }

    boolean isOn() {
        return isOn;
    }

    public void timeoutMillis(long millis) {
        timeoutNanos = millis * 1_000_000;
    }

    /// @param listener gets each client to which [#expire] sends an error, and that error
    public void onTimeout(BiConsumer<Client, String> listener) {
        timeoutListener = listener;
    }

    /// Gives a new master until `deadlineNanos` to get its first quorum of acks. Waiting replies do not time out
    /// meanwhile, because the replicas must reconnect and may need a full sync.
    void awaitFirstCommitUntil(long deadlineNanos) {
        firstCommitDeadlineNanos = deadlineNanos;
    }

    /// Restarts the timeout of all replies that wait for replica acks. Used when a long command, here or on another
    /// node, or the transfer of a large write delays those acks.
    ///
    /// @param maxNanos the maximum extension of any reply's timeout
    public void extendTimeouts(long maxNanos, long nowNanos) {
        delayedUntilNanos = nowNanos + timeoutNanos;
        maxDelayNanos = maxNanos;
    }

    /// The extra time that replies may currently wait for replica acks. See [#extendTimeouts].
    public long extensionNanos(long nowNanos) {
        return nowNanos < delayedUntilNanos ? maxDelayNanos : 0;
    }

    /// Whether this master is still waiting for its first quorum of acks since its promotion. Always false if
    /// writes need no quorum.
    public boolean hasCommittedNothing() {
        return isOn && committedOffset == 0;
    }

    /// The memory that a queued reply uses, including overhead.
    public static long costOf(long replyBytes) {
        return replyBytes + ENTRY_BYTES;
    }

    /// The memory used by the held replies of all clients.
    public long heldBytes() {
        return heldBytes;
    }

    /// The offset up to which replies need not wait for a quorum.
    public long committedOffset() {
        return isOn ? committedOffset : Long.MAX_VALUE;
    }

    public int heldReplies() {
        return queue.size();
    }

    /// The replication offset that a quorum must reach before all delayed Pub/Sub messages can be sent.
    public long awaitedOffset() {
        return awaitedOffset;
    }

    /// Sends the replies to a batch of requests, or queues them if they must wait for replica acks or the AOF.
    ///
    /// @param touchedData whether any of the requests read or wrote keys
    public void pass(Client client, RespWriter replies, boolean touchedData, long offset, long nowNanos) {
        batches.flush(client);
        if (replies.length() == 0) {
            return;
        }
        boolean hasAnnouncement =
                isOn && client.pushes().takeAnnouncementAmongReplies() && holdsAnnouncementsFor(client);
        boolean mustWait = touchedData && ((isOn && offset > committedOffset) || awaitedPosition > journaledPosition);
        if (!mustWait && !hasAnnouncement && client.heldBytes() == 0) {
            client.connection().send(replies);
            return;
        }
        Held held = hold(client, replies);
        held.isDataReply = touchedData;
        held.offset = offset;
        lastDeadlineNanos = nowNanos + timeoutNanos;
        held.deadlineNanos = lastDeadlineNanos;
        if (hasAnnouncement) {
            awaitStamp(held);
        }
        if (client.heldBytes() > MAX_HELD_BYTES_PER_CLIENT) {
            client.connection().readMore(false, StopReason.HELD_REPLIES);
        }
    }

    /// Sends a message that need not wait for replica acks, such as a MONITOR line. It still queues behind the
    /// client's earlier output.
    public void deliver(Client client, RespWriter message) {
        batches.flush(client);
        if (client.heldBytes() == 0) {
            client.connection().send(message);
            return;
        }
        hold(client, message).deadlineNanos = lastDeadlineNanos;
        client.connection().enforceOutputLimit();
    }

    /// Sends a Pub/Sub message, keyspace event or invalidation. If writes need a quorum, the message first waits
    /// until a quorum has the write that caused it.
    public void announce(Client client, RespWriter message) {
        batches.add(client, message);
    }

    /// Must be called after work that may have made announcements, and before [#stamp].
    public void endBurst() {
        batches.endBurst();
    }

    private void announceNow(Client client, RespWriter message) {
        if (!holdsAnnouncementsFor(client)) {
            deliver(client, message);
        } else if (!client.isClosing()) {
            awaitStamp(hold(client, message));
            client.connection().enforceOutputLimit();
        }
    }

    /// Whether the client's Pub/Sub messages wait for the write quorum. Sentinel clients are exempt: they must get
    /// failover events even when there is no quorum.
    private boolean holdsAnnouncementsFor(Client client) {
        return isOn && announceableOffset != Long.MAX_VALUE && client.isOrdinary();
    }

    private Held hold(Client client, RespWriter output) {
        Held held = new Held(client, client.connection().prepare(output), costOf(output.length()), awaitedPosition);
        queue.addLast(held);
        client.addHeldBytes(held.bytes);
        heldBytes += held.bytes;
        return held;
    }

    private void awaitStamp(Held held) {
        held.hasAnnouncement = true;
        held.offset = UNSTAMPED;
        unstamped.add(held);
    }

    public boolean hasUnstamped() {
        return !unstamped.isEmpty();
    }

    /// Sets the replication offset that a quorum must reach before the newly queued Pub/Sub messages are sent. Must
    /// not be called during a request.
    ///
    /// @param offset an offset that includes the writes that caused those messages
    public void stamp(long offset, long nowNanos) {
        lastDeadlineNanos = nowNanos + timeoutNanos;
        for (Held held : unstamped) {
            held.offset = offset;
            held.deadlineNanos = lastDeadlineNanos;
        }
        unstamped.clear();
        awaitedOffset = Math.max(awaitedOffset, offset);
        release();
    }

    /// Closes the connection of a client marked for closing, provided that none of its replies is still held.
    public void closeAfterReplies(Client client) {
        if (client.isClosing() && client.heldBytes() == 0) {
            client.connection().closeAfterFlush();
        }
    }

    /// Sends the output that was waiting for a quorum: replies up to the replication offset `forReplies`, and
    /// Pub/Sub messages up to `forAnnouncements`. On a master both offsets are equal. `Long.MAX_VALUE` sends
    /// everything.
    public void committed(long forReplies, long forAnnouncements) {
        committedOffset = forReplies;
        announceableOffset = forAnnouncements;
        release();
    }

    /// Makes later replies wait until the AOF is written up to `position`.
    void awaitAof(long position) {
        awaitedPosition = position;
    }

    /// Releases replies after the AOF was written up to `position`, and fsynced if required.
    public void journaled(long position) {
        if (position > journaledPosition) {
            journaledPosition = position;
            release();
        }
    }

    /// Disconnects the clients whose replies wait for the AOF, because writing their changes failed.
    public void dropUnjournaled() {
        drop(clientsWith(held -> held.position > journaledPosition));
    }

    private void release() {
        for (Held first = queue.peekFirst(); first != null && isReleasable(first); first = queue.peekFirst()) {
            queue.removeFirst();
            free(first);
            first.output.send();
            closeAfterReplies(first.client);
        }
    }

    private boolean isReleasable(Held held) {
        return held.position <= journaledPosition
                && (!isOn || held.offset <= (held.hasAnnouncement ? announceableOffset : committedOffset));
    }

    private void free(Held held) {
        Client client = held.client;
        boolean wasFull = client.heldBytes() > MAX_HELD_BYTES_PER_CLIENT;
        client.addHeldBytes(-held.bytes);
        heldBytes -= held.bytes;
        if (wasFull && client.heldBytes() <= MAX_HELD_BYTES_PER_CLIENT) {
            client.connection().readMore(true, StopReason.HELD_REPLIES);
        }
    }

    /// Disconnects clients whose output has waited too long for replica acks. Those that await a command's reply
    /// get `-NOQUORUM` first.
    ///
    /// Just dropping the output would be unsafe: clients would match later replies to the wrong requests, and
    /// subscribers would silently miss messages.
    public void expire(long nowNanos) {
        Held first = queue.peekFirst();
        if (!isOn || first == null || !isOverdue(first, nowNanos)) {
            return;
        }
        if (committedOffset == 0 && nowNanos < firstCommitDeadlineNanos) {
            return;
        }
        Set<Client> overdue = clientsOf(queue.stream().takeWhile(held -> isOverdue(held, nowNanos)));
        Set<Client> awaitingReplies = clientsWith(held -> held.isDataReply);
        forget(overdue);
        for (Client client : overdue) {
            client.closeAfterReply();
            if (awaitingReplies.contains(client)) {
                client.connection().sendError(NO_QUORUM);
                timeoutListener.accept(client, NO_QUORUM);
            }
            client.connection().closeAfterFlush();
        }
        release();
    }

    private boolean isOverdue(Held held, long nowNanos) {
        return held.offset != UNSTAMPED && nowNanos - held.deadlineNanos > extensionNanos(nowNanos);
    }

    /// Returns each client's unsent messages, for the new master to deliver after a switchover. Clients that still
    /// await the reply to a read or write are left out.
    ///
    /// @param streamOffset the current replication offset
    public Map<Client, HeldAnnouncements> transferable(long streamOffset) {
        endBurst();
        Set<Client> awaitingReplies = clientsWith(held -> held.isDataReply);
        Map<Client, HeldAnnouncements> byClient = new LinkedHashMap<>();
        for (Held held : queue) {
            if (!awaitingReplies.contains(held.client)) {
                byClient.computeIfAbsent(held.client, _ -> new HeldAnnouncements())
                        .add(held.output, held.hasAnnouncement ? Math.min(held.offset, streamOffset) : 0);
            }
        }
        return byClient;
    }

    private Set<Client> clientsWith(Predicate<Held> condition) {
        return clientsOf(queue.stream().filter(condition));
    }

    /// Keeps the order of the queue. An order by identity hash would make a simulation's seed unrepeatable.
    private static Set<Client> clientsOf(Stream<Held> output) {
        return output.map(held -> held.client).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Discards the held replies of a disconnected client.
    public void forget(Client client) {
        batches.forget(client);
        if (client.heldBytes() > 0) {
            forget(Set.of(client));
        }
    }

    private void forget(Set<Client> clients) {
        queue.stream().filter(held -> clients.contains(held.client)).forEach(held -> held.output.discard());
        queue.removeIf(held -> clients.contains(held.client));
        for (Client client : clients) {
            heldBytes -= client.heldBytes();
            client.addHeldBytes(-client.heldBytes());
        }
    }

    /// Closes a client's connection now, without the replies that are held for it.
    public void drop(Client client) {
        forget(client);
        client.closeAfterReply();
        client.connection().close();
    }

    private void drop(Set<Client> clients) {
        forget(clients);
        clients.forEach(this::drop);
    }

    /// Disconnects all clients with held replies, because this master was demoted and their outcome is unknown.
    public void dropAll() {
        endBurst();
        drop(clientsWith(_ -> true));
    }

    /// Disconnects all clients whose Pub/Sub messages still wait for a quorum. After a full sync, the replication
    /// offsets that they wait for no longer apply.
    public void dropAnnouncements() {
        endBurst();
        drop(clientsWith(held -> held.hasAnnouncement));
        awaitedOffset = 0;
    }
}
