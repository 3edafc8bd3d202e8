package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/// The two state records that let a set which has yielded follow its successor by partial resync.
///
/// `replicaset-yield` gives the data a random id, which holds on any data node until its data changes. The successor
/// relays the record, so if the id holds in both sets, they have equal data. `replicaset-takeover` then says where
/// that was in the successor's stream. A data node that lacks a record, as after a snapshot by an older release, only
/// causes a full sync.
public final class HandoverRecords {
    static final String YIELD = "replicaset-yield";
    static final String TAKEOVER = "replicaset-takeover";

    private final Propagation propagation;
    private Optional<String> yieldId = Optional.empty();
    private Optional<String> takeover = Optional.empty();

    HandoverRecords(Propagation propagation) {
        this.propagation = propagation;
    }

    /// The id of the last yield; empty if the data has changed since.
    public Optional<String> yieldId() {
        return yieldId.filter(_ -> !propagation.hasChangedData());
    }

    public Optional<String> takeover() {
        return takeover;
    }

    /// Replicates a master's yield. Call between requests, or from a command that writes nothing else.
    public void recordYield(String id) {
        append(YIELD, id);
    }

    /// Replicates a master's takeover. Call between requests.
    public void recordTakeover(String text) {
        append(TAKEOVER, text);
    }

    private void append(String name, String text) {
        byte[] value = Ascii.bytes(text);
        propagation.gather(0, RuntimeStateReplicator.command(name, value));
        propagation.commit(true);
        boolean _ = apply(name, value);
    }

    /// Applies a record, and returns whether it is one of these two.
    boolean apply(String name, byte[] value) {
        Optional<String> text = Optional.of(new String(value, StandardCharsets.US_ASCII));
        switch (name) {
            case YIELD -> {
                yieldId = text;
                propagation.watchForChanges();
            }
            case TAKEOVER -> takeover = text;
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
        records.forEach(this::apply);
    }

    void write(RdbWriter writer) {
        yieldId().ifPresent(id -> writer.aux(YIELD, id));
        takeover.ifPresent(text -> writer.aux(TAKEOVER, text));
    }
}
