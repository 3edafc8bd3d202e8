package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The state record `replicaset-types`: the data types that all members could hold when the master last knew them all.
/// It stays with the data, so a new master needs neither the operator nor a member that is down to accept those types.
///
/// A process starts with all of its own types, so a set that never had an older member has the record only in its
/// snapshots. Data without the record comes from an older release, and proves nothing.
public final class TypesRecord {
    public static final Capabilities OF_THIS_RELEASE = new Capabilities(
            ExtendedTypes.all().stream().map(ExtendedType::capability).toList());

    static final String NAME = "replicaset-types";

    private final Settings settings;
    private final Propagation propagation;
    private Capabilities types = OF_THIS_RELEASE;
    private BooleanSupplier isMaster = () -> false;

    TypesRecord(Settings settings, Propagation propagation) {
        this.settings = settings;
        this.propagation = propagation;
    }

    /// A master keeps its record when an import replaces its data, because its members stay the same.
    public void keepWhile(BooleanSupplier master) {
        isMaster = master;
    }

    public Capabilities types() {
        return types;
    }

    /// Changes the record, and appends it to a master's replication stream and AOF.
    public void replicate(Capabilities next) {
        types = next;
        propagation.appendBare(RuntimeStateReplicator.command(NAME, Ascii.bytes(text())));
    }

    /// A standby relays its source's record, which describes other members.
    void apply(byte[] value) {
        String text = new String(value, StandardCharsets.US_ASCII);
        if (text.startsWith(owner())) {
            types = Capabilities.parse(text.substring(owner().length()));
        }
    }

    /// Applies the aux field of a loaded RDB, or the lack of it.
    void replace(Optional<byte[]> value) {
        if (!isMaster.getAsBoolean()) {
            types = Capabilities.NONE;
            value.ifPresent(this::apply);
        }
    }

    void write(RdbWriter writer) {
        writer.aux(NAME, text());
    }

    private String text() {
        return owner() + types.text();
    }

    private String owner() {
        return settings.get(Directives.REPLICASET_ID) + ",";
    }
}
