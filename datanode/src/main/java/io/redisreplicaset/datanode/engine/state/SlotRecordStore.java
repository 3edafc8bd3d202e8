package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.slots.SlotRecord;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The [SlotRecord] that belongs to this node's data. Every member keeps it, even outside cluster mode, because an
/// adopted set enters that mode one node at a time.
///
/// The stored text has the replica set's ID after the record's words. A record of another set is ignored, unless a
/// shard was restored from that set's backup.
public final class SlotRecordStore {
    private static final int SET_ID_WORD = 8;

    private final Settings settings;
    private final NodeLog log;
    private Optional<SlotRecord> record = Optional.empty();
    private Runnable onChange = () -> {};
    private BooleanSupplier isMaster = () -> false;
    private String lastWarning = "";
    private boolean isRestoredShard;

    SlotRecordStore(Settings settings, NodeLog log) {
        this.settings = settings;
        this.log = log;
    }

    /// @param listener runs when the replication stream or a file changes the record
    /// @param master whether this node writes the records itself, so that a reload or an import must not
    public void connect(Runnable listener, BooleanSupplier master) {
        onChange = listener;
        isMaster = master;
    }

    /// Makes a shard keep the record in its restored backup as an unconfirmed one, from which the operator learns
    /// the backup's layout.
    public void acceptRestored() {
        isRestoredShard = configuredShard() >= 0;
    }

    /// The record that a node in cluster mode obeys. Another shard's record counts as an unconfirmed one.
    public SlotRecord current() {
        SlotRecord absent = SlotRecord.absent(configuredShard());
        return mismatch().isPresent() ? absent.atPromotion(false) : record.orElse(absent);
    }

    /// Why this node is not configured to serve its data; empty if it is.
    public Optional<String> mismatch() {
        return record.filter(stored -> !fitsConfiguration(stored))
                .map(stored -> "the data belongs to shard " + stored.shard() + " of a sharded set, but"
                        + " replicaset-shard is " + (configuredShard() < 0 ? "not set" : configuredShard())
                        + ". Set it to " + stored.shard() + ", or use another directory");
    }

    private boolean fitsConfiguration(SlotRecord stored) {
        return configuredShard() < 0
                ? stored.owners().slotsOf(stored.shard()).equals(SlotSet.ALL)
                : stored.shard() == configuredShard();
    }

    private int configuredShard() {
        return (int) settings.getLong(Directives.REPLICASET_SHARD);
    }

    /// Stores a master's new record, and returns the command that replicates it.
    public byte[][] put(SlotRecord next) {
        record = Optional.of(next);
        return RuntimeStateReplicator.command(SlotRecord.NAME, encode(next));
    }

    void write(RdbWriter writer) {
        record.ifPresent(stored -> writer.aux(SlotRecord.NAME, encode(stored)));
    }

    private byte[] encode(SlotRecord stored) {
        return Ascii.bytes(stored + " " + settings.get(Directives.REPLICASET_ID));
    }

    /// Applies a record from the replication stream or the AOF, and returns whether it is this set's.
    boolean apply(byte[] value) {
        Optional<SlotRecord> decoded = isMaster.getAsBoolean() ? Optional.empty() : decode(value);
        if (decoded.isPresent()) {
            change(decoded);
        }
        return decoded.isPresent();
    }

    /// Applies the aux field of a loaded RDB, or the lack of one.
    void replace(Optional<byte[]> value) {
        if (!isMaster.getAsBoolean()) {
            change(value.flatMap(this::decode));
        }
    }

    private void change(Optional<SlotRecord> next) {
        record = next;
        mismatch().ifPresent(why -> warn("Wrong shard: " + why));
        onChange.run();
    }

    private Optional<SlotRecord> decode(byte[] value) {
        String text = new String(value, StandardCharsets.US_ASCII);
        String[] words = text.split(" ", -1);
        boolean isOwn = words.length > SET_ID_WORD && words[SET_ID_WORD].equals(settings.get(Directives.REPLICASET_ID));
        if (!isOwn && !isRestoredShard) {
            if (configuredShard() < 0) {
                warn("The data comes from one shard of a sharded set. It lacks the keys of the other shards, and"
                        + " may have outdated keys of slots that were migrating");
            }
            return Optional.empty();
        }
        try {
            SlotRecord parsed = SlotRecord.parse(text);
            return Optional.of(isOwn ? parsed : parsed.atPromotion(false));
        } catch (IllegalArgumentException invalid) {
            warn("The slot record is invalid, so the operator must confirm the slots: " + invalid.getMessage());
            return Optional.of(SlotRecord.absent(Math.max(0, configuredShard())).atPromotion(false));
        }
    }

    private void warn(String message) {
        if (!message.equals(lastWarning)) {
            lastWarning = message;
            log.warning(message);
        }
    }
}
