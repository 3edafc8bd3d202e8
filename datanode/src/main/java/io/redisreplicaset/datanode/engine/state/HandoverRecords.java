package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state records that describe how writes moved between this set and others.
///
/// `replicaset-yield` gives the data a random id, which holds on any data node until its data changes. The successor
/// relays the record, so if the id holds in both sets, they have equal data. `replicaset-takeover` then says where
/// that was in the successor's stream. A data node that lacks a record, as after a snapshot by an older release, only
/// causes a full sync.
///
/// `replicaset-successor` names the set that this one yielded to, and `replicaset-import` describes this set's last
/// import. A set relays its source's records, so these two begin with a set id, and apply only in that set.
public final class HandoverRecords {
    static final String YIELD = "replicaset-yield";
    static final String TAKEOVER = "replicaset-takeover";
    static final String SUCCESSOR = "replicaset-successor";
    static final String IMPORT = "replicaset-import";

    private final Settings settings;
    private final Propagation propagation;
    private Optional<String> yieldId = Optional.empty();
    private Optional<String> takeover = Optional.empty();
    private Optional<String> successor = Optional.empty();
    private Optional<String> imported = Optional.empty();

    HandoverRecords(Settings settings, Propagation propagation) {
        this.settings = settings;
        this.propagation = propagation;
    }

    /// The id of the last yield; empty if the data has changed since.
    public Optional<String> yieldId() {
        return yieldId.filter(_ -> !propagation.hasChangedData());
    }

    public Optional<String> takeover() {
        return takeover;
    }

    /// The successor named since the last yield. Unlike the yield's id, it outlasts changes of the data.
    public Optional<String> successor() {
        return successor;
    }

    public Optional<String> imported() {
        return imported;
    }

    /// Replicates a master's yield. Call between requests, or from a command that writes nothing else.
    public void recordYield(String id) {
        append(YIELD, id);
    }

    /// Replicates a master's takeover. Call between requests.
    public void recordTakeover(String text) {
        append(TAKEOVER, text);
    }

    public void recordSuccessor(String text) {
        append(SUCCESSOR, owner() + text);
    }

    public void recordImport(String text) {
        append(IMPORT, owner() + text);
    }

    /// Sets the import record without replicating it, for data that the replicas can only get by full sync.
    public void restoreImport(String text) {
        imported = Optional.of(text);
    }

    private String owner() {
        return settings.get(Directives.REPLICASET_ID) + ",";
    }

    private Optional<String> ifOwn(Optional<String> text) {
        return text.filter(value -> value.startsWith(owner())).map(value -> value.substring(owner().length()));
    }

    private void append(String name, String text) {
        byte[] value = Ascii.bytes(text);
        RuntimeStateReplicator.replicateAlone(propagation, name, value);
        boolean _ = apply(name, value);
    }

    /// Applies a record, and returns whether it is one of these.
    boolean apply(String name, byte[] value) {
        Optional<String> text = Optional.of(new String(value, StandardCharsets.US_ASCII));
        switch (name) {
            case YIELD -> {
                yieldId = text;
                successor = Optional.empty();
                propagation.watchForChanges();
            }
            case TAKEOVER -> takeover = text;
            case SUCCESSOR -> successor = ifOwn(text).or(this::successor);
            case IMPORT -> imported = ifOwn(text).or(this::imported);
            default -> {
                return false;
            }
        }
        return true;
    }

    /// Applies the aux fields of a loaded RDB, or the lack of them.
    void replace(Map<String, byte[]> records) {
        yieldId = Optional.empty();
        takeover = Optional.empty();
        successor = Optional.empty();
        imported = Optional.empty();
        // A yield clears the successor, so it comes first.
        for (String name : List.of(YIELD, TAKEOVER, SUCCESSOR, IMPORT)) {
            Optional.ofNullable(records.get(name)).ifPresent(value -> apply(name, value));
        }
    }

    void write(RdbWriter writer) {
        yieldId().ifPresent(id -> writer.aux(YIELD, id));
        takeover.ifPresent(text -> writer.aux(TAKEOVER, text));
        successor.ifPresent(text -> writer.aux(SUCCESSOR, owner() + text));
        imported.ifPresent(text -> writer.aux(IMPORT, owner() + text));
    }
}
