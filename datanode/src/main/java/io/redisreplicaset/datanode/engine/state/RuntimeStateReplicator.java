package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.RuntimeStateControl;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.state.RuntimeState.EventsOverride;
import io.redisreplicaset.datanode.modules.SearchCommand;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.script.ScriptSources;
import io.redisreplicaset.datanode.script.ScriptSources.Source;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Replicates loaded scripts and `notify-keyspace-events` ([RuntimeState]) from the master to its replicas.
///
/// Each change is sent, and written to the AOF, as `REPLCONF GETACK * <name> <value>`. Redis and our older releases
/// ignore the extra arguments, so they forward it without an error. PUBLISH would be a worse carrier: subscribers would
/// see it, and a client of an older master could forge it.
public final class RuntimeStateReplicator implements RuntimeStateControl {
    private static final byte[] REPLCONF = Ascii.bytes("REPLCONF");
    private static final byte[] GETACK = Ascii.bytes("GETACK");
    private static final byte[] ANY = Ascii.bytes("*");
    private static final int NAME = 3;
    private static final int VALUE = 4;

    /// At most [ScriptSources#MAX_BYTES] of EVAL script text are replicated in each period of this length. The
    /// limit is needed because some clients generate a new script for every call.
    private static final long EVAL_WINDOW_NANOS = 60_000_000_000L;

    private final Settings settings;
    private final Clock clock;
    private final Propagation propagation;
    private final KeyspaceEvents keyspaceEvents;
    private final SlotRecordStore slotRecord;
    private final HandoverRecords handover;
    private final ForkRecord forkRecord;
    private final LeftBehindRecord leftBehind;
    private final TypesRecord typesRecord;
    private RuntimeState state = new RuntimeState();
    private boolean isMember;
    private BooleanSupplier isMaster = () -> false;
    private BooleanSupplier isStreamHeld = () -> true;

    /// `notify-keyspace-events` as set by the operator, the command line or the default, ignoring CONFIG SET.
    private String configuredEvents = "";

    /// Whether `notify-keyspace-events` may need replicating: it may have changed, or a replica may have missed it.
    private boolean eventsAreDue;

    private long evalWindowNanos;
    private int evalWindowBytes;

    public RuntimeStateReplicator(
            Settings settings, Clock clock, NodeLog log, Propagation propagation, KeyspaceEvents keyspaceEvents) {
        this.settings = settings;
        this.clock = clock;
        this.propagation = propagation;
        this.keyspaceEvents = keyspaceEvents;
        this.slotRecord = new SlotRecordStore(settings, log);
        this.handover = new HandoverRecords(settings, propagation);
        this.forkRecord = new ForkRecord(propagation);
        this.leftBehind = new LeftBehindRecord(settings, log);
        this.typesRecord = new TypesRecord(settings, propagation);
    }

    public HandoverRecords handover() {
        return handover;
    }

    public ForkRecord forkRecord() {
        return forkRecord;
    }

    public TypesRecord typesRecord() {
        return typesRecord;
    }

    public LeftBehindRecord leftBehind() {
        return leftBehind;
    }

    public SlotRecordStore slotRecord() {
        return slotRecord;
    }

    /// Turns on replication of scripts and `notify-keyspace-events`. Called once on a node in a replica set, before
    /// it loads its data.
    ///
    /// @param master whether this node is, or just was, the master; false while it rejects writes because of a data
    ///     import
    public void enable(BooleanSupplier master) {
        isMember = true;
        isMaster = master;
        configuredEvents = currentEvents();
        evalWindowNanos = clock.nanos();
    }

    /// Sets the condition under which this class must not write to the replication stream.
    ///
    /// @param condition true while nothing may be added to the replication stream, for example during a planned
    ///     change of master
    public void streamIsHeldWhile(BooleanSupplier condition) {
        isStreamHeld = condition;
    }

    @Override
    public boolean replicatesChanges() {
        return isMaster.getAsBoolean();
    }

    /// Whether the running command may replicate a loaded script or a changed setting. There is no need to check
    /// for a write pause, because the command would not be running during one.
    private boolean mayAppend() {
        return replicatesChanges() && propagation.isOpen();
    }

    /// Whether a loaded script or a changed setting may be replicated now. It also checks that writes are not
    /// paused, because its callers (timers and read-only scripts) run even during a pause.
    public boolean mayAppendUnasked() {
        return mayAppend() && !isStreamHeld.getAsBoolean();
    }

