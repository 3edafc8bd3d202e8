package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.cluster.Broadcaster;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.slots.BroadcastQueue.Message;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.slots.RoutingMap;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Delivers each message of PUBLISH at most once to the subscribers of every node of a sharded set.
///
/// ```
///   replica          its master                                        each other master
///   inbox --link--> inbox -> stream -> uncommitted -> outboxes --link--> inbox -> stream -> its replicas
/// ```
/// Any node but a master forwards its inbox to its shard's master, so messages also survive an outdated map. A
/// message leaves its shard only once local subscribers may see it, because it can reveal an earlier write.
public final class Broadcast implements Broadcaster, EventLoopTask, InfoSource {
    private static final byte[] PUBLISH = Ascii.bytes("PUBLISH");
    private static final int MAX_DELIVERIES_PER_ITERATION = 1024;

    /// A link copies a message into a request, and that into a network buffer.
    private static final int COPIES_PER_LINK = 2;

    /// This node's replication stream.
    interface LocalStream {
        /// Whether this node is the master, possibly paused or fenced.
        boolean isMaster();

        boolean mayAppend();

        void append(byte[]... command);

        long offset();

        /// The offset up to which messages may be shown to subscribers.
        long announceableOffset();
    }

    private final Environment env;
    private final ClusterState cluster;
    private final PubSub pubSub;
    private final LocalStream stream;
    private final ShardLink.Connector connector;
    private final BufferMemory memory;
    private final LongSupplier maxQueueBytes;
    private final BroadcastQueue inbox;
    private final BroadcastLink toOwnMaster;

    /// Messages of this iteration. Their offset is unknown until the request that published them has ended.
    private final BroadcastQueue unstamped;

    private final BroadcastQueue uncommitted;
    private final Map<Integer, BroadcastLink> outboxes = new HashMap<>();
    private long seenMapChanges;
    private long droppedMessages;

    /// The messages accepted since the last reservation, or since all queues were empty.
    private long unreservedBytes;

    // These keep the event loop fast while nothing is published.
    private boolean hasNewMessages;
    private boolean hasBacklog;

    Broadcast(
            Environment env,
            ClusterState cluster,
            PubSub pubSub,
            LocalStream stream,
            ShardLink.Connector connector,
            BufferMemory memory,
            LongSupplier maxQueueBytes) {
        this.memory = memory;
        this.env = env;
        this.cluster = cluster;
        this.pubSub = pubSub;
        this.stream = stream;
        this.connector = connector;
        this.maxQueueBytes = maxQueueBytes;
        this.inbox = newQueue();
        // A long script delays this queue, which must not count as a stall.
        this.unstamped = new BroadcastQueue(() -> Long.MAX_VALUE, () -> droppedMessages++);
        this.uncommitted = newQueue();
        this.toOwnMaster = new BroadcastLink(connector, env.log(), inbox);
    }

    /// Creates the broadcast of a data node, and registers it with `cluster`.
    public static Broadcast start(
            ShardParts parts, ClusterState cluster, PubSub pubSub, ShardLink.Connector connector) {
        MemoryUse memory = parts.memoryLimits().use();
        // A stalled queue keeps up to 1/16 of the heap.
        LongSupplier maxQueueBytes = () -> memory.bufferLimits().queueBytes() / 4;
        Broadcast broadcast = new Broadcast(
                parts.env(),
                cluster,
                pubSub,
                new BroadcastStream(parts),
                connector,
                parts.memoryLimits().reservations(),
                maxQueueBytes);
        cluster.broadcaster(broadcast);
        return broadcast;
    }

    private BroadcastQueue newQueue() {
        return new BroadcastQueue(maxQueueBytes, () -> droppedMessages++);
    }

    // ---- Accepting messages

    @Override
    public boolean publish(byte[] channel, byte[] message) {
        followMap();
        boolean isMaster = stream.isMaster();
        if (!cluster.owners().isAssigned() || (isMaster && outboxes.isEmpty())) {
            return true;
        }
        long nowNanos = env.clock().nanos();
        Message published = new Message(channel, message, true, 0, 0, nowNanos);
        if (!reserve(published)) {
            throw ErrorReply.noMemory(
                    "a PUBLISH of " + message.length + " bytes to " + (outboxes.size() + 1) + " shards");
        }
        BroadcastQueue queue = isMaster ? unstamped : inbox;
        queue.add(published, nowNanos);
        hasNewMessages = true;
        if (queue.isCongested(nowNanos)) {
            cluster.holdPublishers(true);
        }
        return isMaster;
    }

    /// Reserves the memory to queue a message and to send it on. Small messages are reserved together.
    private boolean reserve(Message message) {
        int links = stream.isMaster() ? outboxes.size() : 1;
        long bytes = unreservedBytes + message.bytes() * (1 + (long) COPIES_PER_LINK * links);
        if (bytes < BufferMemory.CHUNK_BYTES) {
            unreservedBytes += message.bytes();
            return true;
        }
        boolean fits = memory.reserveHeap(bytes);
        if (fits) {
            unreservedBytes = 0;
        }
        return fits;
    }

