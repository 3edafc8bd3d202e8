package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.modules.LeftBehind;
import io.redisreplicaset.datanode.script.ScriptEngine;
import io.redisreplicaset.datanode.script.ScriptSources;
import io.redisreplicaset.datanode.script.ScriptSources.Source;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The state that is replicated besides the keys: loaded scripts, and any `notify-keyspace-events` value from CONFIG
/// SET.
///
/// Each change is a name-value pair, which is the same in the replication stream, the AOF and RDB aux fields. The
/// format is in `docs/development/node-protocol.md`.
public final class RuntimeState {
    static final String EVENTS = "replicaset-events";
    static final String KEPT_ASIDE = "replicaset-kept-aside";
    static final String SCRIPT_LOAD = "replicaset-script-load";
    static final String SCRIPT_EVAL = "replicaset-script-eval";
    public static final String SCRIPT_FLUSH = "replicaset-script-flush";

    private static final Pattern EVENTS_VALUE = Pattern.compile("([A-Za-z$]{0,64}),([A-Za-z$]{0,64})");

    /// A value of `notify-keyspace-events` from CONFIG SET.
    ///
    /// @param configured the value that it overrode. The override ends when that value changes, so a later edit of
    ///     the Kubernetes spec wins, even one made while all nodes were stopped
    record EventsOverride(String value, String configured) {}

    private final ScriptSources scripts = new ScriptSources();
    private Optional<EventsOverride> events = Optional.empty();
    private Optional<byte[]> slotRecord = Optional.empty();
    private boolean isKeptAside;

    private Optional<byte[]> forkRecord = Optional.empty();

    private Optional<byte[]> typesRecord = Optional.empty();

    private final Map<String, byte[]> handover = new HashMap<>();

    private final LeftBehind leftBehind = new LeftBehind();
    private Optional<byte[]> leftBehindRecord = Optional.empty();

    /// The module state in the RDB that this state was read from, for the [LeftBehindRecord].
    public LeftBehind leftBehind() {
        return leftBehind;
    }

    Optional<byte[]> leftBehindRecord() {
        return leftBehindRecord;
    }

    /// The records of the RDB that this state was read from, for the [HandoverRecords].
    Map<String, byte[]> handover() {
        return handover;
    }

    /// The forks of the RDB that this state was read from, for the [ForkRecord].
    Optional<byte[]> forkRecord() {
        return forkRecord;
    }

    /// The [TypesRecord] of the RDB that this state was read from.
    Optional<byte[]> typesRecord() {
        return typesRecord;
    }

    /// The slot record of the RDB that this state was read from, for the [SlotRecordStore].
    Optional<byte[]> slotRecord() {
        return slotRecord;
    }

    /// See [RuntimeStateReplicator#isKeptAside].
    boolean isKeptAside() {
        return isKeptAside;
    }

    void setKeptAside(boolean isKept) {
        isKeptAside = isKept;
    }

    /// Whether a state record of this name changes the script cache.
    public static boolean isScriptRecord(String name) {
        return name.equals(SCRIPT_LOAD) || name.equals(SCRIPT_EVAL) || name.equals(SCRIPT_FLUSH);
    }

    ScriptSources scripts() {
        return scripts;
    }

    Optional<EventsOverride> events() {
        return events;
    }

    /// Applies one replicated change to the script cache or `notify-keyspace-events`. Unknown names are ignored.
    ///
    /// @return whether the name is known
    public boolean apply(String name, byte[] value) {
        switch (name) {
            case EVENTS -> events = parse(value);
            case SCRIPT_LOAD -> scripts.add(ScriptEngine.digest(value), new Source(value, true));
            case SCRIPT_EVAL -> scripts.add(ScriptEngine.digest(value), new Source(value, false));
            case SCRIPT_FLUSH -> scripts.clear();
            case KEPT_ASIDE -> isKeptAside = true;
            case ForkRecord.NAME -> forkRecord = Optional.of(value);
            case TypesRecord.NAME -> typesRecord = Optional.of(value);
            case LeftBehindRecord.NAME -> leftBehindRecord = Optional.of(value);
            case SlotRecord.NAME -> slotRecord = Optional.of(value);
            case HandoverRecords.YIELD, HandoverRecords.TAKEOVER, HandoverRecords.SUCCESSOR, HandoverRecords.IMPORT ->
                handover.put(name, value);
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Emits the name-value pairs that recreate the cached scripts and the `notify-keyspace-events` override.
    void forEachRecord(BiConsumer<String, byte[]> records) {
        if (events.isPresent()) {
            records.accept(EVENTS, render(events));
        }
        scripts.all().forEach(source -> records.accept(source.isLoaded() ? SCRIPT_LOAD : SCRIPT_EVAL, source.text()));
    }

    /// Encodes a `notify-keyspace-events` override as `<value>,<configured>` for [#EVENTS]; empty for no override.
    static byte[] render(Optional<EventsOverride> events) {
        return Ascii.bytes(events.map(set -> set.value + "," + set.configured).orElse(""));
    }

    private static Optional<EventsOverride> parse(byte[] value) {
        Matcher found = EVENTS_VALUE.matcher(new String(value, StandardCharsets.US_ASCII));
        return found.matches() ? Optional.of(new EventsOverride(found.group(1), found.group(2))) : Optional.empty();
    }
}
