package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.state.SlotRecordStore;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.slots.ShardDisks;
import io.redisreplicaset.datanode.slots.SlotHoldings;
import io.redisreplicaset.datanode.slots.SlotRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Saves this data node's data whenever its shard gains slots, and tracks which voters have done so.
///
/// Each data node announces the digest of its saved [SlotHoldings] in its heartbeat replies. That describes its disk
/// and no epoch, so a new master can rely on the replies that it received as a replica.
final class SlotSaves implements ShardDisks {
    /// Announced without persistence, and implied by the reply of an older release. No master waits for such a node.
    private static final long NOT_TRACKED = 0;

    private static final long UNSAVED = -1;

    private final ShardParts parts;
    private final SlotRecordStore store;

    /// The last heartbeat reply of each peer, by name.
    private final Map<String, HeartbeatAnswer> answers = new HashMap<>();

    private @Nullable SlotRecord tracked;
    private SlotHoldings holdings = SlotHoldings.NONE;
    private long digest = UNSAVED;
    private BooleanSupplier isOnDisk = () -> true;

    SlotSaves(ShardParts parts) {
        this.parts = parts;
        this.store = parts.dataset().runtimeState().slotRecord();
    }

    /// A loaded record needs no save, unless it is unconfirmed: it may then come from another set's backup, and a
    /// later start would ignore it.
    void booted() {
        if (store.current().isConfirmed()) {
            holdings = SlotHoldings.of(store.current());
        }
    }

    void tick() {
        boolean hasRole = parts.member()
                .membership()
                .filter(member -> member.role() != Role.JOINING)
                .isPresent();
        if (hasRole && isPersistent() && !parts.dataset().state().isLoading()) {
            track(store.current());
        }
    }

    private void track(SlotRecord record) {
        if (record.equals(tracked)) {
            return;
        }
        SlotHoldings next = SlotHoldings.of(record);
        if (!holdings.covers(next)) {
            isOnDisk = parts.saves().saveSoon();
        }
        tracked = record;
        holdings = next;
        digest = next.digest();
    }

    private boolean isPersistent() {
        Settings settings = parts.env().settings();
        return settings.isOn(Directives.APPEND_ONLY)
                || !settings.get(Directives.SAVE).isEmpty();
    }

    /// The value of [HeartbeatAnswer#savedSlots].
    long announcement() {
        if (!isPersistent()) {
            return NOT_TRACKED;
        }
        return isOnDisk.getAsBoolean() ? digest : UNSAVED;
    }

    void peerAnswered(HeartbeatAnswer answer) {
        answers.put(answer.name(), answer);
        answers.keySet()
                .retainAll(membership().peerAddresses().stream()
                        .map(PeerAddress::name)
                        .toList());
    }

    @Override
    public boolean haveSaved(SlotRecord record) {
        if (!isPersistent()) {
            return true;
        }
        if (!record.equals(store.current())) {
            // The record has yet to be appended, so no save could include it.
            return false;
        }
        track(record);
        // Peers of an older release count without having saved, so the master's own copy may be the only one.
        if (!isOnDisk.getAsBoolean()) {
            return false;
        }
        Set<String> saved = new HashSet<>();
        saved.add(membership().nodeId());
        for (HeartbeatAnswer answer : answers.values()) {
            if (answer.savedSlots() == digest || answer.savedSlots() == NOT_TRACKED) {
                saved.add(answer.nodeId());
            }
        }

        HistoryMarker marker = membership().marker().orElseThrow();
        saved.retainAll(marker.voters());
        return saved.size() >= marker.writeQuorum();
    }

    private NodeMembership membership() {
        return parts.member().membership().orElseThrow();
    }
}