    /// Applies a script or setting change locally, and buffers it for replication with the running request's writes.
    private void append(int database, String name, byte[] value) {
        boolean _ = state.apply(name, value);
        propagation.gather(database, command(name, value));
    }

    /// Replicates a record at once. It changes no data, so it does not void the id of a yield.
    static void replicateAlone(Propagation propagation, String name, byte[] value) {
        boolean hadChangedData = propagation.hasChangedData();
        propagation.gather(0, command(name, value));
        propagation.commit(true);
        if (!hadChangedData) {
            propagation.watchForChanges();
        }
    }

    static byte[][] command(String name, byte[] value) {
        return new byte[][] {REPLCONF, GETACK, ANY, Ascii.bytes(name), value};
    }

    /// Emits the commands that give another master the cached scripts.
    public void forEachScript(Consumer<byte[][]> commands) {
        state.forEachRecord((name, value) -> {
            if (RuntimeState.isScriptRecord(name)) {
                commands.accept(command(name, value));
            }
        });
    }

    // ---- Replicating the notify-keyspace-events setting

    @Override
    public void eventsSet(Invocation in) {
        eventsAreDue = true;
        if (mayAppend()) {
            eventsAreDue = false;
            if (!wantedEvents().equals(state.events())) {
                append(in.database().index(), RuntimeState.EVENTS, RuntimeState.render(wantedEvents()));
            }
        }
    }

    /// Called after the operator has pushed its settings. A changed `notify-keyspace-events` replaces any CONFIG
    /// SET override.
    public void eventsConfigured(String value) {
        if (!value.equals(configuredEvents)) {
            configuredEvents = value;
            applyEvents(override().orElse(value));
            eventsAreDue = true;
        }
    }

    /// The `notify-keyspace-events` from CONFIG SET; empty if the configured value applies.
    public Optional<String> eventsOverride() {
        return wantedEvents().map(EventsOverride::value);
    }

    /// The `notify-keyspace-events` that applies without an override.
    public String configuredEvents() {
        return configuredEvents;
    }

    /// Adopts and replicates the [#eventsOverride] of another shard. Call between requests.
    public void overrideEvents(Optional<String> value) {
        applyEvents(value.orElse(configuredEvents));
        eventsAreDue = true;
        tick();
    }

    /// On promotion, adopts the `notify-keyspace-events` that CONFIG SET gave the old master. If there is none,
    /// this node keeps its own value and replicates it.
    public void promoted() {
        override().ifPresent(this::applyEvents);
        eventsAreDue = true;
        setKeptAside(false);
    }

    /// Resends `notify-keyspace-events` after a replica connects. The replica may have been upgraded from an older
    /// release that ignored the value.
    public void replicaAttached() {
        eventsAreDue = true;
    }

    /// Sends `notify-keyspace-events` down the replication stream if it is due. Call between requests.
    public void tick() {
        if (eventsAreDue && mayAppendUnasked()) {
            eventsAreDue = false;
            if (wantedEvents().isPresent() || state.events().isPresent()) {
                append(0, RuntimeState.EVENTS, RuntimeState.render(wantedEvents()));
                propagation.commit(true);
            }
        }
    }

    /// The `notify-keyspace-events` value to send to the replicas; empty unless CONFIG SET has changed it from the
    /// configured value.
    private Optional<EventsOverride> wantedEvents() {
        return currentEvents().equals(configuredEvents)
                ? Optional.empty()
                : Optional.of(new EventsOverride(currentEvents(), configuredEvents));
    }

    private Optional<String> override() {
        return state.events()
                .filter(events -> events.configured().equals(configuredEvents))
                .map(EventsOverride::value);
    }

    /// Applies the master's `notify-keyspace-events` if the master has changed it. Otherwise a value from CONFIG
    /// SET on this replica stays in effect.
    private void followEvents(Optional<String> before) {
        if (!override().equals(before)) {
            applyEvents(override().orElse(configuredEvents));
        }
        // Check soon whether `notify-keyspace-events` must be sent to the replicas again. A master that imports from
        // another server may just have forwarded a value that fits only that server's configuration.
        eventsAreDue = true;
    }

    private String currentEvents() {
        return settings.get(Directives.NOTIFY_EVENTS);
    }

    private void applyEvents(String value) {
        settings.set(Directives.NOTIFY_EVENTS, value);
        keyspaceEvents.configure(value);
    }

    // ---- Replicating the script cache

    @Override
    public @Nullable Source script(String digest) {
        return state.scripts().find(digest);
    }

