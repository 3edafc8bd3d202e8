package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.RuntimeStateControl;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.state.RuntimeState.EventsOverride;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.script.ScriptSources;
import io.redisreplicaset.datanode.script.ScriptSources.Source;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Keeps a member's [RuntimeState]: the master appends a record for each change, and replicas apply it.
///
/// In the replication stream and the AOF a record is `REPLCONF GETACK * <name> <value>`. A redis-server and a data
/// node of an older release read no further than GETACK, so they count and relay the record without an error. Unlike
/// a PUBLISH, it reaches no subscriber, and a client of an older master cannot forge it.
public final class RuntimeStateReplicator implements RuntimeStateControl {
    private static final byte[] REPLCONF = Ascii.bytes("REPLCONF");
    private static final byte[] GETACK = Ascii.bytes("GETACK");
    private static final byte[] ANY = Ascii.bytes("*");
    private static final int NAME = 3;
    private static final int VALUE = 4;

    /// EVAL replicates at most [ScriptSources#MAX_BYTES] of script source per window, because some clients generate a
    /// new script for every call.
    private static final long EVAL_WINDOW_NANOS = 60_000_000_000L;

    private final Settings settings;
    private final Clock clock;
    private final Propagation propagation;
    private final KeyspaceEvents keyspaceEvents;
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
            Settings settings, Clock clock, Propagation propagation, KeyspaceEvents keyspaceEvents) {
        this.settings = settings;
        this.clock = clock;
        this.propagation = propagation;
        this.keyspaceEvents = keyspaceEvents;
    }

    /// Called once on a replica set member, before it loads its data.
    ///
    /// @param master whether this data node is or just was the master; false while an import keeps writes closed
    public void enable(BooleanSupplier master) {
        isMember = true;
        isMaster = master;
        configuredEvents = currentEvents();
        evalWindowNanos = clock.nanos();
    }

    /// @param condition holds while the stream must not grow, as during a switchover
    public void streamIsHeldWhile(BooleanSupplier condition) {
        isStreamHeld = condition;
    }

    @Override
    public boolean replicatesChanges() {
        return isMaster.getAsBoolean();
    }

    /// Whether this master may replicate a script or setting change. Write pauses are not checked, because the
    /// running command has already waited for them.
    private boolean mayAppend() {
        return replicatesChanges() && propagation.isOpen();
    }

    /// Whether this master may replicate a script or setting change, and writes are not paused. For callers that
    /// run even during a pause, such as timers and read-only scripts.
    private boolean mayAppendUnasked() {
        return mayAppend() && !isStreamHeld.getAsBoolean();
    }

    /// Applies a script or setting change locally, and buffers it for replication with the running request's writes.
    private void append(int database, String name, byte[] value) {
        boolean _ = state.apply(name, value);
        propagation.gather(database, REPLCONF, GETACK, ANY, Ascii.bytes(name), value);
    }

    // ------------------------------------------------------------------ notify-keyspace-events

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

    /// On promotion, adopts the `notify-keyspace-events` that CONFIG SET gave the old master. If there is none,
    /// this node keeps its own value and replicates it.
    public void promoted() {
        override().ifPresent(this::applyEvents);
        eventsAreDue = true;
    }

    /// Schedules sending `notify-keyspace-events` down the replication stream again: the replica ignored it if it
    /// was running an older release.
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

    /// The override that gives replicas this node's `notify-keyspace-events`; empty if it has the configured value.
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

    /// Adopts the master's `notify-keyspace-events`, but only when it changes, so that a CONFIG SET on this replica
    /// lasts until then.
    private void followEvents(Optional<String> before) {
        if (!override().equals(before)) {
            applyEvents(override().orElse(configuredEvents));
        }
        // Recheck on the next tick: a master that imports from an external server may have received a value that is
        // based on that server's configuration.
        eventsAreDue = true;
    }

    private String currentEvents() {
        return settings.get(Directives.NOTIFY_EVENTS);
    }

    private void applyEvents(String value) {
        settings.set(Directives.NOTIFY_EVENTS, value);
        keyspaceEvents.configure(value);
    }

    // ------------------------------------------------------------------ scripts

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

    /// Replicates the source of an EVAL script. If writes are paused, which read-only scripts ignore, a later EVAL does
    /// it.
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

    // ------------------------------------------------------------------ the stream, the AOF and snapshots

    @Override
    public void applyRecord(Invocation in) {
        if (!isMember || in.count() != VALUE + 1 || !in.is(1, "getack")) {
            return;
        }
        String name = in.request().text(NAME);
        Optional<String> before = override();
        if (state.apply(name, in.bytes(VALUE))) {
            followEvents(before);
            if (name.equals(RuntimeState.SCRIPT_FLUSH)) {
                in.node().scripts().cache().clear();
            }
            // Write this state change to the AOF too: after a restart, the master will not send it again.
            in.propagateAnyway();
        }
    }

    /// Writes the cached scripts and `notify-keyspace-events` as RDB aux fields. They must follow all other aux
    /// fields, because a member searches only the first 64 KiB for those.
    public void write(RdbWriter writer) {
        state.forEachRecord(writer::aux);
    }

    /// Replaces the state after a snapshot was loaded or the data set was dropped.
    public void replace(RuntimeState loaded) {
        if (isMember) {
            Optional<String> before = override();
            state = loaded;
            followEvents(before);
        }
    }
}
