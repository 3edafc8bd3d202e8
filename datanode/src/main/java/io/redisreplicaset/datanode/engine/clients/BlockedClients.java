package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.notify.BlockingKeys;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.dispatch.Dispatcher;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Clients blocked on keys, as in BLPOP. When a key changes, their commands are retried in arrival order, before any
/// other request runs.
public final class BlockedClients {
    private static final String FORCED = "UNBLOCKED client unblocked via CLIENT UNBLOCK";

    private final NodeStats stats;
    private final Keyspace keyspace;
    private final WritePath writePath;
    private final ClientState clientState;
    private final Dispatcher dispatcher;
    private final BlockingKeys waits;
    private final ParkedClients parked;
    private final UnblockedClients unblocked;
    private final RespWriter reply;

    /// The blocked clients that have a timeout, earliest deadline first.
    private final TreeSet<Client> deadlines =
            new TreeSet<>(Comparator.comparingLong(BlockedClients::deadline).thenComparingLong(Client::id));

    private boolean isServing;

    public BlockedClients(
            NodeStats stats,
            Keyspace keyspace,
            WritePath writePath,
            MemoryLimits memoryLimits,
            ClientState clientState,
            Dispatcher dispatcher,
            ParkedClients parked,
            UnblockedClients unblocked) {
        this.parked = parked;
        this.unblocked = unblocked;
        this.stats = stats;
        this.keyspace = keyspace;
        this.writePath = writePath;
        this.clientState = clientState;
        this.dispatcher = dispatcher;
        this.waits = clientState.watches().waits();
        this.reply = memoryLimits.newReplies(1024);
    }

    private static BlockReason.ForKeys wait(Client client) {
        return (BlockReason.ForKeys) Objects.requireNonNull(client.blockReason());
    }

    private static long deadline(Client client) {
        return wait(client).deadlineNanos();
    }

    public static boolean isBlocked(Client client) {
        return client.blockReason() instanceof BlockReason.ForKeys;
    }

    public void add(Client client) {
        waits.add(client, wait(client));
        if (deadline(client) != Long.MAX_VALUE) {
            deadlines.add(client);
        }
        client.connection().waitsForKeys();
    }

    public void remove(Client client) {
        if (isBlocked(client)) {
            deadlines.remove(client);
            waits.remove(client, wait(client));
        }
    }

    /// Retries the clients blocked on changed keys, including keys that these retries change in turn.
    public void serve() {
        if (isServing) {
            return;
        }
        isServing = true;
        try {
            for (BlockingKeys.DatabaseKey databaseKey = waits.nextChanged();
                    databaseKey != null;
                    databaseKey = waits.nextChanged()) {
                serve(databaseKey);
            }
        } finally {
            isServing = false;
        }
    }

    private void serve(BlockingKeys.DatabaseKey databaseKey) {
        waits.serve(databaseKey, () -> keyExists(databaseKey), client -> {
            if (isBlocked(client) && !client.isClosing()) {
                retry(client, databaseKey);
            }
        });
    }

    private boolean keyExists(BlockingKeys.DatabaseKey databaseKey) {
        return keyspace.database(databaseKey.database()).find(databaseKey.key().bytes()) != null;
    }

    @SuppressWarnings("ReferenceEquality") // a client that is still blocked keeps the same BlockReason object
    private void retry(Client client, BlockingKeys.DatabaseKey databaseKey) {
        deadlines.remove(client);
        BlockReason.ForKeys wait = client.retry(databaseKey.key());
        begin(client);
        dispatcher.run(client, wait.request(), reply);
        client.endRetry();
        if (client.blockReason() == wait) {
            client.pushes().stopped();
            if (reply.length() > 0) {
                // The client stays blocked, but the retry produced push messages for it.
                client.pushes().announce(reply);
                reply.clear();
            }
            if (wait.deadlineNanos() != Long.MAX_VALUE) {
                deadlines.add(client);
            }
            return;
        }
        waits.remove(client, wait);
        wait.release();
        end(client, true);
    }

    private void begin(Client client) {
        dispatcher.readClocks();
        reply.clear();
        reply.protocol(client.protocol());
        client.pushes().running(reply);
    }

    /// Sends the reply to a blocking command such as BLPOP, and schedules the client's remaining requests.
    ///
    /// @param revealsData true if the reply depends on the data. It is then delayed until a quorum has all earlier
    ///     writes
    private void end(Client client, boolean revealsData) {
        client.pushes().stopped();
        client.interacted(dispatcher.nowMillis());
        stats.netOutputBytes += reply.length();
        writePath.passReplies(client, reply, revealsData, dispatcher.burstNanos());
        reply.clear(); // frees the buffer if the reply was large
        if (client.isClosing()) {
            writePath.replyGate().closeAfterReplies(client);
        } else if (client.isBlocked()) {
            parked.add(client); // the client must now wait for something else, such as CLIENT PAUSE
        } else {
            unblocked.add(client);
        }
    }

    /// Sends a nil reply to the blocked clients that have timed out.
    public void expire(long nowNanos) {
        while (!deadlines.isEmpty() && nowNanos - deadline(deadlines.first()) >= 0) {
            answer(deadlines.first(), RespWriter::nilArray);
        }
    }

    /// Unblocks a client with the given reply. Safe to call while another client's requests are running.
    public void answer(Client client, Consumer<RespWriter> answer) {
        answer(client, answer, true);
    }

    private void answer(Client client, Consumer<RespWriter> answer, boolean revealsData) {
        remove(client);
        client.unblock();
        begin(client);
        dispatcher.answer(client, reply, answer);
        end(client, revealsData);
    }

    /// CLIENT UNBLOCK.
    ///
    /// @return whether the client was blocked on keys, or in WAIT or WAITAOF
    public boolean unblock(Client client, boolean isError) {
        Consumer<RespWriter> onTimeout = RespWriter::nilArray;
        if (client.blockReason() instanceof BlockReason.ForAcks acks) {
            parked.remove(client);
            onTimeout = acks.count()::write;
        } else if (!isBlocked(client)) {
            return false;
        }
        answer(client, isError ? to -> failForced(client, to) : onTimeout);
        return true;
    }

    /// Replies with the -UNBLOCKED error of CLIENT UNBLOCK, and counts the command as failed.
    private void failForced(Client client, RespWriter reply) {
        CommandSpec command = client.lastCommand();
        if (command != null) {
            command.stats().failed();
        }
        stats.failedWith(FORCED);
        reply.error(FORCED);
    }

    /// Sends `error` to all blocked clients and disconnects them, because this node no longer accepts writes.
    public void disconnectAll(String error) {
        for (Client client : List.copyOf(clientState.clients().all())) {
            if (isBlocked(client)) {
                client.closeAfterReply();
                answer(client, to -> to.error(error), false);
            }
        }
    }

    /// Nanoseconds until the next blocked client times out.
    public long nextEndNanos(long nowNanos) {
        return deadlines.isEmpty() ? Long.MAX_VALUE : Math.max(0, deadline(deadlines.first()) - nowNanos);
    }
}
