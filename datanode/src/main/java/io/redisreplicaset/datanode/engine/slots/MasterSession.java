package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.MigrationFailure;
import io.redisreplicaset.datanode.slots.SlotCommand;
import io.redisreplicaset.datanode.slots.SlotEffect;
import io.redisreplicaset.datanode.slots.SlotMaster;
import io.redisreplicaset.datanode.slots.SlotMessage;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs the [SlotMaster] of one epoch, and executes its effects. The state machine gets no input that could append a
/// record while [ShardStream#mayAppend] is false.
final class MasterSession {
    /// Beyond this many uncommitted records the oldest are forgotten; [SlotMaster#committed] may skip records.
    private static final int MAX_UNCOMMITTED_RECORDS = 16;

    /// The source's changes pile up while its probe waits. An early reply is safe, because `READY` awaits the commit.
    private static final long MAX_PROBE_WAIT_NANOS = 100_000_000;

    private record Uncommitted(SlotRecord record, long endOffset) {}

    private final ShardParts parts;
    private final ShardStream stream;
    private final MasterLinks links;
    private final MigrationLog log;
    private final SlotMaster machine;
    private final KeyspaceSizes sizes;
    private final Runnable onChange;
    private final SlotCleanup cleanup;
    private final LinkInbox inbox = new LinkInbox();
    private final Deque<Uncommitted> uncommitted = new ArrayDeque<>();
    private @Nullable SlotExport outgoing;
    private @Nullable SlotImport incoming;
    private @Nullable SlotCommand lastDeferred;

    /// @param onChange runs when the served, held or waiting slots may have changed
    MasterSession(
            ShardParts parts,
            MasterLinks links,
            MigrationLog log,
            SlotMaster machine,
            KeyspaceSizes sizes,
            Runnable onChange) {
        this.parts = parts;
        this.stream = new ShardStream(parts);
        this.links = links;
        this.log = log;
        this.machine = machine;
        this.sizes = sizes;
        this.onChange = onChange;
        this.cleanup = new SlotCleanup(parts);
        uncommitted.add(new Uncommitted(machine.record(), stream.offset()));
        cleanup.retarget(machine.record().garbage());
    }

    SlotMaster machine() {
        return machine;
    }

    /// The slots whose writes must wait, for the handover or to let the copy catch up.
    SlotSet held() {
        return outgoing != null && outgoing.delaysWrites()
                ? outgoing.migration().slots()
                : machine.held();
    }

    // ---- Input from the operator and from other masters

    /// The operator repeats a command until the report shows its effect.
    void execute(SlotCommand command) {
        if (stream.mayAppend()) {
            apply(machine.execute(command, now()));
            noteCommits();
        } else if (!command.equals(lastDeferred)) {
            lastDeferred = command;
            log.onDeferred();
        }
    }

    void onMessage(Client from, SlotMessage message) {
        BooleanSupplier preparation =
                message.kind() == SlotMessage.Kind.BEGIN ? sizes.freeBytesTask(message.neededBytes()) : () -> true;
        inbox.add(from, () -> true, () -> {
            boolean isPrepared = preparation.getAsBoolean();
            if (isPrepared) {
                receive(from, message);
            }
            return isPrepared;
        });
    }

    void onChunk(Client from, String migrationId, byte[] chunk, long expectedKeys) {
        ByteBuffer unapplied = ByteBuffer.wrap(chunk);
        inbox.add(from, () -> stream.acceptsBulkWrites(now()), () -> {
            stream.onBulkWrite(now());
            return incoming == null || incoming.offer(from, migrationId, unapplied, expectedKeys);
        });
    }

    /// Answers a [CatchUp] probe once all earlier chunks are committed.
    void onProbe(Client from) {
        long offset = stream.offset();
        long deadlineNanos = now() + MAX_PROBE_WAIT_NANOS;
        inbox.add(from, () -> stream.committedOffset() >= offset || now() - deadlineNanos >= 0, () -> true);
    }

    void onDisconnected(Client client) {
        inbox.remove(client);
        if (incoming != null) {
            incoming.onDisconnected(client);
        }
    }

    private void receive(Client from, SlotMessage message) {
        Migration migration = message.migration();
        if (incoming != null && message.kind() == SlotMessage.Kind.END && machine.isImporting(migration)) {
            log.onMerged(migration, incoming.onEnd(from, message.detail()));
        }
        if (outgoing != null
                && message.kind() == SlotMessage.Kind.ACCEPT
                && outgoing.migration().equals(migration)) {
            outgoing.onTargetTypes(Capabilities.parse(message.detail()));
        }
        // A spoiled copy must fail before END or READY can make it final.
        noteFailures();
        apply(machine.receive(message, now()));
        if (incoming == null && machine.isImporting(migration)) {
            log.onBegin(message);
            from.connection().liftSocketLimits();
            incoming = new SlotImport(
                    parts, sizes, migration, from, !machine.record().served().isEmpty());
            parts.writePath().propagation().observeWith(incoming);
        }
    }

    // ---- Running from the event loop

    void tick(long nowNanos) {
        if (stream.mayAppend()) {
            apply(machine.tick(nowNanos));
        }
    }

    private boolean isIdle() {
        return outgoing == null
                && incoming == null
                && inbox.isEmpty()
                && uncommitted.isEmpty()
                && !cleanup.hasWork()
                && !sizes.isMeasuring();
    }

