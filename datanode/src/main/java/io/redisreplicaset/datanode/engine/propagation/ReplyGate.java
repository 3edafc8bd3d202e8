package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection.Outgoing;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Holds client output until a quorum has the writes that it depends on, and until the AOF has them if the [AofBuffer]
/// requires it.
///
/// A reply waits for the replication offset at which it was produced. That includes reads, which may show an
/// uncommitted write. An *announcement* (a Pub/Sub message, keyspace event or invalidation) is produced before its
/// write is in the stream, and gets its offset from the next [#stamp]. A replica holds announcements, but no replies.
///
/// One FIFO queue serves all clients, which keeps each client's output in order.
public final class ReplyGate {
    /// Once a client has this many bytes of held replies, its socket is no longer read.
    public static final long MAX_HELD_BYTES_PER_CLIENT = 1024 * 1024;

    /// The object overhead of each queued reply.
    private static final int ENTRY_BYTES = 192;

    /// The placeholder offset of a push message whose write may not be in the stream yet.
    private static final long UNSTAMPED = Long.MAX_VALUE;

    private static final byte[] NO_QUORUM =
            ("-NOQUORUM not enough voters acked in time; the outcome of what was sent on this"
                            + " connection and not answered is unknown\r\n")
                    .getBytes(java.nio.charset.StandardCharsets.US_ASCII);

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

    // AOF positions: the one that new replies wait for, and the one that has been written.
    private long awaitedPosition;
    private long journaledPosition;

    /// Whether output is held for a quorum at all.
    public void on(boolean wanted) {
        isOn = wanted;
        release();
    }

    boolean isOn() {
        return isOn;
    }

    public void timeoutMillis(long millis) {
        timeoutNanos = millis * 1_000_000;
    }

    /// No reply times out before `deadlineNanos` while a new master has committed nothing: its replicas have to
    /// reconnect first, and may need a full sync.
    void awaitFirstCommitUntil(long deadlineNanos) {
        firstCommitDeadlineNanos = deadlineNanos;
    }

    /// Restarts the timeout of all held replies, because this data node or a peer is busy and delays acknowledgements.
    ///
    /// @param maxNanos the maximum extension of any reply's timeout
    public void extendTimeouts(long maxNanos, long nowNanos) {
        delayedUntilNanos = nowNanos + timeoutNanos;
        maxDelayNanos = maxNanos;
    }

    /// How much longer than the quorum timeout a commit may take now; see [#extendTimeouts].
    public long extensionNanos(long nowNanos) {
        return nowNanos < delayedUntilNanos ? maxDelayNanos : 0;
    }

    /// Whether replies wait for a quorum, and no quorum has acknowledged anything since this node became master.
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

    public int heldReplies() {
        return queue.size();
    }

    /// The highest offset that a held push message has waited for.
    public long awaitedOffset() {
        return awaitedOffset;
    }

