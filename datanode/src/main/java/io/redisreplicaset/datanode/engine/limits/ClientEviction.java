package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientLine;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.BytesOrPercent;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.AcceptedSocket;
import io.redisreplicaset.datanode.engine.port.Environment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Enforces `maxmemory-clients` by disconnecting the clients that use the most memory. Also evicts clients under
/// [MemoryPressure]; `CLIENT NO-EVICT` clients are then evicted last instead of never.
public final class ClientEviction implements MemoryPressure.Clients {
    /// The floor for `maxmemory-clients`. A lower limit would evict every client, even the one that tries to raise it.
    private static final long MIN_BYTES = 128 * 1024;

    private static final long STALLED_UPLOAD_MILLIS = 5000;

    private final Environment env;
    private final NodeStats stats;
    private final ClientRegistry clients;
    private final MemoryUse use;
    private final LimitReport report;
    private final Consumer<Client> remover;
    private final ReaderProgress readers = new ReaderProgress();

    /// @param remover closes a client's connection, and forgets the client at once
    public ClientEviction(
            Environment env, NodeStats stats, MemoryLimits limits, ClientRegistry clients, Consumer<Client> remover) {
        this.env = env;
        this.stats = stats;
        this.clients = clients;
        this.use = limits.use();
        this.report = limits.report();
        this.remover = remover;
    }

    /// Evicts clients if the limit is exceeded. Call after flushing output, so that only unsent bytes count.
    ///
    /// @param checksAll whether to visit every client. Only that finds large values that are sent without a copy
    public void keepWithinLimit(boolean checksAll) {
        if (checksAll) {
            sampleReaders();
        }
        BytesOrPercent configured = env.settings().get(Directives.MAX_MEMORY_CLIENTS);
        if (configured.isNone()) {
            return;
        }
        long max = Math.max(MIN_BYTES, configured.bytesOf(use.maxBytes()));
        if (!checksAll && use.clientBytes() <= max) {
            return;
        }
        use.recountClients();
        long total =
                clients.all().stream().mapToLong(ClientEviction::chargedBytes).sum();
        if (total > max) {
            evict(total - max);
        }
    }

    private void evict(long excessBytes) {
        List<Client> largestFirst = clients.all().stream()
                .filter(ClientEviction::isEvictable)
                .sorted(Comparator.comparingLong(ClientEviction::chargedBytes).reversed())
                .toList();
        long freed = 0;
        for (Client client : largestFirst) {
            if (freed >= excessBytes) {
                return;
            }
            freed += chargedBytes(client);
            env.log()
                    .notice("Evicting client: "
                            + ClientLine.of(client, env.clock().unixMillis()));
            stats.evictedClients++;
            remover.accept(client);
        }
    }

    @Override
    public boolean closeLargest(long wantedBytes, long minBytes, boolean isInCommand) {
        return closeLargest(
                wantedBytes,
                client -> bytesOf(client) >= minBytes && !(isInCommand && client.isClosing()),
                isInCommand ? ClientEviction::dropBuffers : this::remove);
    }

    @Override
    public boolean closeLargestStuck(long wantedBytes, long minBytes) {
        sampleReaders();
        long nowNanos = env.clock().nanos();
        return closeLargest(
                wantedBytes,
                client ->
                        (readers.isStuck(client, nowNanos) && bytesOf(client) >= minBytes) || hasStalledUpload(client),
                this::remove);
    }

    @Override
    public void sampleReaders() {
        readers.sample(clients.all(), env.clock().nanos());
    }

    @Override
    public long drainingBytes() {
        return readers.drainingBytes(env.clock().nanos());
    }

    /// Clients of a lower rank are closed first.
    static int rank(Client client) {
        boolean isOwedWriteReply =
                client.awaitsWriteReply() && client.connection().pendingBytes() + client.heldBytes() > 0;
        return (client.isNoEvict() ? 2 : 0) + (isOwedWriteReply ? 1 : 0);
    }

    private boolean closeLargest(long wantedBytes, Predicate<Client> isLarge, Consumer<Client> closer) {
        use.recountClients();
        List<Client> largestFirst = clients.all().stream()
                .filter(client -> mayClose(client) && isLarge.test(client))
                .sorted(Comparator.comparingInt(ClientEviction::rank).thenComparingLong(client -> -bytesOf(client)))
                .toList();
        long freed = 0;
        for (int i = 0; i < largestFirst.size() && freed <= Math.max(0, wantedBytes); i++) {
            Client client = largestFirst.get(i);
            freed += bytesOf(client);
            report.closed(client, bytesOf(client));
            closer.accept(client);
        }
        return !largestFirst.isEmpty();
    }

    @Override
    public void reset(AcceptedSocket socket, long kernelBytes) {
        Optional<Client> client = socket.client();
        String id = client.map(served -> "id=" + served.id() + " ").orElse("");
        report.closed(id + "addr=" + socket.remoteAddress(), "socket buffers", kernelBytes);
        socket.reset();
        client.ifPresent(ClientEviction::dropBuffers);
    }

    private void remove(Client client) {
        remover.accept(client);
        client.connection().discardInput();
    }

    /// Closes the client, but leaves it in all tables until the event loop reports the close.
    private static void dropBuffers(Client client) {
        client.closeAfterReply();
        client.connection().close();
        client.connection().discardInput();
        client.transaction(null);
    }

    /// Whether a shortage of memory may close the client now.
    static boolean mayClose(Client client) {
        return client.isOrdinary() && !client.pushes().isRunning();
    }

    private static long bufferedBytes(Client client) {
        return client.countedBytes() + client.connection().sharedOutputBytes();
    }

    /// The bytes that count towards `maxmemory-clients`. A slow replica or disk is no reason to evict a client.
    private static long chargedBytes(Client client) {
        return Math.max(0, bufferedBytes(client) - client.exemptHeldBytes());
    }

    /// The memory that closing the client frees.
    private static long bytesOf(Client client) {
        return Math.max(0, bufferedBytes(client) - client.connection().spilledOutputBytes())
                + (client.blockReason() instanceof BlockReason.Postponed wait
                        ? wait.request().argumentBytes()
                        : 0);
    }

    private boolean hasStalledUpload(Client client) {
        return client.connection().freeInputBytes() > 0
                && client.countedBytes() >= SharedBytes.MIN_BYTES
                && !client.isBlocked()
                && env.clock().unixMillis() - client.lastInteractionMillis() > STALLED_UPLOAD_MILLIS;
    }

    /// Whether the client may be evicted. Connections to the operator and to other nodes never are.
    private static boolean isEvictable(Client client) {
        return client.kind() == Client.Kind.NORMAL
                && !client.isNoEvict()
                && !client.isControl()
                && chargedBytes(client) > 0;
    }
}
