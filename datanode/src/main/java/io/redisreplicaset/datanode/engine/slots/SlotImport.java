package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.Rewrite;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.NullConnection;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.dispatch.CommandLookup;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.engine.propagation.WriteObserver;
import io.redisreplicaset.datanode.replication.replica.StreamReader;
import io.redisreplicaset.datanode.resp.PrefetchHook;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestBatch;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.MigrationFailure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// The target's data transfer in one migration. It runs the source's commands as a replica would, so nothing expires
/// meanwhile, and propagates them as its own writes.
final class SlotImport implements WriteObserver {
    /// Memory and time are checked after each piece of a chunk.
    private static final int PIECE_BYTES = 64 * 1024;

    /// No further piece is applied in an event-loop iteration after this long.
    private static final long SLICE_NANOS = 2_000_000;

    /// Eviction samples keys, so it can miss a few evictable ones among many imported ones. It gets one further
    /// attempt for every so many keys, up to a limit. An attempt draws at least 128 keys.
    private static final int KEYS_PER_EVICTION_MISS = 8;

    private static final int MAX_EVICTION_MISSES = 20_000;

    private final ShardParts parts;
    private final StreamApplier applier;
    private final Migration migration;
    private final Client sender;
    private final boolean hasSlots;
    private final StateMerge state;
    private final KeyspaceSizes sizes;
    private final long initialFreeBytes;
    private final long initialLimitBytes;
    private final boolean mayEvict;
    private final WriteFilter filter;
    private final TableGrowth growth;
    private final Client client;
    private final StreamReader reader;
    private final RespWriter discarded = RespWriter.discarding();
    private Optional<MigrationFailure> failure = Optional.empty();
    private int evictionMisses;

    /// @param sender the connection on which `BEGIN` arrived
    /// @param hasSlots if false, the source's functions and settings replace this shard's
    SlotImport(ShardParts parts, KeyspaceSizes sizes, Migration migration, Client sender, boolean hasSlots) {
        this.parts = parts;
        this.applier = parts.applier().get();
        this.migration = migration;
        this.sender = sender;
        this.hasSlots = hasSlots;
        this.state = new StateMerge(parts);
        this.sizes = sizes;
        this.initialFreeBytes = sizes.freeBytes();
        this.initialLimitBytes = sizes.importLimitBytes();
        this.mayEvict = sizes.hasEvictableKeys();
        this.filter = new WriteFilter(parts.commands(), migration.slots());
        this.growth = new TableGrowth(parts.dataset().keyspace().database(0));
        this.client = new Client(
                0, new NullConnection("slot-import"), parts.env().clock().unixMillis());
        Reservations reservations = parts.memoryLimits().reservations();
        this.reader = new StreamReader(reservations::allocateArgument, reservations.forStream(), new KeyPrefetch());
        client.markSlotImport();
    }

    Migration migration() {
        return migration;
    }

    Optional<MigrationFailure> failure() {
        return failure;
    }

    /// Applies a chunk, unless it is left over from an earlier migration.
    ///
    /// @param expectedKeys how many keys the whole copy has for database 0; 0 if unknown
    /// @return false if the rest of the chunk must be offered again: the time slice is over, or eviction has yet to
    ///     free memory
    boolean offer(Client from, String migrationId, ByteBuffer chunk, long expectedKeys) {
        if (!from.equals(sender) || !migrationId.equals(migration.id().toString())) {
            return true;
        }
        growth.expect(expectedKeys);
        checkMemory();
        long deadline = parts.env().clock().nanos() + SLICE_NANOS;
        while (failure.isEmpty() && chunk.hasRemaining()) {
            if (parts.memoryLimits().use().isOverLimit() || parts.env().clock().nanos() - deadline >= 0) {
                return false;
            }
            applyPiece(chunk);
            checkMemory();
        }
        return true;
    }

    private void applyPiece(ByteBuffer chunk) {
        int from = chunk.position();
        chunk.position(Math.min(chunk.limit(), from + PIECE_BYTES));
        applier.beginBurst();
        try {
            int base = chunk.arrayOffset();
            reader.take(chunk.array(), base + from, base + chunk.position(), new CommandApplier());
        } catch (RespProtocolException invalid) {
            fail("the target received invalid data: " + invalid.getMessage());
        }
    }

    private void checkMemory() {
        long keys = parts.dataset().keyspace().size();
        boolean isMiss = !applier.evictIfNeeded() && parts.dataset().keyspace().size() == keys;
        evictionMisses = isMiss ? evictionMisses + 1 : 0;
        boolean isFull = mayEvict
                ? sizes.isReserveLost() || evictionMisses > Math.min(MAX_EVICTION_MISSES, keys / KEYS_PER_EVICTION_MISS)
                : isMiss || sizes.unusedBytes() < 0;
        if (isFull) {
            failForMemory();
        }
    }