    @Override
    public void scriptLoaded(Invocation in, String digest, byte[] source) {
        if (mayAppend() && state.scripts().accepts(digest, new Source(source, true))) {
            append(in.database().index(), RuntimeState.SCRIPT_LOAD, source);
        }
    }

    /// Sends the text of an EVAL script to the replicas. This is skipped for a read-only script that runs while
    /// writes are paused; a later EVAL of that script sends it.
    @Override
    public void scriptEvaluated(Invocation in, String digest, byte[] source) {
        Source script = new Source(source, false);
        if (isMember && state.scripts().accepts(digest, script) && mayAppendUnasked() && takeEvalBudget(script)) {
            append(in.database().index(), RuntimeState.SCRIPT_EVAL, source);
        }
    }

    private boolean takeEvalBudget(Source script) {
        long now = clock.nanos();
        if (now - evalWindowNanos >= EVAL_WINDOW_NANOS) {
            evalWindowNanos = now;
            evalWindowBytes = 0;
        }
        if (evalWindowBytes + script.bytes() > ScriptSources.MAX_BYTES) {
            return false;
        }
        evalWindowBytes += script.bytes();
        return true;
    }

    @Override
    public void scriptsFlushed(Invocation in) {
        if (mayAppend()) {
            append(in.database().index(), RuntimeState.SCRIPT_FLUSH, new byte[0]);
        }
    }

    // ---- Saving and restoring this state: replication stream, AOF and snapshots

    @Override
    public void applyRecord(Invocation in) {
        if (in.count() != VALUE + 1 || !in.is(1, "getack")) {
            return;
        }
        String name = in.request().text(NAME);
        Optional<String> before = override();
        if (name.equals(SlotRecord.NAME)) {
            if (slotRecord.apply(in.bytes(VALUE))) {
                in.propagateAnyway();
            }
        } else if (isMember && name.equals(ForkRecord.NAME)) {
            forkRecord.apply(in.bytes(VALUE));
            in.propagateAnyway();
        } else if (isMember && name.equals(TypesRecord.NAME)) {
            typesRecord.apply(in.bytes(VALUE));
            in.propagateAnyway();
        } else if (isMember && handover.apply(name, in.bytes(VALUE))) {
            in.propagateAnyway();
        } else if (isMember && state.apply(name, in.bytes(VALUE))) {
            followEvents(before);
            if (name.equals(RuntimeState.SCRIPT_FLUSH)) {
                in.node().scripts().cache().clear();
            }
            // Also write this script or setting to the AOF, because the master will not send it again after this
            // replica restarts.
            in.propagateAnyway();
        }
    }

    @Override
    public void searchCommandSkipped(SearchCommand command, Invocation in) {
        leftBehind.apply(command, in.request(), in.database().index());
        // A restart replays the AOF, and must arrive at the same list.
        in.propagateAnyway();
    }

    @Override
    public void databaseFlushed(Invocation in, int database) {
        // In a cluster, valkey-search creates its indexes again.
        if (!in.node().cluster().isEnabled()) {
            leftBehind.flush(database);
        }
    }

    /// Whether a member's data has no position and its files were kept aside, so that a full sync may replace it.
    /// Snapshots record this, because rewritten files no longer show it. A full sync or a promotion ends it.
    public boolean isKeptAside() {
        return state.isKeptAside();
    }

    public void setKeptAside(boolean isKept) {
        state.setKeptAside(isKept);
    }

    /// Writes the cached scripts and `notify-keyspace-events` as RDB aux fields. They can be large, so they must
    /// come last: a replica looks for the other aux fields only in the first 64 KiB.
    public void write(RdbWriter writer) {
        slotRecord.write(writer);
        handover.write(writer);
        forkRecord.write(writer);
        if (isMember) {
            typesRecord.write(writer);
            leftBehind.write(writer);
        }
        if (isKeptAside()) {
            writer.aux(RuntimeState.KEPT_ASIDE, "1");
        }
        state.forEachRecord(writer::aux);
    }

    /// Replaces the cached scripts and the replicated `notify-keyspace-events`, after an RDB was loaded or the data
    /// set was dropped.
    public void replace(RuntimeState loaded) {
        slotRecord.replace(loaded.slotRecord());
        leftBehind.replace(loaded.leftBehind(), loaded.leftBehindRecord());
        if (isMember) {
            Optional<String> before = override();
            state = loaded;
            handover.replace(loaded.handover());
            forkRecord.replace(loaded.forkRecord());
            typesRecord.replace(loaded.typesRecord());
            followEvents(before);
        }
    }
}
