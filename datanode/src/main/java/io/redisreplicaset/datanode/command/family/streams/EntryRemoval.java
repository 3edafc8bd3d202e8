package io.redisreplicaset.datanode.command.family.streams;

import io.redisreplicaset.datanode.command.ChangeBuffer;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamTrim;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// One command's removal of stream entries under a [ReferencePolicy]. It is planned first, then applied and propagated
/// as XACK, XTRIM and XDEL, which Redis 7.0 replicas understand.
final class EntryRemoval {
    /// The size of a propagated ID, plus the overhead of collecting it.
    private static final int ID_BYTES = 96;

    /// A trim is planned and applied in batches of about this many IDs, so that it needs little heap.
    private static final int BATCH_IDS = 1024;

    private final Invocation in;
    private final StreamValue stream;
    private final ReferencePolicy policy;
    private final List<ConsumerGroup> groups;
    private final HeapBudget budget;

    /// The IDs to acknowledge, by group name.
    private final Map<KeyBytes, Set<StreamId>> acknowledged = new LinkedHashMap<>();

    private final Set<StreamId> deleted = new LinkedHashSet<>();

    /// The number of entries to remove from the start of the stream.
    private long trimmed;

    private boolean hasKeptAny;
    private long plannedIds;
    private long reservedIds;
    private long removed;

    /// The last entry that a trim removes. No entry has the initial ID.
    private StreamId trimEnd = StreamId.FIRST;

    /// The outcome for one ID, with its code in the replies of XDELEX and XACKDEL.
    enum Outcome {
        MISSING(-1),
        DELETED(1),
        REFERENCED(2);

        final int code;

        Outcome(int code) {
            this.code = code;
        }
    }

    EntryRemoval(Invocation in, StreamValue stream, ReferencePolicy policy) {
        this.in = in;
        this.stream = stream;
        this.policy = policy;
        this.groups = policy == ReferencePolicy.KEEPREF ? List.of() : stream.allGroups();
        this.budget = new HeapBudget(in);
    }

    /// Plans to acknowledge an entry, and returns whether it was still pending.
    boolean acknowledge(ConsumerGroup group, StreamId id) {
        if (!isPending(group, id)) {
            return false;
        }
        plannedIds++;
        return acknowledged
                .computeIfAbsent(new KeyBytes(group.name()), _ -> new LinkedHashSet<>())
                .add(id);
    }

    /// Plans to delete an entry, if the policy allows it.
    Outcome delete(StreamId id) {
        boolean isReleased = release(id);
        plannedIds++;
        budget.take((plannedIds - reservedIds) * ID_BYTES);
        reservedIds = plannedIds;
        if (!isReleased) {
            return Outcome.REFERENCED;
        }
        return stream.has(id) && deleted.add(id) ? Outcome.DELETED : Outcome.MISSING;
    }

    /// Trims the stream, and returns the number of entries removed.
    long trim(StreamTrim how) {
        stream.planTrim(how, this::judge);
        ChangeBuffer buffer = in.node().changeBuffer();
        StreamId done = StreamId.FIRST;
        while (trimEnd.isAfter(done) && (!buffer.isOverdrawn() || in.client().isUpstream())) {
            done = planBatchAfter(done);
            apply();
        }
        announce("xtrim");
        if (trimEnd.isAfter(done)) {
            buffer.stopEarly(in, HeapBudget.tooManyChanges());
        }
        return removed;
    }

    private StreamTrim.Verdict judge(StreamId id) {
        if (policy == ReferencePolicy.ACKED && !release(id)) {
            return isUnread(id) ? StreamTrim.Verdict.STOP : StreamTrim.Verdict.KEEP;
        }
        trimEnd = id;
        return StreamTrim.Verdict.REMOVE;
    }

    /// Returns the last ID that the batch covers.
    private StreamId planBatchAfter(StreamId done) {
        plannedIds = 0;
        StreamEntries entries = stream.entries(done.next(), trimEnd, false);
        while (entries.next()) {
            StreamId id = entries.id();
            if (!release(id)) {
                hasKeptAny = true;
            } else if (hasKeptAny) {
                plannedIds++;
                deleted.add(id);
            } else {
                trimmed++;
            }
            if (plannedIds >= BATCH_IDS) {
                return id;
            }
        }
        return trimEnd;
    }

    /// Applies the policy to the references to an entry, and returns whether the entry may be removed.
    private boolean release(StreamId id) {
        return switch (policy) {
            case KEEPREF -> true;
            case DELREF -> {
                groups.forEach(group -> acknowledge(group, id));
                yield true;
            }
            case ACKED -> !isUnread(id) && groups.stream().noneMatch(group -> isPending(group, id));
        };
    }

    private boolean isUnread(StreamId id) {
        return groups.stream().anyMatch(group -> id.isAfter(group.lastId()));
    }

    private boolean isPending(ConsumerGroup group, StreamId id) {
        return group.pending(id) != null
                && !acknowledged
                        .getOrDefault(new KeyBytes(group.name()), Set.of())
                        .contains(id);
    }

    /// Applies and propagates the plan.
    ///
    /// @param event the keyspace notification to publish if entries are removed
    void commit(String event) {
        apply();
        announce(event);
    }

    private void apply() {
        byte[] key = in.bytes(1);
        acknowledged.forEach((name, ids) -> {
            ConsumerGroup group = Objects.requireNonNull(stream.group(name.bytes()));
            ids.forEach(id -> group.acknowledge(Objects.requireNonNull(group.pending(id))));
            in.changed(ids.size());
            propagate(ids, Ascii.bytes("XACK"), key, name.bytes());
        });
        if (trimmed > 0) {
            stream.trim(StreamTrim.toLength(stream.size() - trimmed, false, 0));
            in.propagateInBatches(Ascii.bytes("XTRIM"), key, Ascii.bytes("MAXLEN"), DecimalText.bytes(stream.size()));
        }
        if (!deleted.isEmpty()) {
            deleted.forEach(stream::remove);
            propagate(deleted, Ascii.bytes("XDEL"), key);
        }
        removed += trimmed + deleted.size();
        trimmed = 0;
        deleted.clear();
        acknowledged.clear();
    }

    private void announce(String event) {
        if (removed > 0) {
            in.touched(1);
            in.changed(removed);
            in.event(KeyspaceEvents.STREAM, event, 1);
        }
    }

    private void propagate(Set<StreamId> ids, byte[]... before) {
        in.propagateInBatches(Stream.concat(Arrays.stream(before), ids.stream().map(Ids::bytes))
                .toArray(byte[][]::new));
    }
}