    /// The source holds its retries to the reported size, so memory that a lowered `maxmemory` took away must not
    /// count.
    private void failForMemory() {
        long freeBytes = initialFreeBytes + sizes.importLimitBytes() - initialLimitBytes;
        long minNeededBytes = Math.max(1, freeBytes + Math.max(1, -sizes.unusedBytes()));
        failure = failure.or(() -> Optional.of(MigrationFailure.outgrown(minNeededBytes, Math.max(0, freeBytes))));
    }

    /// Fails the import unless an `END` from this connection proves that the copy is complete, and it still fits.
    ///
    /// @return the conflicts of [StateMerge#finish]
    List<String> onEnd(Client from, String settings) {
        if (!from.equals(sender) || reader.pendingBytes() > 0) {
            fail("the target did not receive all of the data");
        } else if (sizes.isReserveLost()) {
            failForMemory();
        }
        return failure.isEmpty() ? state.finish(settings, hasSlots) : List.of();
    }

    void onDisconnected(Client gone) {
        if (gone.equals(sender)) {
            fail("the link from the source was closed");
        }
    }

    @Override
    public void onWrite(int database, Request command) {
        onLocalWrite(filter.scopeOf(command));
    }

    @Override
    public void onWrite(int database, Rewrite command) {
        onLocalWrite(filter.scopeOf(command));
    }

    @Override
    public void onUnreplicatedWrite() {
        fail("a command failed halfway on the target");
    }

    private void onLocalWrite(WriteFilter.Scope scope) {
        if (scope == WriteFilter.Scope.MIXED || scope == WriteFilter.Scope.MIGRATING) {
            fail("a flush or another command on the target changed the copied keys");
        }
    }

    private void fail(String why) {
        failure = failure.or(() -> Optional.of(MigrationFailure.of(why)));
    }

    void close() {
        parts.writePath().propagation().observeWith(null);
        reader.reset();
    }

    private void apply(Request request) {
        switch (request.is(0, "select") ? WriteFilter.Scope.MIGRATING : filter.scopeOf(request)) {
            case MIGRATING -> {
                growth.step();
                if (!StringBatchImport.accepts(request)) {
                    execute(request).ifPresent(this::onUnapplied);
                } else if (!StringBatchImport.apply(parts, client.database(), request)) {
                    failForMemory();
                }
            }
            case FUNCTIONS -> {
                if (hasSlots) {
                    state.follow(request).ifPresent(why -> fail("the target could not load the functions: " + why));
                } else {
                    execute(request).filter(failed -> !isRepeatedChange(failed)).ifPresent(this::onUnapplied);
                }
            }
            case SCRIPTS -> {
                if (!hasSlots || !WriteFilter.isScriptFlush(request)) {
                    execute(request).ifPresent(this::onUnapplied);
                }
            }
            case UNRELATED, MIXED ->
                fail("the target received '" + CommandLookup.nameIn(request) + "', which is not for the slots");
        }
    }

    /// A client that manages functions on all masters may have reached this one before the source.
    private static boolean isRepeatedChange(UnappliedCommand failed) {
        return failed.error().endsWith("already exists") || failed.name().equals("function|delete");
    }

    private Optional<UnappliedCommand> execute(Request request) {
        discarded.clear();
        return Optional.ofNullable(applier.apply(client, request, discarded));
    }

    private void onUnapplied(UnappliedCommand failed) {
        if (failed.lackedMemory()) {
            failForMemory();
        } else {
            fail("the target could not apply '" + failed.name() + "': " + failed.errorWithoutArguments());
        }
    }

    /// Skips the batches of strings, which prefetch their own keys.
    private final class KeyPrefetch implements PrefetchHook {
        @Override
        public int prefetch(RequestBatch batch, int first) {
            return StringBatchImport.accepts(batch.request(first))
                    ? first + 1
                    : applier.prefetcher().prefetch(client, batch, first);
        }

        @Override
        public void endBatch() {
            applier.prefetcher().forgetHashes();
        }
    }

    private final class CommandApplier implements StreamReader.Applier {

        @Override
        public StreamReader.After run(Request request) {
            if (request.isTruncated()) {
                failForMemory();
            } else if (request.count() > 0) {
                apply(request);
            }
            return failure.isEmpty() ? StreamReader.After.COMPLETE : StreamReader.After.STOP;
        }

        @Override
        public boolean applied(byte[] bytes, int offset, int length) {
            return true;
        }

        @Override
        public boolean applied(Chunks bytes) {
            return true;
        }
    }
}
