package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.SourceOutlook;
import io.redisreplicaset.operator.topology.model.SourceRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/// Parses the status fields about importing from an external Redis server, for [NodeStatusReader]. Older nodes omit
/// these fields, and count as importing nothing.
final class SourceReportReader {
    private static final int DATA_NAME_CHARS = 8;
    private static final long HOUR_SECONDS = 3_600;
    private static final List<Long> LAG_STEPS = List.of(1_800L, 600L, 300L, 120L, 60L, 30L, 10L, 5L, 2L);

    private SourceReportReader() {}

    static SourceReport read(StatusMap map) throws StatusMap.MissingField {
        if (!map.text("role").equals(NodeRole.MASTER.word())) {
            return SourceReport.withoutStage(record(map));
        }
        String replicationId = map.text("replid", "");
        SourceReport.Stage stage = word(map, "sourceStage", SourceReport.Stage.class);
        SourceReport.Link link = word(map, "sourceLink", SourceReport.Link.class);
        return new SourceReport(
                stage,
                map.flag("sourceSettled", false),
                map.text("sourceToken", ""),
                link,
                map.text("sourceError", ""),
                roundDown(map.integer("sourceLagMs", 0) / 1000),
                word(map, "cutover", SourceReport.Cutover.class),
                map.text("cutoverKind", ""),
                map.text("cutoverNote", ""),
                replicationId.substring(0, Math.min(replicationId.length(), DATA_NAME_CHARS)),
                map.flag("sourceMayFailBack", false),
                record(map),
                outlook(map, stage == SourceReport.Stage.YIELDED || link == SourceReport.Link.DIVERGED));
    }

    private static SourceRecord record(StatusMap map) throws StatusMap.MissingField {
        return new SourceRecord(
                map.flag("canPromoteYielded", false),
                map.text("importId", ""),
                map.text("importedFrom", ""),
                map.text("cutoverDone", ""),
                map.has("cutoverReplid") ? map.text("cutoverReplid") + ":" + map.integer("cutoverOffset", 0) : "",
                map.text("successorName", ""),
                map.textsOrNone("leftBehind"));
    }

    /// @param countsKeys false while the counts change with every replicated write
    private static SourceOutlook outlook(StatusMap map, boolean countsKeys) throws StatusMap.MissingField {
        return new SourceOutlook(
                word(map, "sourceClosed", SourceOutlook.Closure.class),
                map.text("sourceClosedBy", ""),
                countsKeys && map.has("heldKeys") ? OptionalLong.of(map.integer("heldKeys")) : OptionalLong.empty(),
                countsKeys && map.has("sourceKeys")
                        ? OptionalLong.of(leadingDigits(map.integer("sourceKeys")))
                        : OptionalLong.empty(),
                map.text("commitObstacle", ""),
                map.text("sourceWarning", ""));
    }

    private static long leadingDigits(long keys) {
        return keys < SourceOutlook.EXACT_KEYS ? keys : leadingDigits(keys / 10) * 10;
    }

    /// Rounds the replication lag down to coarse steps, such as 2, 5 or 10 s. Less than 2 s counts as 0, because
    /// the external server is polled only once a second.
    private static long roundDown(long seconds) {
        return seconds >= HOUR_SECONDS
                ? seconds / HOUR_SECONDS * HOUR_SECONDS
                : LAG_STEPS.stream().filter(step -> step <= seconds).findFirst().orElse(0L);
    }

    private static <E extends Enum<E>> E word(StatusMap map, String field, Class<E> words)
            throws StatusMap.MissingField {
        String word = map.text(field, "none");
        return Arrays.stream(words.getEnumConstants())
                .filter(each -> each.name().replace('_', '-').equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(
                        () -> new StatusMap.MissingField(field, "a value that this release knows, got '" + word + "'"));
    }
}