    @Override
    public void receive(Client link, Request request, RespWriter reply) {
        long nowNanos = env.clock().nanos();
        List<Message> messages = BroadcastLink.parse(request, nowNanos);
        for (Message message : messages) {
            if (!message.isForAllShards() || reserve(message)) {
                inbox.add(message, nowNanos);
            } else {
                droppedMessages++; // an error would close the link, and lose the other messages in flight
            }
        }
        hasNewMessages = true;
        // Only a replica's messages wait for the outboxes. Two masters that did so would wait for each other.
        Receipt receipt = new Receipt(messages.stream().anyMatch(Message::isForAllShards));
        if (receipt.isKnown()) {
            receipt.write(reply);
        } else {
            link.block(new BlockReason.ForDisk(receipt));
        }
    }

    /// The reply to a batch. Delaying it slows the sender down.
    private final class Receipt implements BlockReason.DeferredReply {
        private final boolean needsOutboxes;

        Receipt(boolean needsOutboxes) {
            this.needsOutboxes = needsOutboxes;
        }

        @Override
        public boolean isKnown() {
            return !inbox.isCongested(env.clock().nanos()) && !(needsOutboxes && cluster.holdsPublishers());
        }

        @Override
        public void write(RespWriter reply) {
            reply.ok();
        }
    }

    // ---- Moving messages on

    @Override
    public void endOfIteration(long nowNanos) {
        if (!hasNewMessages && !hasBacklog) {
            return;
        }
        hasNewMessages = false;
        followMap();
        if (stream.isMaster()) {
            deliverInbox(nowNanos);
            releaseCommitted(nowNanos);
        } else {
            // The new master may lack the writes that these messages depend on.
            unstamped.dropAll();
            uncommitted.dropAll();
            toOwnMaster.flush(nowNanos);
        }
        outboxes.values().forEach(outbox -> outbox.flush(nowNanos));
        cluster.holdPublishers(anyQueue(queue -> queue.isCongested(nowNanos)));
        hasBacklog = anyQueue(queue -> !queue.isEmpty());
        if (!hasBacklog) {
            unreservedBytes = 0;
        }
    }

    private boolean anyQueue(Predicate<BroadcastQueue> condition) {
        return condition.test(inbox)
                || condition.test(uncommitted)
                || outboxes.values().stream().map(BroadcastLink::queue).anyMatch(condition);
    }

    private void deliverInbox(long nowNanos) {
        for (int i = 0; i < MAX_DELIVERIES_PER_ITERATION && canDeliver(); i++) {
            Message message = inbox.take(nowNanos);
            pubSub.publish(message.channel(), message.text());
            stream.append(PUBLISH, message.channel(), message.text());
            if (message.isForAllShards()) {
                unstamped.add(message, nowNanos);
            }
        }
    }

    private boolean canDeliver() {
        return !inbox.isEmpty() && stream.isMaster() && stream.mayAppend();
    }

    private void releaseCommitted(long nowNanos) {
        while (!unstamped.isEmpty()) {
            uncommitted.add(unstamped.take(nowNanos).forOtherShards(stream.offset()), nowNanos);
        }
        long committed = stream.announceableOffset();
        while (uncommitted.startsWith(first -> first.offset() <= committed)) {
            Message message = uncommitted.take(nowNanos);
            outboxes.values().forEach(outbox -> outbox.queue().add(message, nowNanos));
        }
    }

    private void followMap() {
        RoutingMap map = cluster.map().orElse(null);
        if (map == null || cluster.mapChanges() == seenMapChanges) {
            return;
        }
        seenMapChanges = cluster.mapChanges();
        Map<Integer, BroadcastLink> removed = new HashMap<>(outboxes);
        for (RoutingMap.Shard shard : map.shards()) {
            linkTo(shard.index()).update(shard);
            removed.remove(shard.index());
        }
        removed.values().forEach(BroadcastLink::close);
        outboxes.keySet().removeAll(removed.keySet());
    }

    private BroadcastLink linkTo(int shard) {
        return shard == cluster.shard()
                ? toOwnMaster
                : outboxes.computeIfAbsent(shard, _ -> new BroadcastLink(connector, env.log(), newQueue()));
    }

    @Override
    public void tick(long nowNanos) {
        followMap();
        toOwnMaster.tick(nowNanos);
        outboxes.values().forEach(outbox -> outbox.tick(nowNanos));
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return hasNewMessages || canDeliver() ? 0 : Long.MAX_VALUE;
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("replicaset")) {
            lines.add("broadcast_dropped_messages", droppedMessages);
        }
    }
}
