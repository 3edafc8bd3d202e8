package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.state.HandoverRecords;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.source.ImportIdentity;
import io.redisreplicaset.datanode.source.ImportRecord;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.source.Successor;
import io.redisreplicaset.datanode.source.Takeover;
import java.util.Optional;
import java.util.function.Supplier;

/// Changes a master's import stage together with the [HandoverRecords] that describe the change, and reads them back.
///
/// A failover can keep any prefix of the replication stream. So a record precedes its stage's marker wherever it can,
/// and is read only in that stage. It can't while the master relays, because replicas count every byte up to the next
/// marker as the source's.
final class HandoverJournal {
    /// The part of a UID that fits a [Successor] id beside the longest set id and an import id.
    private static final int UID_CHARS = 18;

    private final Environment env;
    private final HandoverRecords records;
    private final SourcePorts.Member member;

    HandoverJournal(Environment env, HandoverRecords records, SourcePorts.Member member) {
        this.env = env;
        this.records = records;
        this.member = member;
    }

    // ---- Giving up the writes

    /// Closes this set for a successor that has its data, and can therefore be followed by partial resync.
    void yieldTo(Optional<Successor> successor) {
        records.recordYield(env.newId());
        closeFor(successor);
    }

    /// Closes this set, unless it has yielded already. The successor of a yield is never replaced, since that set may
    /// take writes.
    void closeFor(Optional<Successor> successor) {
        if (successor().isEmpty()) {
            setSuccessor(successor);
        }
        member.applyEffects(member.side().yieldWrites());
    }

    private void setSuccessor(Optional<Successor> successor) {
        if (!successor.equals(records.successor().flatMap(Successor::parse))) {
            records.recordSuccessor(successor.map(Successor::text).orElse(""));
        }
    }

    /// The set that this one has yielded to; empty if it has not yielded, or does not know to which.
    Optional<Successor> successor() {
        return records.successor()
                .flatMap(Successor::parse)
                .filter(_ -> member.side().hasYielded());
    }

    // ---- Importing

    /// The record of the running or completed import; empty in other stages, and if an older release imported.
    Optional<ImportRecord> current() {
        SourceSide side = member.side();
        return records.imported()
                .flatMap(ImportRecord::parse)
                .filter(_ -> side.position().isPresent() || side.stage().equals(Optional.of(SourceStage.CUT_OVER)));
    }

    /// @param hasSentUnnamedYield whether the source is closed by a YIELD of this master that could name no successor
    ImportIdentity identity(SourceAccess access, boolean hasSentUnnamedYield) {
        SourceSide side = member.side();
        boolean isShard = env.settings().getLong(Directives.REPLICASET_SHARD) >= 0;
        String ownId = side.setId()
                + current().map(known -> "." + known.id()).orElse("")
                + access.selfUid()
                        .map(uid -> "." + uid.substring(0, Math.min(uid.length(), UID_CHARS)))
                        .orElse("");
        String name = access.selfName().orElseGet(side::setName);
        Optional<String> id = access.selfId().or(() -> Optional.of(ownId).filter(_ -> !isShard));
        return new ImportIdentity(id.map(present -> new Successor(present, name)), isShard || hasSentUnnamedYield);
    }

    /// The id of the import that has its data here, or a new one before the first full sync.
    String importId() {
        return current().map(ImportRecord::id).orElseGet(env::newId);
    }

    /// Puts this set's record back after a full sync from `source` has replaced all records.
    void fullSyncLoaded(String importId, SourceAccess source) {
        records.restoreImport(new ImportRecord(importId, source.address(), Optional.empty()).text());
    }

    /// Begins to follow the successor, which had this set's data at `position`.
    void failBack(SourceAccess source, SourcePosition position) {
        records.recordImport(new ImportRecord(env.newId(), source.address(), Optional.empty()).text());
        member.applyEffects(member.side().failBack(position));
    }

    /// Opens this set for writes after it has caught up with `source`. If the source is a set whose yield was the last
    /// thing that changed the data, it can follow this one from here.
    ///
    /// @param here supplies the end of this set's own stream. It is read before any record, so that the stream from
    ///     there begins with SELECT
    void takeOver(String kind, SourceAccess source, String note, Supplier<SourcePosition> here) {
        String completed = completed(kind, source.address(), note);
        member.applyEffects(member.side().cutOver());
        records.yieldId().ifPresent(id -> records.recordTakeover(new Takeover(id, here.get()).text()));
        records.recordImport(completed);
    }

    /// Opens this set for writes with the data that it has.
    ///
    /// @param source the address that the data came from; empty if nothing was imported
    void force(String source, String note) {
        SourceSide side = member.side();
        String completed = completed("forced", source, note);
        // A master that relays may append nothing but a marker.
        if (side.isRelaying()) {
            member.applyEffects(side.cutOver());
            records.recordImport(completed);
        } else {
            records.recordImport(completed);
            member.applyEffects(side.cutOver());
            // A later promotion into `yielded` must not revive the yield that ends here.
            setSuccessor(Optional.empty());
        }
    }

    private String completed(String kind, String source, String note) {
        var result = new ImportRecord.Result(kind, member.side().position(), SourceReport.shorten(note));
        return new ImportRecord(importId(), source, Optional.of(result)).text();
    }
}
