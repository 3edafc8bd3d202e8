package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.DataTypes;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses the fields of `REPLICASET STATUS` about full syncs, the backlog and data types. Older releases lack them.
final class ReplicationReportReader {
    private static final String FULL_SYNCS = "fullSyncs";
    private static final int SYNC_FIELDS = 4;
    private static final String DISPLACED = "displaced";
    private static final int COPY_FIELDS = 2;

    private ReplicationReportReader() {}

    static ReplicationReport read(StatusMap map) throws StatusMap.MissingField {
        return new ReplicationReport(
                map.has(FULL_SYNCS) ? fullSyncs(map) : List.of(),
                backlog(map),
                map.has(DISPLACED) ? displaced(map) : List.of(),
                new DataTypes(map.textsOrNone("types"), map.textsOrNone("heldTypes")));
    }

    private static List<ReplicationReport.DisplacedCopy> displaced(StatusMap map) throws StatusMap.MissingField {
        List<ReplicationReport.DisplacedCopy> copies = new ArrayList<>();
        for (List<RespReply> row : map.rows(DISPLACED)) {
            if (row.size() < COPY_FIELDS) {
                throw new StatusMap.MissingField(DISPLACED, "rows of " + COPY_FIELDS);
            }
            copies.add(new ReplicationReport.DisplacedCopy(
                    StatusMap.text(row.get(0), DISPLACED), StatusMap.integer(row.get(1), DISPLACED)));
        }
        return copies;
    }

    private static List<ReplicationReport.FullSync> fullSyncs(StatusMap map) throws StatusMap.MissingField {
        List<ReplicationReport.FullSync> syncs = new ArrayList<>();
        for (List<RespReply> row : map.rows(FULL_SYNCS)) {
            if (row.size() < SYNC_FIELDS) {
                throw new StatusMap.MissingField(FULL_SYNCS, "rows of " + SYNC_FIELDS);
            }
            syncs.add(new ReplicationReport.FullSync(
                    StatusMap.text(row.get(0), FULL_SYNCS),
                    StatusMap.text(row.get(1), FULL_SYNCS),
                    (int) StatusMap.integer(row.get(2), FULL_SYNCS),
                    Instant.ofEpochMilli(StatusMap.integer(row.get(3), FULL_SYNCS))));
        }
        return syncs;
    }

    private static Optional<ReplicationReport.Backlog> backlog(StatusMap map) throws StatusMap.MissingField {
        if (!map.has("backlogSeconds")) {
            return Optional.empty();
        }
        return Optional.of(new ReplicationReport.Backlog(
                map.integer("backlogSeconds"),
                map.text("backlogError", ""),
                map.text("throttledBy", ""),
                map.integer("dirMaxSize", 0)));
    }
}
