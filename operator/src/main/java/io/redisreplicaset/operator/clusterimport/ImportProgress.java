package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus.Master;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.source.DataAdvice;
import io.redisreplicaset.operator.source.DesiredSource;
import io.redisreplicaset.operator.source.TlsAdvice;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The state of an import, and its explanation.
record ImportProgress(SourceState state, String message) {
    private static final List<SourceState> MOST_URGENT_FIRST =
            List.of(SourceState.DIVERGED, SourceState.FAILING, SourceState.CONNECTING, SourceState.COPYING);

    static ImportProgress failing(String message) {
        return new ImportProgress(SourceState.FAILING, TlsAdvice.addTo(message));
    }

    static ImportProgress connecting(String message) {
        return new ImportProgress(SourceState.CONNECTING, message);
    }

    /// Returns the most urgent reason why some shard does not mirror its current master in the source.
    static Optional<ImportProgress> obstacle(ImportView view, SourceMasters source) {
        if (view.desired().source().isEmpty()) {
            return Optional.of(new ImportProgress(
                    SourceState.DETACHED,
                    "spec.source was removed without a cut-over, so the set serves no slot. Restore it to resume"
                            + approval(view, "serve the current data", DesiredSource.CUTOVER, DesiredSource.FORCE)));
        }
        List<ImportProgress> all = new ArrayList<>();
        source.problem().ifPresent(all::add);
        view.silent().forEach(index -> all.add(connecting(view.shardNames().apply(index) + " has no master")));
        if (view.survey().isEmpty() || !view.allFollowers(_ -> true)) {
            all.add(connecting("Reading the source's masters and slots"));
        }
        view.followers()
                .forEach((index, shard) -> ofShard(
                                view,
                                view.shardNames().apply(index),
                                shard,
                                source.masters().get(index))
                        .ifPresent(all::add));
        return all.stream().min(Comparator.comparingInt(each -> MOST_URGENT_FIRST.indexOf(each.state)));
    }

    /// Returns the state of an import whose source accepts no more writes, for the time before its own cut-over.
    static Optional<ImportProgress> closedSource(ImportView view) {
        return view.followers().values().stream()
                .map(ImportShard::report)
                .filter(SourceReport::isSourceClosed)
                .findFirst()
                .map(report ->
                        new ImportProgress(SourceState.SOURCE_CLOSED, DataAdvice.forClosedCluster(report.outlook())));
    }

    private static Optional<ImportProgress> ofShard(ImportView view, String name, ImportShard shard, Master master) {
        SourceReport report = shard.report();
        Address address = new Address(master.host(), master.port());
        if (shard.isCutOver()) {
            return view.stored().cutover().isEmpty()
                    ? diverged(view, name + " stopped following in a cut-over that was cancelled")
                    : Optional.empty();
        }
        if (shard.holdsData()) {
            return diverged(view, name + " has been in use, and does not follow " + address);
        }
        Optional<ImportProgress> connecting = Optional.of(connecting(name + " is connecting to " + address));
        if (!report.token().equals(view.tokens().apply(master))) {
            return connecting;
        }
        if (report.link() != SourceReport.Link.DIVERGED && !report.error().isEmpty()) {
            return Optional.of(failing(name + " does not follow " + address + ": " + report.error()));
        }
        return switch (report.link()) {
            case NONE, DOWN -> connecting;
            case DIVERGED ->
                Optional.of(new ImportProgress(
                        SourceState.DIVERGED,
                        name + " keeps its data: " + report.error()
                                + view.dataName()
                                        .map(dataName -> ". " + new DataAdvice(report.outlook(), dataName).forDiverged()
                                                + ". Both annotations go on the sharded set, and replace-data erases"
                                                + " every shard that has diverged or fails to follow")
                                        .orElse("")));
            case SYNC ->
                Optional.of(new ImportProgress(SourceState.COPYING, name + " is doing a full sync from " + address));
            // The first round refuses such keys, and by then the source would be closed.
            case UP ->
                SlotRanges.parse(master.slots()).containsAll(shard.populated())
                        ? Optional.empty()
                        : Optional.of(failing(address + " has keys in slots that it does not own. Stop resharding"
                                + " the source, or find them with CLUSTER COUNTKEYSINSLOT and remove them"));
        };
    }

    private static Optional<ImportProgress> diverged(ImportView view, String why) {
        return Optional.of(new ImportProgress(
                SourceState.DIVERGED,
                why + approval(view, "erase its data and copy the source instead", DesiredSource.REPLACE_DATA, "")));
    }

    private static String approval(ImportView view, String purpose, String annotation, String prefix) {
        return view.dataName()
                .map(name -> ". To " + purpose + ", annotate the sharded set with " + annotation + "=" + prefix + name)
                .orElse("");
    }
}
