package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.Rewrite;
import io.redisreplicaset.datanode.engine.propagation.WriteObserver;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotMessage;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.List;
import java.util.Optional;

/// The source's data transfer in one migration: a snapshot of the slots, then the writes since that snapshot.
final class SlotExport implements WriteObserver {
    /// Each chunk costs both masters an event-loop iteration. This size fits a block of the snapshot job.
    static final int MAX_CHUNK_BYTES = 384 * 1024;

    /// No chunk is sent while this much is sent but not yet applied.
    static final int WINDOW_BYTES = 768 * 1024;

    /// Probes and the hold begin only when the target has no more than this left to apply.
    static final int CAUGHT_UP_BYTES = 128 * 1024;

    private static final long MAX_BACKLOG_BYTES = 1L << 30;
    private static final byte[] IMPORT = Ascii.bytes("IMPORT");
    private static final byte[] PROBE = {};

    private enum Stage {
        AWAITING_TARGET,
        AWAITING_SNAPSHOT,
        SENDING,
        ENDED
    }

    private final ShardParts parts;
    private final Migration migration;
    private final ShardLink link;
    private final WriteFilter filter;
    private final SlotScan scan;
    private final ChangeQueue changes;
    private final CatchUp catchUp = new CatchUp();

    /// The keys of the slots in database 0, for the target's [TableGrowth].
    private final byte[] keyCount;

    private final ChangeThrottle throttle;
    private Stage stage = Stage.AWAITING_TARGET;
    private Optional<String> failure = Optional.empty();
    private long sentBytes;

    /// The data types that the target cannot hold, according to its last `ACCEPT`.
    private List<ExtendedType> missingTypes = List.of();

    private boolean delaysWrites;

    SlotExport(ShardParts parts, SlotMessage begin, ShardLink link) {
        this.parts = parts;
        this.migration = begin.migration();
        this.link = link;
        this.filter = new WriteFilter(parts.commands(), migration.slots());
        this.scan = new SlotScan(parts, migration.slots(), this::fail);
        this.keyCount = DecimalText.bytes(parts.dataset().keyspace().database(0).keysIn(migration.slots()));
        long backlogBytes = Math.min(
                        MAX_BACKLOG_BYTES / 4,
                        parts.memoryLimits().use().bufferLimits().queueBytes() / 3)
                * 4;
        this.changes = new ChangeQueue(parts.memoryLimits().reservations(), backlogBytes);
        this.throttle = new ChangeThrottle(backlogBytes, begin.neededBytes());
    }

    Migration migration() {
        return migration;
    }

    ShardLink link() {
        return link;
    }

    long sentKeys() {
        return scan.keys();
    }

    long sentBytes() {
        return sentBytes;
    }

    boolean delaysWrites() {
        return delaysWrites;
    }

    /// Why the target's copy cannot be completed, or is no longer exact.
    Optional<String> failure() {
        return failure.or(() -> link.failure().map(why -> "the link to the target failed: " + why));
    }

    void onTargetTypes(Capabilities types) {
        missingTypes = ExtendedTypes.all().stream()
                .filter(type -> !types.has(type.capability()))
                .toList();
        checkTypes();
    }

    /// Keys are not counted by type and slot, so a key in any slot stops the migration.
    private void checkTypes() {
        for (int i = 0; i < missingTypes.size(); i++) {
            ExtendedType type = missingTypes.get(i);
            if (parts.dataset().keyspace().holds(type)) {
                fail("the source has " + type.displayName() + " keys, and not every member of shard "
                        + migration.target() + " can hold them: upgrade its data nodes");
            }
        }
    }

    void onAccepted() {
        stage = Stage.AWAITING_SNAPSHOT;
    }

    void onEndSent() {
        stage = Stage.ENDED;
        delaysWrites = false;
    }

    /// Sends as much as the window allows. Call it between two commands.
    void send(long nowNanos) {
        checkTypes();
        if (failure.isPresent()) {
            return;
        }
        if (stage == Stage.AWAITING_SNAPSHOT && parts.snapshots().mayBegin(nowNanos)) {
            stage = Stage.SENDING;
            scan.start();
            parts.writePath().propagation().observeWith(this);
        }
        if (stage != Stage.SENDING) {
            return;
        }
        if (catchUp.isProbing() && link.unansweredBytes() == 0) {
            catchUp.onProbeAnswered(changes.bytes(), nowNanos);
        }
        if (!catchUp.isProbing()) {
            fillWindow();
            if (!catchUp.isComplete() && hasLittleLeft()) {
                sendChunk(PROBE);
                catchUp.onProbeSent(nowNanos);
            }
        }
        delaysWrites =
                throttle.update(!scan.isDrained(), sentBytes, changes.bytes() + link.unansweredBytes(), nowNanos);
    }

    private void fillWindow() {
        while (link.unansweredBytes() < WINDOW_BYTES && link.failure().isEmpty()) {
            byte[] chunk = scan.isDrained() ? changes.poll() : scan.poll();
            if (chunk == null) {
                return;
            }
            sendChunk(chunk);
        }
    }

    private void sendChunk(byte[] chunk) {
        link.send(MasterLinks.REPLICASET, IMPORT, Ascii.bytes(migration.id().toString()), chunk, keyCount);
        sentBytes += chunk.length;
    }

    private boolean hasLittleLeft() {
        return scan.isDrained() && changes.bytes() == 0 && link.unansweredBytes() <= CAUGHT_UP_BYTES;
    }

    /// Whether the snapshot and the changes during its scan have been sent.
    boolean isCopied() {
        return catchUp.hasBegun();
    }

    boolean isCaughtUp() {
        return stage == Stage.SENDING && catchUp.isComplete() && failure().isEmpty() && hasLittleLeft();
    }

    @Override
    public void onWrite(int database, Request command) {
        if (admits(filter.scopeOf(command))) {
            changes.inDatabase(database).add(command);
        }
    }

    @Override
    public void onWrite(int database, Rewrite command) {
        if (admits(filter.scopeOf(command))) {
            changes.inDatabase(database).add(command);
        }
    }

    @Override
    public void onUnreplicatedWrite() {
        fail("a command failed halfway on the source");
    }

    /// Returns whether to queue a write. If the target needs the write but cannot get it, the migration fails.
    private boolean admits(WriteFilter.Scope scope) {
        checkTypes();
        // A script that misses the handover only costs its client a -NOSCRIPT.
        boolean isLateScript = scope == WriteFilter.Scope.SCRIPTS && stage == Stage.ENDED;
        if (scope == WriteFilter.Scope.UNRELATED || isLateScript || failure.isPresent()) {
            return false;
        }
        if (scope == WriteFilter.Scope.MIXED) {
            fail("a flush or a cross-slot command ran on the source");
        } else if (stage == Stage.ENDED) {
            fail("the source's keys or functions changed during the handover");
        } else if (!changes.hasSpace()) {
            fail("writes to the slots outpaced the copy, and the source has no memory for more than " + changes.bytes()
                    + " bytes of them");
        }
        return failure.isEmpty();
    }

    private void fail(String why) {
        failure = failure.or(() -> Optional.of(why));
        changes.clear();
    }

    void close() {
        parts.writePath().propagation().observeWith(null);
        scan.cancel();
        changes.clear();
    }
}
