package io.redisreplicaset.datanode.engine.state;

import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.ReplicationHistory.Fork;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The state record `replicaset-forks`, which keeps the [Forks] with the data, through restarts and full syncs. It
/// proves to a standby that missed several failovers that a full sync has all of the standby's writes.
///
/// Only the data of a set that has had a standby has this record.
public final class ForkRecord {
    static final String NAME = "replicaset-forks";

    private final Propagation propagation;
    private Optional<Forks> forks = Optional.empty();

    ForkRecord(Propagation propagation) {
        this.propagation = propagation;
    }

    public Optional<Forks> forks() {
        return forks;
    }

    /// Adds forks on this data node only, and creates the record if there is none.
    public void add(Forks later) {
        forks = Optional.of(forks.orElse(Forks.NONE).with(later));
    }

    /// Takes a new replication id after a change that the stream lacks. No replica can resume, but the data still has
    /// every write of the old stream, so a standby may accept its full sync.
    public void breakStream(ReplicationLineage lineage) {
        forks = forksWithEndOf(lineage);
        lineage.renew();
    }

    /// The forks of any later data that has every write of the current stream; empty if there is no record.
    public Optional<Forks> forksWithEndOf(ReplicationLineage lineage) {
        var end = new Forks(List.of(new Fork(lineage.history().id(), lineage.offset() + 1)));
        return forks.map(known -> known.with(end));
    }

    /// Appends the record to a master's replication stream and AOF.
    public void replicate() {
        propagation.appendBare(RuntimeStateReplicator.command(
                NAME, Ascii.bytes(forks.orElseThrow().text())));
    }

    void apply(byte[] value) {
        add(Forks.parse(new String(value, StandardCharsets.US_ASCII)));
    }

    /// Applies the aux field of a loaded RDB, or the lack of it.
    void replace(Optional<byte[]> value) {
        forks = Optional.empty();
        value.ifPresent(this::apply);
    }

    void write(RdbWriter writer) {
        forks.ifPresent(known -> writer.aux(NAME, known.text()));
    }
}
