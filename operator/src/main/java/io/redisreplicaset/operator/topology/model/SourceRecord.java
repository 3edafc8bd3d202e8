package io.redisreplicaset.operator.topology.model;

import java.util.List;

/// What a set has done in an import or a cut-over, as its data nodes record it with the data. Unknown texts are empty.
///
/// @param isKept whether the data node's release keeps this record, and so can also close a set on the operator's
///     order. Data nodes of every role report it
/// @param importId new for each import, and for each cut-over without one
/// @param importedFrom the address from which the data came
/// @param cutover how the set took over the writes: `safe`, `unfenced` or `forced`
/// @param position the source's replication ID and offset at that cut-over
/// @param successor the name of the set to which it has yielded
/// @param leftBehind the module state that an import or a restore could not bring along. Only a master reports it
public record SourceRecord(
        boolean isKept,
        String importId,
        String importedFrom,
        String cutover,
        String position,
        String successor,
        List<String> leftBehind) {
    /// For a release that keeps no record.
    public static final SourceRecord NONE = new SourceRecord(false, "", "", "", "", "");

    public SourceRecord {
        leftBehind = List.copyOf(leftBehind);
    }

    public SourceRecord(
            boolean isKept, String importId, String importedFrom, String cutover, String position, String successor) {
        this(isKept, importId, importedFrom, cutover, position, successor, List.of());
    }
}