    /// Sends or holds the replies to one batch of requests.
    ///
    /// @param touchedData some of the requests read or wrote keys
    public void pass(Client client, RespWriter replies, boolean touchedData, long offset, long nowNanos) {
        if (replies.length() == 0) {
            return;
        }
        boolean hasAnnouncement = isOn && client.takeAnnouncementAmongReplies() && holdsAnnouncementsFor(client);
        boolean mustWait = touchedData && ((isOn && offset > committedOffset) || awaitedPosition > journaledPosition);
        if (!mustWait && !hasAnnouncement && client.heldBytes() == 0) {
            if (replies.totalBytes() == replies.length()) {
                client.connection().send(replies.buffer(), 0, replies.length());
            } else {
                client.connection().prepare(replies).send();
            }
            return;
        }
        Held held = hold(client, client.connection().prepare(replies), replies.totalBytes());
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

    /// Sends a push message that needs no commit, such as a MONITOR line. It waits only for the client's earlier
    /// output.
    public void deliver(Client client, byte[] bytes, int offset, int length) {
        if (client.heldBytes() == 0) {
            client.connection().send(bytes, offset, length);
            return;
        }
        hold(client, bytes, offset, length).deadlineNanos = lastDeadlineNanos;
        client.connection().enforceOutputLimit();
    }

    /// Sends a Pub/Sub message, keyspace event or invalidation, or holds it until its write is committed.
    public void announce(Client client, byte[] bytes, int offset, int length) {
        if (!holdsAnnouncementsFor(client)) {
            deliver(client, bytes, offset, length);
        } else if (!client.isClosing()) {
            awaitStamp(hold(client, bytes, offset, length));
            client.connection().enforceOutputLimit();
        }
    }

    /// Whether the client's Pub/Sub messages wait for the write quorum. Sentinel clients are exempt: they must get
    /// failover events even when there is no quorum.
    private boolean holdsAnnouncementsFor(Client client) {
        return isOn && announceableOffset != Long.MAX_VALUE && client.isOrdinary();
    }

    private Held hold(Client client, byte[] bytes, int from, int length) {
        return hold(client, client.connection().prepare(bytes, from, length), length);
    }

    private Held hold(Client client, Outgoing output, long length) {
        Held held = new Held(client, output, costOf(length), awaitedPosition);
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

    /// Assigns an offset to the push messages held since the last call. Must not be called during a request.
    ///
    /// @param offset a replication offset that includes their writes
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

    /// Sends the held replies and push messages whose writes a quorum now has, up to the given replication offsets.
    /// The two are equal on a master; `Long.MAX_VALUE` holds nothing back.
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

    /// Disconnects clients whose held output has timed out: otherwise later replies would be mismatched, and
    /// subscribers would not notice the gap. Clients that await a command's outcome get `-NOQUORUM` first.
    public void expire(long nowNanos) {
        Held first = queue.peekFirst();
        if (!isOn || first == null || !isOverdue(first, nowNanos)) {
            return;
        }
        if (committedOffset == 0 && nowNanos < firstCommitDeadlineNanos) {
            return;
        }
        Set<Client> overdue = queue.stream()
                .takeWhile(held -> isOverdue(held, nowNanos))
                .map(held -> held.client)
                .collect(Collectors.toSet());
        Set<Client> awaitingReplies = clientsWith(held -> held.isDataReply);
        forget(overdue);
        for (Client client : overdue) {
            client.closeAfterReply();
            if (awaitingReplies.contains(client)) {
                client.connection().send(NO_QUORUM, 0, NO_QUORUM.length);
            }
            client.connection().closeAfterFlush();
        }
        release();
    }

    private boolean isOverdue(Held held, long nowNanos) {
        return held.offset != UNSTAMPED && nowNanos - held.deadlineNanos > extensionNanos(nowNanos);
    }

    /// The held output that the next master can send after a handoff: that of clients with no held reply to a data
    /// command.
    ///
    /// @param streamOffset the current replication offset
    public Map<Client, HeldAnnouncements> transferable(long streamOffset) {
        Set<Client> awaitingReplies = clientsWith(held -> held.isDataReply);
        Map<Client, HeldAnnouncements> byClient = new HashMap<>();
        for (Held held : queue) {
            if (!awaitingReplies.contains(held.client)) {
                byClient.computeIfAbsent(held.client, _ -> new HeldAnnouncements())
                        .add(held.output, held.hasAnnouncement ? Math.min(held.offset, streamOffset) : 0);
            }
        }
        return byClient;
    }

    private Set<Client> clientsWith(Predicate<Held> condition) {
        return queue.stream().filter(condition).map(held -> held.client).collect(Collectors.toSet());
    }

    /// Discards the held replies of a disconnected client.
    public void forget(Client client) {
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
        drop(clientsWith(_ -> true));
    }

    /// Disconnects all clients with held push messages, because a full sync makes their offsets meaningless.
    public void dropAnnouncements() {
        drop(clientsWith(held -> held.hasAnnouncement));
        awaitedOffset = 0;
    }
}
