package io.redisreplicaset.datanode.check;

import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Checks the masters of a cluster one at a time, so that no two of them fork at once.
///
/// The seed's view may be outdated, so a slot counts as checked only if its master claims it both before and after
/// its snapshot.
final class ClusterCheck {
    private final SourceUrl seed;
    private final Findings findings;
    private final List<String> failures = new ArrayList<>();
    private SlotSet unchecked = SlotSet.ALL;
    private long keys;

    ClusterCheck(SourceUrl seed, Findings findings) {
        this.seed = seed;
        this.findings = findings;
    }

    /// Returns the number of keys of a supported type.
    ///
    /// @throws IOException if a master or a slot could not be checked, once all others have been
    long run(List<ClusterNode> nodes) throws IOException {
        List<ClusterNode> masters = nodes.stream()
                .filter(node -> !node.slots().isEmpty())
                .sorted(Comparator.comparingInt(
                        node -> node.slots().ranges().getFirst().first()))
                .toList();
        for (ClusterNode master : masters) {
            try {
                check(master);
            } catch (IOException | RdbFormatException | RespProtocolException | IllegalArgumentException failed) {
                failures.add("master " + master.label() + ": " + PlainReason.of(failed));
            }
        }
        if (!unchecked.isEmpty()) {
            String why = failures.isEmpty() ? "have no master, or moved during the check" : "were not checked";
            failures.add(unchecked.size() + " slots " + why + ": " + unchecked);
        }
        if (!failures.isEmpty()) {
            throw new IOException(String.join("; ", failures));
        }
        findings.note("Checked masters: " + masters.size() + ".");
        return keys;
    }

    private void check(ClusterNode master) throws IOException, RdbFormatException {
        findings.attributeTo(master.label());
        SlotSet before;
        try (SourceClient client = SourceClient.openAny(seed.routesTo(master))) {
            before = claimedSlots(client, master);
            CommandStatsCheck.run(client.commandStats(), findings);
            ModuleSettingsCheck.run(client, findings);
            keys += SnapshotCheck.run(client.snapshot(), findings);
        }
        try (SourceClient client = SourceClient.openAny(seed.routesTo(master))) {
            unchecked = unchecked.minus(before.intersection(claimedSlots(client, master)));
        }
    }

    private static SlotSet claimedSlots(SourceClient client, ClusterNode master) throws IOException {
        ClusterNode own = client.clusterNodes().stream()
                .filter(node -> node.isMyself() && node.id().equals(master.id()))
                .findFirst()
                .orElseThrow(() -> new IOException("another node has that address now"));
        if (own.isMigrating()) {
            throw new IOException("a slot is migrating. Finish or stop the resharding");
        }
        return own.slots();
    }
}