    void endOfIteration(long nowNanos) {
        if (isIdle()) {
            return;
        }
        if (stream.mayAppend()) {
            noteFailures();
            inbox.handle();
            noteFailures();
            if (sizes.continueMeasuring()) {
                apply(machine.tick(nowNanos));
            }
            if (isCleanupDue(nowNanos)) {
                stream.onBulkWrite(nowNanos);
                cleanup.runSlice();
            }
        } else if (outgoing != null && !machine.held().isEmpty()) {
            // Held requests must not miss the refusal or handoff that this master's other writes get.
            MigrationFailure cause = MigrationFailure.of("the source was paused or isolated while writes were held");
            apply(machine.fail(outgoing.migration(), cause));
        }
        if (outgoing != null) {
            advance(outgoing, nowNanos);
        }
        noteCommits();
    }

    long nanosUntilNextRun(long nowNanos) {
        if (isIdle()) {
            return Long.MAX_VALUE;
        }
        boolean isDue = inbox.hasDueRequest() || sizes.isMeasuring() || isCleanupDue(nowNanos);
        return isDue && stream.mayAppend() ? 0 : ShardStream.SLOW_STEP_NANOS;
    }

    private boolean isCleanupDue(long nowNanos) {
        return cleanup.isDue(nowNanos) && stream.acceptsBulkWrites(nowNanos);
    }

    private void advance(SlotExport export, long nowNanos) {
        boolean wasDelaying = export.delaysWrites();
        boolean wasCopied = export.isCopied();
        long sentBefore = export.sentBytes();
        export.send(nowNanos);
        log.onSent(export.sentBytes() - sentBefore);
        machine.copied(export.sentKeys(), export.sentBytes());
        if (export.isCopied() && !wasCopied) {
            log.onCopied(export);
        }
        if (export.isCaughtUp() && stream.mayAppend()) {
            apply(machine.caughtUp(export.migration(), nowNanos));
        }
        if (export.delaysWrites() != wasDelaying) {
            onChange.run();
        }
    }

    /// A record with no migration and nothing to clear has no follow-up, so even a read-only master can report it.
    private void noteCommits() {
        while (!uncommitted.isEmpty() && uncommitted.getFirst().endOffset <= stream.committedOffset()) {
            SlotRecord latest = machine.record();
            if (!stream.mayAppend()
                    && (latest.pending().isPresent() || !latest.clearing().isEmpty())) {
                return;
            }
            apply(machine.committed(uncommitted.removeFirst().record, now()));
            onChange.run();
        }
    }

    private void noteFailures() {
        SlotExport export = outgoing;
        if (export != null) {
            export.failure().ifPresent(why -> apply(machine.fail(export.migration(), MigrationFailure.of(why))));
        }
        SlotImport copy = incoming;
        if (copy != null) {
            copy.failure().ifPresent(cause -> apply(machine.fail(copy.migration(), cause)));
        }
    }

    // ---- Executing effects

    private void apply(List<SlotEffect> effects) {
        for (SlotEffect effect : effects) {
            switch (effect) {
                case SlotEffect.Append(SlotRecord record) -> append(record);
                case SlotEffect.Send(SlotMessage message) -> send(message);
                case SlotEffect.StartCopy _ -> Objects.requireNonNull(outgoing).onAccepted();
                case SlotEffect.StopCopy(Migration migration) -> endExport(migration, machine.failure());
            }
        }
        if (!effects.isEmpty()) {
            onChange.run();
        }
    }

    private void append(SlotRecord record) {
        log.onRecord(parts.dataset().runtimeState().slotRecord().current(), record);
        stream.append(record);
        if (uncommitted.size() == MAX_UNCOMMITTED_RECORDS) {
            uncommitted.removeFirst();
        }
        uncommitted.addLast(new Uncommitted(record, stream.offset()));
        cleanup.retarget(record.garbage());
        if (incoming != null && !machine.isImporting(incoming.migration())) {
            incoming.close();
            incoming = null;
        }
    }

    private void send(SlotMessage message) {
        if (message.kind() == SlotMessage.Kind.END) {
            SlotExport export = Objects.requireNonNull(outgoing);
            export.onEndSent();
            MasterLinks.send(
                    export.link(),
                    message.withDetail(StateMerge.settingsOf(parts.dataset().runtimeState())));
            return;
        }
        Optional<ShardLink> link = links.to(message.recipient());
        SlotMessage sent = message.kind() == SlotMessage.Kind.ACCEPT
                ? message.withDetail(parts.member().importableTypes().text())
                : message;
        link.ifPresent(open -> MasterLinks.send(open, sent));
        if (message.kind() == SlotMessage.Kind.BEGIN) {
            beginExport(message, link);
        } else if (message.kind() == SlotMessage.Kind.REFUSE) {
            log.onRefused(message.migration(), message.failure());
        }
    }

    private void beginExport(SlotMessage begin, Optional<ShardLink> link) {
        log.onBegin(begin);
        if (link.isPresent()) {
            outgoing = new SlotExport(parts, begin, link.get());
        } else {
            apply(machine.fail(begin.migration(), MigrationFailure.of("the routing map lacks the target's master")));
        }
    }

    private void endExport(Migration migration, Optional<MigrationFailure> failure) {
        sizes.stopMeasuring();
        if (failure.isPresent()) {
            log.onExportFailed(migration, failure.get());
        }
        if (outgoing != null) {
            if (machine.record().at(SlotRecord.Stage.GIVEN).isPresent()) {
                log.onGiven();
            }
            outgoing.close();
            outgoing = null;
        }
    }

    /// Ends the epoch without writing a record. The next master acts on the last one.
    void close() {
        if (outgoing != null) {
            endExport(outgoing.migration(), Optional.of(MigrationFailure.of("the source has a new master")));
        }
        if (incoming != null) {
            incoming.close();
        }
        inbox.refuseAll();
        links.closeAll();
    }

    private long now() {
        return parts.env().clock().nanos();
    }
}
